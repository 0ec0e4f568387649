package grove

import (
	"context"
	"iter"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

const waitingMax = 10_000

// Client is a session with an ensemble, and all that can be done in it. Safe for several goroutines.
//
// Requests take effect in the order in which they are made. A write is applied exactly once, whatever breaks between,
// and reads never go back in time. While 10,000 requests of a client wait for their answers, further ones wait for
// room.
type Client struct {
	session        *session
	requestTimeout time.Duration
	room           chan struct{}
	work           context.Context // That of the goroutines which outlive a call; ends with the session.
	running        sync.WaitGroup
}

// Open connects a client to an ensemble. Close it to end the session. The context limits only the opening.
func Open(ctx context.Context, config Config) (*Client, error) {
	addresses, err := config.complete()
	if err != nil {
		return nil, err
	}
	work, stop := context.WithCancelCause(context.Background())
	c := &Client{
		session:        newSession(&config, addresses),
		requestTimeout: config.RequestTimeout,
		room:           make(chan struct{}, waitingMax),
		work:           work,
	}
	go func() {
		<-c.session.done
		stop(c.session.end)
	}()
	ctx, cancel := c.limited(ctx)
	defer cancel()
	select {
	case <-c.session.opened:
		return c, nil
	case <-c.session.done:
		return nil, c.session.end
	case <-ctx.Done():
		c.session.mu.Lock()
		problem := c.session.problem
		c.session.mu.Unlock()
		c.session.cancel()
		<-c.session.done
		return nil, &Error{Reason: problem.Reason, Message: "no session in time: " + problem.Message, cause: ctx.Err()}
	}
}

// Close ends the session, and with it its ephemerals. Requests that were made before are still answered. It takes no
// longer than the session's timeout, and nothing of the client is left when it returns. An error says that no member
// could be reached, so that the session expires by itself. May be called repeatedly.
func (c *Client) Close() error {
	err := c.session.close(c.requestTimeout)
	<-c.work.Done()
	c.running.Wait()
	return err
}

// Done returns a channel that is closed when the session has ended. Open a new client then.
func (c *Client) Done() <-chan struct{} {
	return c.work.Done()
}

// SessionID returns the id of the session, as in [Stat].EphemeralOwner.
func (c *Client) SessionID() int64 {
	return c.session.credential.SessionId
}

// IsConnected says whether a member serves the session now.
func (c *Client) IsConnected() bool {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.isConnected
}

// LeaseRemaining returns the time for which the session, its ephemerals and locks certainly live on; 0 when nothing is
// certain. Only a heartbeat that a leader has confirmed extends it, to 98 % of the session's timeout from when it was
// sent. It counts the time for which the process or the machine was suspended.
func (c *Client) LeaseRemaining() time.Duration {
	return c.session.lease.Load().remaining()
}

// Call is an operation that was started by [Client.Start].
type Call struct {
	client  *Client
	op      Op
	pending *pending
	err     error
}

// Start starts an operation without waiting for its result: a goroutine that starts several has them applied in this
// order. Start blocks while the client has no room for more requests; the context ends only this. With a context that
// has already ended, nothing is started.
func (c *Client) Start(ctx context.Context, op Op) *Call {
	call := &Call{client: c, op: op, err: op.errAlone()}
	if call.err == nil {
		ctx, cancel := c.limited(ctx)
		defer cancel()
		call.pending = newPending(op.request)
		call.err = c.start(ctx, call.pending)
	}
	return call
}

// Wait returns the result. When the context ends first, the client gives up the operation.
func (call *Call) Wait(ctx context.Context) (Result, error) {
	if call.err != nil {
		return Result{}, call.err
	}
	ctx, cancel := call.client.limited(ctx)
	defer cancel()
	response, err := call.client.await(ctx, call.pending)
	if err != nil {
		return Result{}, err
	}
	return resultOf(call.op, response), nil
}

// start sends a request of the program as soon as there is room.
func (c *Client) start(ctx context.Context, p *pending) error {
	if err := ctx.Err(); err != nil {
		return notSent(err)
	}
	select {
	case c.room <- struct{}{}:
	default:
		select {
		case c.room <- struct{}{}:
		case <-ctx.Done():
			overloaded := failure(ErrOverloaded, "%d requests wait for their answers", waitingMax)
			overloaded.cause = ctx.Err()
			return overloaded
		}
	}
	p.room = c.room
	c.session.send(p)
	return nil
}

// await returns the answer, or an error when it is one or the context ends.
func (c *Client) await(ctx context.Context, p *pending) (*grovev1.Response, error) {
	select {
	case <-p.done:
	case <-ctx.Done():
		if err := c.session.giveUp(p, ctx.Err()); err != nil {
			return nil, err
		}
	}
	if p.err != nil {
		return nil, p.err
	}
	if refusal := p.response.GetError(); refusal != nil {
		err := ofAnswer(refusal)
		err.MayBeApplied = err.MayBeApplied && p.isWrite
		return nil, err
	}
	return p.response, nil
}

// limited applies the request timeout to a context without a deadline.
func (c *Client) limited(ctx context.Context) (context.Context, context.CancelFunc) {
	if _, has := ctx.Deadline(); has {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, c.requestTimeout)
}

func (c *Client) request(ctx context.Context, request *grovev1.Request) (*grovev1.Response, error) {
	p := newPending(request)
	p.caller = ctx
	ctx, cancel := c.limited(ctx)
	defer cancel()
	if err := c.start(ctx, p); err != nil {
		return nil, err
	}
	return c.await(ctx, p)
}

// Do performs one operation, and returns its result.
func (c *Client) Do(ctx context.Context, op Op) (Result, error) {
	if err := op.errAlone(); err != nil {
		return Result{}, err
	}
	response, err := c.request(ctx, op.request)
	if err != nil {
		return Result{}, err
	}
	return resultOf(op, response), nil
}

// Create creates a znode, by default a persistent one. The result has its path, with the number where the mode is
// sequential, and its metadata. Errors: [ErrNodeExists], [ErrNoNode] when the parent is missing.
func (c *Client) Create(ctx context.Context, path string, data []byte, options ...CreateOption) (Node, error) {
	result, err := c.Do(ctx, OpCreate(path, data, options...))
	return result.Node, err
}

// Set sets the data of a znode. nil and empty data are different values.
func (c *Client) Set(ctx context.Context, path string, data []byte, conditions ...Condition) (Stat, error) {
	result, err := c.Do(ctx, OpSet(path, data, conditions...))
	return result.Stat, err
}

// Delete deletes a znode without children.
func (c *Client) Delete(ctx context.Context, path string, conditions ...Condition) error {
	_, err := c.Do(ctx, OpDelete(path, conditions...))
	return err
}

// DeleteTree deletes a znode with all descendants, in one step, and returns how many.
func (c *Client) DeleteTree(ctx context.Context, path string, conditions ...Condition) (int, error) {
	result, err := c.Do(ctx, OpDeleteTree(path, conditions...))
	return result.Deleted, err
}

// Commit applies several operations, all or none, and returns the result of each. The error is that of the operation
// that failed; its index is in the metadata as failed_operation.
func (c *Client) Commit(ctx context.Context, ops ...Op) ([]Result, error) {
	request, err := commitOf(ops)
	if err != nil {
		return nil, err
	}
	response, err := c.request(ctx, request)
	if err != nil {
		return nil, err
	}
	results := make([]Result, len(ops))
	for i, result := range response.GetCommit().GetResults() {
		results[i] = resultOf(ops[i], result)
	}
	return results, nil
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

// Children returns the names of all children, sorted, from one state.
func (c *Client) Children(ctx context.Context, path string, options ...ReadOption) ([]string, error) {
	var names []string
	for token := ""; ; {
		list := &grovev1.ListChildrenRequest{Path: path, Read: readOptions(options), PageToken: token}
		request := &grovev1.Request{Operation: &grovev1.Request_ListChildren{ListChildren: list}}
		response, err := c.request(ctx, request)
		if err != nil {
			return nil, err
		}
		names = append(names, response.GetListChildren().GetNames()...)
		if token = response.GetListChildren().GetNextPageToken(); token == "" {
			return names, nil
		}
	}
}

// Scan reads a znode and all its descendants with their data, in their state at one zxid: a parent before its children,
// children sorted by name. Znodes that may not be read are left out. An error ends the sequence.
func (c *Client) Scan(ctx context.Context, path string, options ...ReadOption) iter.Seq2[Node, error] {
	read := readOptions(options)
	return func(yield func(Node, error) bool) {
		for token := ""; ; {
			scan := &grovev1.ScanRequest{Path: path, WithData: true, Read: read, PageToken: token}
			response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_Scan{Scan: scan}})
			if err != nil {
				yield(Node{}, err)
				return
			}
			for _, node := range response.GetScan().GetNodes() {
				if !yield(Node{Path: node.Path, Data: node.Data, Stat: statOf(node.Stat)}, nil) {
					return
				}
			}
			if token = response.GetScan().GetNextPageToken(); token == "" {
				return
			}
		}
	}
}

