package grove

import (
	"context"
	"errors"
	"iter"
)

// follow yields the value that read returns: now, and after each change of the znode or its children for which read
// returns a new version string. Like a [Cache], it also reads in each new session.
func follow[T any](
	ctx context.Context, c *Client, path string, read func(context.Context) (value T, version string, err error),
) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		var none T
		if err := checkCall(ctx, path); err != nil {
			yield(none, err)
			return
		}
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		var known string
		watch := c.watch(ctx, ctx, path)
		for isFirst := true; !isSignaled(watch.ended); isFirst = false {
			in := c.session.incarnation.Load()
			value, version, err := read(ctx)
			for c.awaitRetry(ctx, err) {
				value, version, err = read(ctx)
			}
			if err != nil {
				yield(none, err)
				return
			}
			if (isFirst || version != known) && !yield(value, nil) {
				return
			}
			known = version
			select {
			case <-watch.Changes():
			case <-in.ctx.Done():
			}
			c.session.takeChanges(watch) // Discards the queued changes: the next read reflects them.
		}
		yield(none, watch.Err())
	}
}

// awaitRetry reports whether a cache or iterator should retry its read after this error, and waits for the retry delay.
func (c *Client) awaitRetry(ctx context.Context, err error) bool {
	switch {
	case err == nil || ctx.Err() != nil:
		return false
	case isTransient(err):
		pause(ctx, retryDelay)
		return true
	}
	isRenewed := errors.Is(err, ErrSessionExpired) && c.session.config.Continue
	return (isRenewed || errors.Is(err, ErrTimeout) || errors.Is(err, ErrOverloaded)) && c.work.Err() == nil
}
