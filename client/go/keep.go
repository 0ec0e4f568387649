package grove

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

// Keep creates an ephemeral znode, and missing parents as persistent ones. A client with [Config.Continue] recreates it
// in each new session, before any other request, with the data and the [ACL] that this client's last acknowledged write
// has left. While the path is taken, by the expired session or by another client, it waits for the deletion of that
// znode.
//
// The znode is not recreated if this call fails, or after this client has deleted the znode or stopped waiting for its
// deletion. The options may be [Parents] and an [ACL].
func (c *Client) Keep(ctx context.Context, path string, data []byte, options ...CreateOption) (Node, error) {
	op := OpCreate(path, data, options...)
	if op.err != nil {
		return Node{}, op.err
	}
	create := op.request.GetCreate()
	create.Mode = cmp.Or(create.Mode, grovev1.CreateMode(Ephemeral))
	create.CreateParents = cmp.Or(create.CreateParents, grovev1.CreateParents(PersistentParents))
	if Mode(create.Mode) != Ephemeral || create.IfExists != 0 {
		return Node{}, failure(ErrBadArguments, "a kept znode must be new, ephemeral and not sequential")
	}
	p := newPending(op.request)
	p.isKept = true
	response, err := c.perform(ctx, p)
	if err != nil {
		return Node{}, err
	}
	return resultOf(op, response).Node, nil
}

// keptNode is an ephemeral that is recreated in each session.
type keptNode struct {
	create    *grovev1.CreateRequest // Recreates the znode. Replaced, never modified: a request may refer to it.
	deletions int                    // Pending requests that would delete the znode.
}

// kept holds the ephemerals of [Client.Keep], by path relative to the client's root. The session's mutex protects it.
type kept map[string]*keptNode

func (k kept) all() []*keptNode {
	nodes := make([]*keptNode, 0, len(k))
	for _, path := range slices.Sorted(maps.Keys(k)) {
		nodes = append(nodes, k[path])
	}
	return nodes
}

// write is what a request and an operation of a commit have in common.
type write interface {
	GetCreate() *grovev1.CreateRequest
	GetSet() *grovev1.SetRequest
	GetAdd() *grovev1.AddRequest
	GetDelete() *grovev1.DeleteRequest
	GetDeleteTree() *grovev1.DeleteTreeRequest
}

func writesOf(request *grovev1.Request) []write {
	writes := []write{request}
	for _, operation := range request.GetCommit().GetOperations() {
		writes = append(writes, operation)
	}
	return writes
}

// deletedBy returns the znodes that these writes delete.
func (k kept) deletedBy(writes []write) (nodes []*keptNode) {
	for _, one := range writes {
		if node := k[one.GetDelete().GetPath()]; node != nil {
			nodes = append(nodes, node)
		} else if tree := one.GetDeleteTree(); tree != nil {
			for path, node := range k {
				if strings.HasPrefix(path+"/", tree.Path+"/") {
					nodes = append(nodes, node)
				}
			}
		}
	}
	return nodes
}

// observe updates the kept znodes when the write p completes. The request is p's request with relative paths.
func (k kept) observe(p *pending, request *grovev1.Request) {
	writes := writesOf(request)
	doomed := k.deletedBy(writes)
	for _, node := range doomed {
		node.deletions++
	}
	p.settled = func() {
		for _, node := range doomed {
			node.deletions--
		}
		rejection := p.response.GetError()
		isApplied := p.err == nil && rejection == nil
		if isApplied && p.isKept && !p.isAbandoned {
			k[request.GetCreate().Path] = &keptNode{create: request.GetCreate()}
		} else if isApplied {
			k.applied(request, p.response)
			for i, result := range p.response.GetCommit().GetResults() {
				k.applied(request.GetCommit().Operations[i], result)
			}
		}
		// A deletion also stops the recreation if the znode is already gone, or if the caller gets no response.
		isMissing := rejection.GetReason() == grovev1.ErrorReason_ERROR_REASON_NO_NODE && request.GetCommit() == nil
		if isApplied || isMissing || p.isAbandoned || (p.err != nil && !p.err.Is(ErrTooLarge)) {
			for _, node := range k.deletedBy(writes) {
				delete(k, node.create.Path)
			}
		}
	}
}