// Sync lets the member catch up with all acknowledged writes, and returns the zxid of its state, for [MinZxid].
func (c *Client) Sync(ctx context.Context) (int64, error) {
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_Sync{Sync: &grovev1.SyncRequest{}}})
	return response.GetZxid(), err
}

// ACL returns the access control list of a znode.
func (c *Client) ACL(ctx context.Context, path string, options ...ReadOption) (ACL, Stat, error) {
	get := &grovev1.GetAclRequest{Path: path, Read: readOptions(options)}
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_GetAcl{GetAcl: get}})
	if err != nil {
		return nil, Stat{}, err
	}
	return aclOf(response.GetGetAcl().GetAcl()), statOf(response.GetGetAcl().GetStat()), nil
}

// SetACL sets the access control list of a znode.
func (c *Client) SetACL(ctx context.Context, path string, acl ACL) (Stat, error) {
	list, err := acl.message()
	if err != nil {
		return Stat{}, err
	}
	set := &grovev1.SetAclRequest{Path: path, Acl: list}
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_SetAcl{SetAcl: set}})
	return statOf(response.GetSetAcl().GetStat()), err
}

// Quota returns the quota of a path and its use. Errors: [ErrNoNode] when it has none.
func (c *Client) Quota(ctx context.Context, path string, options ...ReadOption) (QuotaUsage, error) {
	get := &grovev1.GetQuotaRequest{Path: path, Read: readOptions(options)}
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_GetQuota{GetQuota: get}})
	if err != nil {
		return QuotaUsage{}, err
	}
	usage := response.GetGetQuota().GetUsage()
	limits := usage.GetQuota()
	return QuotaUsage{
		Quota: Quota{
			SoftCount: limits.SoftCount, SoftBytes: limits.SoftBytes,
			HardCount: limits.HardCount, HardBytes: limits.HardBytes,
		},
		Path: usage.GetPath(), Count: usage.GetCount(), Bytes: usage.GetBytes(),
	}, nil
}

