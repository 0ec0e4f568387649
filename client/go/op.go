package grove

import (
	"bytes"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

// Op is one operation, for [Client.Commit] or [Client.Start]. Its data is copied. It never changes, so it may be
// used any number of times, by several goroutines and clients.
type Op struct {
	request   *grovev1.Request
	isRaw     bool                     // Made by [OpRequest]: the result holds the unconverted response.
	condition *grovev1.CommitOperation // Set instead of request for a check, which only a commit allows.
	err       error
}

// errOutsideCommit returns why the operation cannot be sent outside a commit.
func (op Op) errOutsideCommit() error {
	if op.err == nil && op.request == nil {
		return failure(ErrBadArguments, "this operation is allowed only in a commit")
	}
	return op.err
}

// Result is the result of an [Op].
type Result struct {
	// Node has the path and the metadata of the znode after the operation, and the data that was read.
	Node
	// Exists reports whether the znode exists, for [OpExists].
	Exists bool
	// Children are the names that [OpChildren] has read.
	Children []string
	// Deleted is the number of znodes that [OpDeleteTree] has deleted.
	Deleted int
	// Value is the sum that [OpAdd] returns.
	Value int64
	// Response is the response to [OpRequest].
	Response *grovev1.Response
}

// OpCreate creates a znode.
func OpCreate(path string, data []byte, options ...CreateOption) Op {
	if err := checkOptions(options); err != nil {
		return Op{err: err}
	}
	request := &grovev1.CreateRequest{Path: path, Data: bytes.Clone(data)}
	for _, option := range options {
		if err := option.create(request); err != nil {
			return Op{err: err}
		}
	}
	if request.TtlMs != 0 {
		switch Mode(request.Mode) {
		case 0, Persistent:
			request.Mode = grovev1.CreateMode_CREATE_MODE_TTL
		case PersistentSequential:
			request.Mode = grovev1.CreateMode_CREATE_MODE_TTL_SEQUENTIAL
		}
	}
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_Create{Create: request}}}
}

// OpSet sets the data of a znode. nil and empty data are different values.
func OpSet(path string, data []byte, conditions ...Condition) Op {
	request := &grovev1.SetRequest{Path: path, Data: bytes.Clone(data)}
	err := require(conditions, &request.ExpectedVersion, &request.ExpectedMzxid)
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_Set{Set: request}}, err: err}
}

// OpAdd adds to the number in a znode; see [Client.Add].
func OpAdd(path string, delta int64) Op {
	request := &grovev1.AddRequest{Path: path, Delta: delta}
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_Add{Add: request}}}
}

// OpDelete deletes a znode without children.
func OpDelete(path string, conditions ...Condition) Op {
	request := &grovev1.DeleteRequest{Path: path}
	err := require(conditions, &request.ExpectedVersion, &request.ExpectedMzxid)
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_Delete{Delete: request}}, err: err}
}

// OpDeleteTree deletes a znode with all descendants.
func OpDeleteTree(path string, conditions ...Condition) Op {
	request := &grovev1.DeleteTreeRequest{Path: path}
	err := require(conditions, &request.ExpectedVersion, &request.ExpectedMzxid)
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_DeleteTree{DeleteTree: request}}, err: err}
}

// OpGet reads a znode. A commit allows no options.
func OpGet(path string, options ...ReadOption) Op {
	read, err := readOptions(options)
	request := &grovev1.GetRequest{Path: path, Read: read}
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_Get{Get: request}}, err: err}
}

// OpExists reads the metadata of a znode that need not exist. A commit allows no options.
func OpExists(path string, options ...ReadOption) Op {
	read, err := readOptions(options)
	request := &grovev1.ExistsRequest{Path: path, Read: read}
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_Exists{Exists: request}}, err: err}
}

// OpChildren reads the names of the children of a znode; outside of a commit only the first 10,000. A commit allows no
// options.
func OpChildren(path string, options ...ReadOption) Op {
	read, err := readOptions(options)
	request := &grovev1.ListChildrenRequest{Path: path, Read: read}
	return Op{request: &grovev1.Request{Operation: &grovev1.Request_ListChildren{ListChildren: request}}, err: err}
}

// OpCheck makes a commit fail if the znode does not exist, or does not meet the conditions. Only for commits.
func OpCheck(path string, conditions ...Condition) Op {
	request := &grovev1.CheckRequest{Path: path}
	err := require(conditions, &request.ExpectedVersion, &request.ExpectedMzxid)
	return Op{condition: &grovev1.CommitOperation{Operation: &grovev1.CommitOperation_Check{Check: request}}, err: err}
}

// OpCheckNotExists makes a commit fail if the znode exists. Only for commits.
func OpCheckNotExists(path string) Op {
	request := &grovev1.CommitOperation_CheckNotExists{CheckNotExists: &grovev1.CheckNotExistsRequest{Path: path}}
	return Op{condition: &grovev1.CommitOperation{Operation: request}}
}