// applied records the data or ACL that a write has left in a kept znode.
func (k kept) applied(one write, result opResponse) {
	if set := one.GetSet(); set != nil {
		k.change(set.Path, func(next *grovev1.CreateRequest) { next.Data = set.Data })
	} else if create := one.GetCreate(); IfExists(create.GetIfExists()) == SetExisting {
		k.change(create.Path, func(next *grovev1.CreateRequest) { next.Data = create.Data })
	} else if add := one.GetAdd(); add != nil {
		sum := result.GetAdd().GetValue()
		k.change(add.Path, func(next *grovev1.CreateRequest) { next.Data = strconv.AppendInt(nil, sum, 10) })
	} else if request, isSingle := one.(*grovev1.Request); isSingle && request.GetSetAcl() != nil {
		k.change(request.GetSetAcl().Path, func(next *grovev1.CreateRequest) { next.Acl = request.GetSetAcl().Acl })
	}
}

func (k kept) change(path string, edit func(*grovev1.CreateRequest)) {
	if node := k[path]; node != nil {
		node.create = proto.CloneOf(node.create)
		edit(node.create)
	}
}

// attempt is a request that recreates a kept ephemeral.
type attempt struct {
	node    *keptNode
	path    string
	pending *pending
}

// recreate sends the request that creates the znode. The caller holds s.mu.
func (s *session) recreate(node *keptNode) attempt {
	p := newPending(&grovev1.Request{Operation: &grovev1.Request_Create{Create: node.create}})
	root(s.config.Root).add(p)
	s.window.add(p)
	return attempt{node, node.create.Path, p}
}

// repeat returns the attempt that follows a failed attempt. While a deletion by the application is pending, it returns
// the failed attempt again, because a new request would take effect after the deletion.
func (s *session) repeat(in *incarnation, failed attempt) (next attempt, isNeeded bool) {
	defer s.notify()
	s.mu.Lock()
	defer s.mu.Unlock()
	if in.ctx.Err() != nil || s.isClosing || s.kept[failed.path] != failed.node {
		return attempt{}, false
	}
	if failed.node.deletions > 0 {
		return failed, true
	}
	return s.recreate(failed.node), true
}

// restoreKept recreates the kept ephemerals in each session after this one, until the client ends.
func (c *Client) restoreKept(current *incarnation) {
	for {
		<-current.ctx.Done()
		next := c.session.incarnation.Load()
		if next == current {
			return
		}
		for _, first := range next.restores {
			c.spawn(func() { c.restore(next, first) })
		}
		current = next
	}
}

func (c *Client) restore(in *incarnation, try attempt) {
	var previous *pending
	for isNeeded := true; isNeeded; try, isNeeded = c.session.repeat(in, try) {
		_, err := c.await(in.ctx, try.pending)
		if err == nil || in.ctx.Err() != nil {
			return
		}
		c.session.config.events().Warn("grove: kept znode not created yet", "path", try.path, "reason", err)
		isTaken := errors.Is(err, ErrNodeExists) && try.pending != previous
		if !isTaken || c.whileTaken(in.ctx, try.path) != nil {
			pause(in.ctx, retryDelay)
		}
		previous = try.pending
	}
}

// whileTaken waits until the znode at this path is gone, and returns nil. [Group.Leave] cancels the wait, and so
// removes its watch.
func (c *Client) whileTaken(ctx context.Context, path string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	self := &join{path, cancel}
	c.joins.Store(self, nil)
	defer c.joins.Delete(self)
	return c.awaitDeletion(ctx, path, 0)
}
