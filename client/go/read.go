package grove

import (
	"context"
	"iter"
	"math"
	"strings"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

// requester makes a request: [Client.request] or [Client.requestWithRetry].
type requester func(context.Context, *grovev1.Request) (*grovev1.Response, error)

// reader converts the options of a read, and returns the requester for it, which fails if an argument is invalid.
func (c *Client) reader(path string, options []ReadOption) (*grovev1.ReadOptions, requester) {
	read, err := readOptions(options)
	if invalid := checkPath(path); invalid != nil {
		err = invalid
	}
	if err != nil {
		return nil, func(context.Context, *grovev1.Request) (*grovev1.Response, error) { return nil, err }
	}
	return read, c.request
}

// paged yields the items of all pages. page reads the one with this token, and returns the token of the next.
func paged[T any](page func(token string) (items []T, next string, err error)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for token := ""; ; {
			items, next, err := page(token)
			if err != nil {
				var none T
				yield(none, err)
				return
			}
			for _, item := range items {
				if !yield(item, nil) {
					return
				}
			}
			if token = next; token == "" {
				return
			}
		}
	}
}

func collect[T any](items iter.Seq2[T, error]) ([]T, error) {
	var all []T
	for item, err := range items {
		if err != nil {
			return nil, err
		}
		all = append(all, item)
	}
	return all, nil
}

// Get reads a znode.
func (c *Client) Get(ctx context.Context, path string, options ...ReadOption) (Node, error) {
	result, err := c.Do(ctx, OpGet(path, options...))
	return result.Node, err
}

// Exists returns the metadata of a znode, and whether it exists.
func (c *Client) Exists(ctx context.Context, path string, options ...ReadOption) (Stat, bool, error) {
	result, err := c.Do(ctx, OpExists(path, options...))
	return result.Stat, result.Exists, err
}

// Children returns the names of all children, sorted, as of one zxid.
func (c *Client) Children(ctx context.Context, path string, options ...ReadOption) ([]string, error) {
	read, request := c.reader(path, options)
	return collect(paged(func(token string) ([]string, string, error) {
		list := &grovev1.ListChildrenRequest{Path: path, Read: read, PageToken: token}
		response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_ListChildren{ListChildren: list}})
		return response.GetListChildren().GetNames(), response.GetListChildren().GetNextPageToken(), err
	}))
}

// ChildFilter selects children by their lifetime, for [ListOptions].
type ChildFilter int32

// The filters. The zero value selects all children.
const (
	PersistentChildren = ChildFilter(grovev1.ChildFilter_CHILD_FILTER_PERSISTENT)
	EphemeralChildren  = ChildFilter(grovev1.ChildFilter_CHILD_FILTER_EPHEMERAL)
)

// ListOptions configure [Client.List]. The zero value lists all children in ascending order, without data.
type ListOptions struct {
	// After and Before, unless empty, select the names that sort after and before them.
	After, Before string
	// Filter selects persistent or ephemeral children.
	Filter ChildFilter
	// Descending reverses the order.
	Descending bool
	// WithData reads the data, too.
	WithData bool
	// PageSize is the largest number of children in one response. 0 means as many as fit.
	PageSize int
}

// List reads the children of a znode with their metadata, page by page as of one zxid. It needs the permission to read
// each of them. An error ends the sequence.
func (c *Client) List(ctx context.Context, path string, of ListOptions, options ...ReadOption) iter.Seq2[Node, error] {
	read, request := c.reader(path, options)
	parent := strings.TrimSuffix(path, "/")
	return paged(func(token string) (nodes []Node, next string, err error) {
		list := of.request(path, token)
		list.Read, list.WithStat = read, true
		response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_ListChildren{ListChildren: list}})
		for _, child := range response.GetListChildren().GetChildren() {
			nodes = append(nodes, Node{Path: parent + "/" + child.Name, Data: child.Data, Stat: statOf(child.Stat)})
		}
		return nodes, response.GetListChildren().GetNextPageToken(), err
	})
}

func (o ListOptions) request(path, token string) *grovev1.ListChildrenRequest {
	list := &grovev1.ListChildrenRequest{
		Path: path, After: o.After, Before: o.Before, Filter: grovev1.ChildFilter(o.Filter), WithData: o.WithData,
		PageSize: clamped(o.PageSize), PageToken: token,
	}
	if o.Descending {
		list.Order = grovev1.ChildOrder_CHILD_ORDER_DESCENDING
	}
	return list
}

// clamped converts to int32, and keeps a negative number negative, so that the member rejects it.
func clamped(number int) int32 {
	return int32(max(-1, min(number, math.MaxInt32)))
}

// Scan reads a znode and all its descendants with their data, in their state at one zxid: a parent before its children,
// children sorted by name. Znodes that may not be read are left out. An error ends the sequence.
func (c *Client) Scan(ctx context.Context, path string, options ...ReadOption) iter.Seq2[Node, error] {
	return c.ScanWith(ctx, path, ScanOptions{WithData: true}, options...)
}