// SetQuota limits the part of the tree at a path, which need not exist. A quota without any limit is removed.
func (c *Client) SetQuota(ctx context.Context, path string, quota Quota) error {
	limits := proto.CloneOf(&grovev1.Quota{ // The write may be sent again after the caller has changed the numbers.
		SoftCount: quota.SoftCount, SoftBytes: quota.SoftBytes,
		HardCount: quota.HardCount, HardBytes: quota.HardBytes,
	})
	set := &grovev1.SetQuotaRequest{Path: path, Quota: limits}
	_, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_SetQuota{SetQuota: set}})
	return err
}

// Watch registers a watch of a znode, which need not exist, and returns when all later changes will be delivered. So a
// program that reads the state after it misses no change. The watch ends with the context.
func (c *Client) Watch(ctx context.Context, path string, options ...WatchOption) (*Watch, error) {
	limit, cancel := c.limited(ctx)
	defer cancel()
	w := c.watch(ctx, path, options...)
	select {
	case <-w.registered:
		return w, nil
	case <-w.ended:
		return nil, w.err
	case <-limit.Done():
		why := failure(ErrTimeout, "the watch was not registered in time")
		why.cause = limit.Err()
		c.session.removeWatch(w, why)
		return nil, why
	}
}

// watch registers a watch without waiting.
func (c *Client) watch(ctx context.Context, path string, options ...WatchOption) *Watch {
	w := newWatch(path, options)
	c.session.addWatch(w)
	if !c.spawn(func() { w.deliver(ctx, c.session) }) {
		close(w.changes)
	}
	return w
}

// spawn runs something in a goroutine for which Close waits; it returns false when the session has ended.
func (c *Client) spawn(work func()) bool {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	if c.session.end != nil {
		return false
	}
	c.running.Go(work)
	return true
}
