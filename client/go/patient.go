package grove

import (
	"context"
	"errors"
	"time"

	"grove/client/go/grovev1"
)

const retryDelay = time.Second

// awaitDeletion waits until the znode is gone, and returns nil. With a czxid, a different znode of the same name counts as
// gone.
func (c *Client) awaitDeletion(ctx context.Context, path string, czxid int64) error {
	for {
		if err := c.watchUntilGone(ctx, path, czxid); !isTransient(err) || !pause(ctx, retryDelay) {
			return err
		}
	}
}

func (c *Client) watchUntilGone(ctx context.Context, path string, czxid int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w := c.watch(ctx, ctx, path, Only(NodeDeleted))
	if isSignaled(w.ended) {
		if errors.Is(w.err, ErrOverloaded) { // A watch limit is reached, so each attempt polls the znode.
			if stillExists, err := c.stillExists(ctx, path, czxid); err != nil || !stillExists {
				return err
			}
		}
		return w.err
	}
	for {
		if stillExists, err := c.stillExists(ctx, path, czxid); err != nil || !stillExists {
			return err
		}
		if change, isOpen := <-w.Changes(); !isOpen {
			return w.Err()
		} else if change.Type == NodeDeleted {
			return nil
		}
	}
}

func (c *Client) stillExists(ctx context.Context, path string, czxid int64) (bool, error) {
	response, err := c.requestWithRetry(ctx, OpExists(path).request)
	if err != nil {
		return false, err
	}
	stat := response.GetExists().GetStat()
	return stat != nil && (czxid == 0 || stat.Czxid == czxid), nil
}

// requestWithRetry sends a recipe's request. It bypasses the request timeout and the limit on pending requests, and retries
// after a transient rejection.
func (c *Client) requestWithRetry(ctx context.Context, request *grovev1.Request) (*grovev1.Response, error) {
	for {
		p := newPending(request)
		c.send(ctx, p)
		response, err := c.await(ctx, p)
		if !isTransient(err) || !pause(ctx, retryDelay) {
			return response, err
		}
	}
}

// remove deletes a znode of this session, even if another client has set its data. It retries until it succeeds or the
// session ends. The first request is made before remove returns; the channel is closed when the znode is gone or the
// deletion fails.
func (c *Client) remove(in *incarnation, own Node) <-chan struct{} {
	if in.ctx.Err() != nil {
		return in.ctx.Done()
	}
	path, czxid := own.Path, own.Stat.Czxid
	first := newPending(OpDelete(path, IfMzxid(czxid)).request)
	c.session.send(first)
	settled := make(chan struct{})
	isStarted := c.spawn(func() {
		defer signal(settled)
		_, err := c.await(in.ctx, first)
		for err != nil && !errors.Is(err, ErrNoNode) && !errors.Is(err, ErrClosed) && in.ctx.Err() == nil {
			mzxid := czxid
			if errors.Is(err, ErrBadVersion) {
				var response *grovev1.Response
				if response, err = c.requestWithRetry(in.ctx, OpExists(path).request); err != nil {
					continue
				}
				stat := response.GetExists().GetStat()
				if stat.GetCzxid() != czxid {
					return
				}
				mzxid = stat.GetMzxid()
			} else {
				signal(settled)
				c.session.config.events().Warn("grove: znode not deleted yet", "path", path, "reason", err)
				if !pause(in.ctx, retryDelay) {
					return
				}
			}
			_, err = c.requestWithRetry(in.ctx, OpDelete(path, IfMzxid(mzxid)).request)
		}
	})
	if !isStarted {
		close(settled)
	}
	return settled
}

// isTransient reports whether a rejection is transient: caused by the member's state, not by the request.
func isTransient(err error) bool {
	var known *Error
	return errors.As(err, &known) && known.cause == nil &&
		(known.Is(ErrOverloaded) || known.Reason == "NO_LEADER" || known.Reason == "STALE_READ_REFUSED")
}
