package grove

import (
	"cmp"
	"context"
	"sync"
	"time"

	"grove/client/go/grovev1"
)

const pendingMax = 10_000

// Client is a session with an ensemble, and provides all operations. Safe for concurrent use.
//
// Requests take effect in the order in which they are made. A write is applied exactly once, even across failures, and
// reads never go back in time. While 10,000 requests of a client are pending, further requests block.
type Client struct {
	session        *session
	requestTimeout time.Duration
	slots          chan struct{}
	work           context.Context // The context of background goroutines; ends with the client.
	running        sync.WaitGroup
	joins          sync.Map // A set of *join: the [Group.Join] calls and automatic rejoins in progress.
}

// Open connects a client to an ensemble. Close it to end the session. The context limits only the opening.
func Open(ctx context.Context, config Config) (*Client, error) {
	if err := checkContext(ctx); err != nil {
		return nil, err
	}
	addresses, err := config.complete()
	if err != nil {
		return nil, err
	}
	work, stop := context.WithCancelCause(context.Background())
	c := &Client{
		session:        newSession(&config, addresses),
		requestTimeout: config.RequestTimeout,
		slots:          make(chan struct{}, pendingMax),
		work:           work,
	}
	go func() {
		<-c.session.done
		stop(c.session.end)
	}()
	first := c.session.incarnation.Load()
	ctx, cancel := c.withRequestTimeout(ctx)
	defer cancel()
	select {
	case <-c.session.opened:
		if config.Continue {
			c.spawn(func() { c.restoreKept(first) })
		}
		return c, nil
	case <-c.session.done:
		return nil, c.session.end
	case <-ctx.Done():
		err := c.session.timedOut(ctx, "could not open a session in time")
		err.Reason = c.session.lastProblem().Reason
		c.session.cancel()
		<-c.session.done
		return nil, err
	}
}

// Close ends the session, and with it its ephemerals. Earlier requests still complete. Close takes no longer than the
// session's timeout, and all of the client's resources are released when it returns. An error means that no member
// could be reached, so the session is left to expire. May be called repeatedly.
func (c *Client) Close() error {
	err := c.session.close(c.requestTimeout)
	<-c.work.Done()
	c.running.Wait()
	return err
}

// Done returns a channel that is closed when the client has ended: with its session, unless it has [Config.Continue].
func (c *Client) Done() <-chan struct{} {
	return c.work.Done()
}

// SessionID returns the id of the session, as in [Stat].EphemeralOwner; 0 between two sessions.
func (c *Client) SessionID() int64 {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.credential.GetSessionId()
}

// IsConnected reports whether a member serves the session now.
func (c *Client) IsConnected() bool {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	return c.session.isConnected
}

// LeaseRemaining returns how long the session, its ephemerals and its locks are guaranteed to survive; 0 when there is
// no guarantee. Only a heartbeat that a leader has confirmed extends the lease, to 98 % of the session timeout from
// when the heartbeat was sent. Time during which the process or the machine was suspended counts as elapsed.
func (c *Client) LeaseRemaining() time.Duration {
	return c.session.lease().Load().remaining()
}

// Call is an operation that was started by [Client.Start].
type Call struct {
	client  *Client
	op      Op
	pending *pending
	err     error
}

// Start starts an operation without waiting for its result. Operations that one goroutine starts are applied in that
// order. Start blocks while the client has too many pending requests; the context limits only this wait. With a context
// that has already ended, nothing is started.
func (c *Client) Start(ctx context.Context, op Op) *Call {
	call := &Call{client: c, op: op, err: cmp.Or(op.errOutsideCommit(), checkContext(ctx))}
	if call.err == nil {
		ctx, cancel := c.withRequestTimeout(ctx)
		defer cancel()
		call.pending = newPending(op.request)
		call.err = c.start(ctx, call.pending)
	}
	return call
}

// Wait returns the result. When the context ends first, the client abandons the operation.
func (call *Call) Wait(ctx context.Context) (Result, error) {
	if err := cmp.Or(call.err, checkContext(ctx)); err != nil {
		return Result{}, err
	}
	ctx, cancel := call.client.withRequestTimeout(ctx)
	defer cancel()
	response, err := call.client.await(ctx, call.pending)
	if err != nil {
		return Result{}, err
	}
	return resultOf(call.op, response), nil
}

// start sends an application request as soon as the limit on pending requests allows it.
func (c *Client) start(ctx context.Context, p *pending) error {
	if ctx.Err() != nil {
		return c.session.notSent(ctx)
	}
	select {
	case c.slots <- struct{}{}:
	default:
		select {
		case c.slots <- struct{}{}:
		case <-ctx.Done():
			overloaded := c.session.timedOut(ctx, "too many pending requests (%d)", pendingMax)
			overloaded.Reason = string(ErrOverloaded)
			return overloaded
		}
	}
	p.slots = c.slots
	c.send(ctx, p)
	return nil
}