// OpRequest sends any request of the protocol, for operations that have no method here; session.proto describes them.
// The client numbers and resends it like any other request. For watches, use [Client.Watch].
func OpRequest(request *grovev1.Request) Op {
	switch request.GetOperation().(type) {
	case nil, *grovev1.Request_AddWatch, *grovev1.Request_RemoveWatch, *grovev1.Request_Authenticate:
		return Op{err: failure(ErrBadArguments, "the request is not a znode operation")}
	}
	return Op{request: proto.CloneOf(request), isRaw: true} // Cloned: the caller may modify it before it is sent.
}

func commitOf(ops []Op) (*grovev1.Request, error) {
	commit := &grovev1.CommitRequest{Operations: make([]*grovev1.CommitOperation, len(ops))}
	for i, op := range ops {
		if op.err != nil {
			return nil, op.err
		}
		if op.condition != nil {
			commit.Operations[i] = op.condition
			continue
		}
		to := &grovev1.CommitOperation{}
		switch from := op.request.GetOperation().(type) {
		case *grovev1.Request_Create:
			to.Operation = &grovev1.CommitOperation_Create{Create: from.Create}
		case *grovev1.Request_Set:
			to.Operation = &grovev1.CommitOperation_Set{Set: from.Set}
		case *grovev1.Request_Add:
			to.Operation = &grovev1.CommitOperation_Add{Add: from.Add}
		case *grovev1.Request_Delete:
			to.Operation = &grovev1.CommitOperation_Delete{Delete: from.Delete}
		case *grovev1.Request_DeleteTree:
			to.Operation = &grovev1.CommitOperation_DeleteTree{DeleteTree: from.DeleteTree}
		case *grovev1.Request_Get:
			to.Operation = &grovev1.CommitOperation_Get{Get: from.Get}
		case *grovev1.Request_Exists:
			to.Operation = &grovev1.CommitOperation_Exists{Exists: from.Exists}
		case *grovev1.Request_ListChildren:
			to.Operation = &grovev1.CommitOperation_ListChildren{ListChildren: from.ListChildren}
		default:
			return nil, failure(ErrBadArguments, "operation %d is not allowed in a commit", i)
		}
		commit.Operations[i] = to
	}
	return &grovev1.Request{Operation: &grovev1.Request_Commit{Commit: commit}}, nil
}

// opResponse is the common interface of a single operation's response and a result in a commit.
type opResponse interface {
	GetCreate() *grovev1.CreateResponse
	GetSet() *grovev1.SetResponse
	GetAdd() *grovev1.AddResponse
	GetDeleteTree() *grovev1.DeleteTreeResponse
	readResponse
}

// readResponse is the part of opResponse that the results of [Client.BatchRead] also implement.
type readResponse interface {
	GetGet() *grovev1.GetResponse
	GetExists() *grovev1.ExistsResponse
	GetListChildren() *grovev1.ListChildrenResponse
}

// resultOf converts the response to this operation.
func resultOf(op Op, from opResponse) Result {
	if response, isSingle := from.(*grovev1.Response); isSingle && op.isRaw {
		return Result{Response: response}
	}
	switch request := op.request.GetOperation().(type) {
	case *grovev1.Request_Create:
		created := from.GetCreate()
		return Result{Path: created.GetPath(), Stat: statOf(created.GetStat()), Exists: true}
	case *grovev1.Request_Set:
		return Result{Path: request.Set.Path, Stat: statOf(from.GetSet().GetStat()), Exists: true}
	case *grovev1.Request_Add:
		node := Node{Path: request.Add.Path, Stat: statOf(from.GetAdd().GetStat())}
		return Result{Node: node, Exists: true, Value: from.GetAdd().GetValue()}
	case *grovev1.Request_DeleteTree:
		return Result{Path: request.DeleteTree.Path, Deleted: int(from.GetDeleteTree().GetDeleted())}
	case *grovev1.Request_Delete:
		return Result{Path: request.Delete.Path}
	}
	return resultOfRead(op, from)
}

func resultOfRead(op Op, from readResponse) Result {
	switch request := op.request.GetOperation().(type) {
	case *grovev1.Request_Get:
		node := Node{Path: request.Get.Path, Data: from.GetGet().GetData(), Stat: statOf(from.GetGet().GetStat())}
		return Result{Node: node, Exists: true}
	case *grovev1.Request_Exists:
		stat := from.GetExists().GetStat()
		return Result{Path: request.Exists.Path, Stat: statOf(stat), Exists: stat != nil}
	case *grovev1.Request_ListChildren:
		list := from.GetListChildren()
		node := Node{Path: request.ListChildren.Path, Stat: statOf(list.GetStat())}
		return Result{Node: node, Exists: true, Children: list.GetNames()}
	}
	return Result{}
}