// ScanOptions configure [Client.ScanWith]. The zero value reads all descendants, without data.
type ScanOptions struct {
	// Depth is the number of levels below the top znode. 0 means all.
	Depth int
	// WithData reads the data, too.
	WithData bool
	// PageSize is the largest number of znodes in one response. 0 means as many as fit.
	PageSize int
}

// ScanWith is [Client.Scan] for a part of the subtree, or without the data.
func (c *Client) ScanWith(
	ctx context.Context, path string, of ScanOptions, options ...ReadOption,
) iter.Seq2[Node, error] {
	read, request := c.reader(path, options)
	first := &grovev1.ScanRequest{
		Path: path, WithData: of.WithData, PageSize: clamped(of.PageSize), Read: read,
	}
	if of.Depth != 0 {
		first.Depth = new(clamped(of.Depth))
	}
	return scan(ctx, request, first)
}

func scan(ctx context.Context, request requester, first *grovev1.ScanRequest) iter.Seq2[Node, error] {
	return paged(func(token string) (nodes []Node, next string, err error) {
		page := proto.CloneOf(first)
		page.PageToken = token
		response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_Scan{Scan: page}})
		for _, node := range response.GetScan().GetNodes() {
			nodes = append(nodes, Node{Path: node.Path, Data: node.Data, Stat: statOf(node.Stat)})
		}
		return nodes, response.GetScan().GetNextPageToken(), err
	})
}

// Size is the size of a subtree.
type Size struct {
	// Descendants is the number of znodes below the top znode.
	Descendants int64
	// Bytes is the total data size of the top znode and its descendants.
	Bytes int64
}

// Size returns a subtree's descendant count and data size. The time depends only on the depth of the path.
func (c *Client) Size(ctx context.Context, path string, options ...ReadOption) (Size, error) {
	read, request := c.reader(path, options)
	count := &grovev1.CountDescendantsRequest{Path: path, Read: read}
	operation := &grovev1.Request_CountDescendants{CountDescendants: count}
	response, err := request(ctx, &grovev1.Request{Operation: operation})
	counted := response.GetCountDescendants()
	return Size{Descendants: counted.GetDescendants(), Bytes: counted.GetDataBytes()}, err
}

// Ephemerals returns the paths of this session's ephemerals at and below a path, sorted.
func (c *Client) Ephemerals(ctx context.Context, path string, options ...ReadOption) ([]string, error) {
	read, request := c.reader(path, options)
	return collect(paged(func(token string) ([]string, string, error) {
		list := &grovev1.ListEphemeralsRequest{Path: path, Read: read, PageToken: token}
		operation := &grovev1.Request_ListEphemerals{ListEphemerals: list}
		response, err := request(ctx, &grovev1.Request{Operation: operation})
		return response.GetListEphemerals().GetPaths(), response.GetListEphemerals().GetNextPageToken(), err
	}))
}

// ReadResult is the outcome of one read of [Client.BatchRead].
type ReadResult struct {
	Result
	// Err is the error of this read, if it failed.
	Err error
}

// BatchRead performs several reads at the same zxid; each succeeds or fails on its own. The operations are [OpGet],
// [OpExists] and [OpChildren], without options of their own.
func (c *Client) BatchRead(ctx context.Context, ops []Op, options ...ReadOption) ([]ReadResult, error) {
	read, err := readOptions(options)
	if err != nil {
		return nil, err
	}
	batch := &grovev1.BatchReadRequest{Read: read}
	for i, op := range ops {
		if op.err != nil {
			return nil, op.err
		}
		to := &grovev1.BatchReadOperation{}
		switch from := op.request.GetOperation().(type) {
		case *grovev1.Request_Get:
			to.Operation = &grovev1.BatchReadOperation_Get{Get: from.Get}
		case *grovev1.Request_Exists:
			to.Operation = &grovev1.BatchReadOperation_Exists{Exists: from.Exists}
		case *grovev1.Request_ListChildren:
			to.Operation = &grovev1.BatchReadOperation_ListChildren{ListChildren: from.ListChildren}
		default:
			return nil, failure(ErrBadArguments, "operation %d is not allowed in a batch", i)
		}
		batch.Operations = append(batch.Operations, to)
	}
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_BatchRead{BatchRead: batch}})
	if err != nil {
		return nil, err
	}
	results := make([]ReadResult, len(ops))
	for i, result := range response.GetBatchRead().GetResults() {
		if rejection := result.GetError(); rejection != nil {
			results[i].Err = ofResponse(rejection)
		} else {
			results[i].Result = resultOfRead(ops[i], result)
		}
	}
	return results, nil
}

// Sync makes the member catch up with all acknowledged writes, and returns the zxid of its state, for [MinZxid].
func (c *Client) Sync(ctx context.Context) (int64, error) {
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_Sync{Sync: &grovev1.SyncRequest{}}})
	if err != nil {
		return 0, err
	}
	return response.Zxid, nil
}