// send sends a request as a part of the context's trace.
func (c *Client) send(ctx context.Context, p *pending) {
	if trace := c.session.config.Trace; trace != nil {
		p.joinTrace(trace(ctx))
	}
	c.session.send(p)
}

// await returns the response, and an error when it is a rejection or the context ends.
func (c *Client) await(ctx context.Context, p *pending) (*grovev1.Response, error) {
	select {
	case <-p.done:
	case <-ctx.Done():
		if err := c.session.giveUp(p, ctx.Err()); err != nil {
			return nil, err
		}
	}
	if p.err == errAbandoned {
		return nil, c.session.notSent(p.caller)
	}
	if p.err != nil {
		return nil, p.err
	}
	if rejection := p.response.GetError(); rejection != nil {
		err := ofResponse(rejection)
		err.MayBeApplied = err.MayBeApplied && p.isWrite
		if top := c.session.config.Root; top != "" && p.isWrite && err.Is(ErrNoNode) {
			err.Message += " (paths are relative to the client's root " + top + ")"
		}
		return p.response, err
	}
	return p.response, nil
}

// withRequestTimeout applies the request timeout to a context without a deadline.
func (c *Client) withRequestTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	if _, has := ctx.Deadline(); has {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, c.requestTimeout)
}

func (c *Client) request(ctx context.Context, request *grovev1.Request) (*grovev1.Response, error) {
	return c.perform(ctx, newPending(request))
}

func (c *Client) perform(ctx context.Context, p *pending) (*grovev1.Response, error) {
	if err := checkContext(ctx); err != nil {
		return nil, err
	}
	p.caller = ctx
	ctx, cancel := c.withRequestTimeout(ctx)
	defer cancel()
	if err := c.start(ctx, p); err != nil {
		return nil, err
	}
	return c.await(ctx, p)
}

// Do performs one operation, and returns its result.
func (c *Client) Do(ctx context.Context, op Op) (Result, error) {
	if err := op.errOutsideCommit(); err != nil {
		return Result{}, err
	}
	response, err := c.request(ctx, op.request)
	if err != nil {
		return Result{}, err
	}
	return resultOf(op, response), nil
}

// Create creates a znode, by default a persistent one. The result has its path, with the sequence number if the mode is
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

// Add adds to the number in a znode, in one write, and returns the sum. The data is decimal text; a znode without data
// is treated as 0. See also [Counter]. Errors: [ErrBadArguments] when the data is not a number or the sum does not fit
// in 64 bits.
func (c *Client) Add(ctx context.Context, path string, delta int64) (int64, error) {
	result, err := c.Do(ctx, OpAdd(path, delta))
	return result.Value, err
}

// Delete deletes a znode without children.
func (c *Client) Delete(ctx context.Context, path string, conditions ...Condition) error {
	_, err := c.Do(ctx, OpDelete(path, conditions...))
	return err
}

// DeleteTree deletes a znode with all descendants, atomically, and returns the number of deleted znodes.
func (c *Client) DeleteTree(ctx context.Context, path string, conditions ...Condition) (int, error) {
	result, err := c.Do(ctx, OpDeleteTree(path, conditions...))
	return result.Deleted, err
}

// Commit applies several operations atomically, and returns the result of each. The error is that of the operation that
// failed; its index is in the metadata as failed_operation.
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

// Watch registers a watch on a znode, which need not exist, and returns once all later changes are guaranteed to be
// delivered. An application that reads the state after this call therefore misses no change. The watch ends with the
// context.
func (c *Client) Watch(ctx context.Context, path string, options ...WatchOption) (*Watch, error) {
	if err := cmp.Or(checkCall(ctx, path), checkWatchOptions(options)); err != nil {
		return nil, err
	}
	limit, cancel := c.withRequestTimeout(ctx)
	defer cancel()
	w := c.watch(ctx, limit, path, options...)
	if !isSignaled(w.ended) {
		return w, nil
	}
	for range w.changes { // Drains the channel, because the caller never gets it.
	}
	if limit.Err() != nil {
		return nil, c.session.timedOut(limit, "the watch of %s was not registered in time", path)
	}
	return nil, w.err
}

// watch returns a watch once it is registered or has ended. The limit bounds only the registration.
func (c *Client) watch(ctx, limit context.Context, path string, options ...WatchOption) *Watch {
	w := newWatch(path, options)
	c.session.addWatch(w)
	if !c.spawn(func() { w.deliver(ctx, c.session) }) {
		close(w.changes)
	}
	select {
	case <-w.registered:
	case <-w.ended:
	case <-limit.Done():
		c.session.removeWatch(w, limit.Err())
	}
	return w
}

// spawn runs work in a goroutine that Close waits for; it returns false when the client has ended.
func (c *Client) spawn(work func()) bool {
	c.session.mu.Lock()
	defer c.session.mu.Unlock()
	if c.session.end != nil {
		return false
	}
	c.running.Go(work)
	return true
}
