package grove

import (
	"cmp"
	"context"
	"errors"
	"strings"
)

// queueEntry is this client's contender in the queue of a lock, a semaphore or an election.
type queueEntry struct {
	queue       string // The path of the contenders' parent, without a trailing slash.
	claim       claim
	own         Node
	turn        *turnWatch
	incarnation *incarnation
}

func (c *Client) contend(ctx context.Context, path string, claim claim) (*Held, error) {
	if err := checkCall(ctx, path); err != nil {
		return nil, err
	}
	if claim.isTry {
		var cancel context.CancelFunc
		ctx, cancel = c.withRequestTimeout(ctx)
		defer cancel()
	}
	at, err := c.enqueue(ctx, strings.TrimRight(path, "/"), claim)
	if err != nil {
		return nil, err
	}
	if err = c.awaitAcquisition(ctx, at); err == nil {
		return c.newHeld(ctx, at), nil
	}
	removed := c.remove(at.incarnation, at.own)
	switch {
	case errors.Is(err, ErrNotFree): // Awaits the deletion, lest the znode make another client's next try-lock fail.
		select {
		case <-removed:
		case <-ctx.Done():
		}
	case ctx.Err() != nil:
		return nil, c.session.timedOut(ctx, "%s was not acquired in time", path)
	case at.incarnation.ctx.Err() != nil:
		return nil, context.Cause(at.incarnation.ctx)
	}
	return nil, err
}

// enqueue creates the contender's znode. If the caller cancels meanwhile, the znode is deleted as soon as it exists.
func (c *Client) enqueue(ctx context.Context, queue string, claim claim) (*queueEntry, error) {
	prefix, err := claim.prefix()
	if err != nil {
		return nil, err
	}
	if ctx.Err() != nil {
		return nil, c.session.notSent(ctx)
	}
	op := OpCreate(queue+"/"+prefix, claim.data, EphemeralSequential, claim.parents())
	p, turn := c.session.newTurnWatch(op.request, claim)
	c.send(ctx, p)
	response, err := c.await(ctx, p)
	if err == nil {
		return &queueEntry{queue: queue, claim: claim, own: resultOf(op, response).Node, turn: turn, incarnation: p.incarnation}, nil
	}
	if ctx.Err() != nil {
		c.spawn(func() {
			if response, err := c.await(c.work, p); err == nil {
				c.remove(p.incarnation, resultOf(op, response).Node)
			}
		})
	}
	return nil, err
}

// awaitAcquisition returns nil when this contender has acquired the lock and the lease is valid.
func (c *Client) awaitAcquisition(ctx context.Context, at *queueEntry) error {
	ctx, cancel := at.incarnation.within(ctx)
	defer cancel()
	select {
	case <-at.turn.acquired:
	case <-at.turn.taken:
		return at.notFree()
	case <-at.turn.gone:
		// The znode's deletion may be the first sign that the session has ended. This read then fails with that more
		// precise error.
		if _, err := c.stillExists(ctx, at.own.Path, 0); err != nil {
			return err
		}
		return at.deleted()
	case <-at.turn.unwatched:
		for isAcquired := false; !isAcquired; {
			var err error
			if isAcquired, err = c.checkQueue(ctx, at); err != nil {
				return err
			}
		}
	case <-ctx.Done():
		return ctx.Err()
	}
	return at.incarnation.awaitLease(ctx)
}

// checkQueue reads the queue, and reports whether this contender has acquired the lock. If not, it waits for a change.
func (c *Client) checkQueue(ctx context.Context, at *queueEntry) (isAcquired bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var departures *Watch // The deletion of any earlier contender can free a permit.
	if at.claim.kind == semaphoreKind && !at.claim.isTry {
		departures = c.watch(ctx, ctx, cmp.Or(at.queue, "/"), Recursive(), Depth(1), Only(NodeDeleted))
	}
	blockers, err := c.blockers(ctx, at)
	switch {
	case err != nil || len(blockers) == 0:
		return err == nil, err
	case at.claim.isTry:
		return false, at.notFree()
	case departures == nil:
		err = c.awaitPredecessor(ctx, at, blockers[len(blockers)-1])
		if errors.Is(err, ErrNoAuth) && pause(ctx, retryDelay/4) { // An unreadable contender causes no events: poll.
			return false, nil
		}
		return false, err
	}
	if _, isOpen := <-departures.Changes(); isOpen || (isTransient(departures.Err()) && pause(ctx, retryDelay)) {
		return false, nil
	}
	return false, departures.Err()
}

// awaitPredecessor returns nil when the predecessor or this contender's znode is gone. The predecessor's name alone is not
// enough: if the queue is deleted and created again, another contender can get that name.
func (c *Client) awaitPredecessor(ctx context.Context, at *queueEntry, predecessor contender) error {
	waiting, stop := context.WithCancel(ctx)
	defer stop()
	c.spawn(func() {
		if c.awaitDeletion(waiting, at.own.Path, at.own.Stat.Czxid) == nil {
			stop()
		}
	})
	err := c.awaitDeletion(waiting, at.queue+"/"+predecessor.name, 0)
	if waiting.Err() != nil {
		return ctx.Err()
	}
	return err
}

// blockers reads the contenders that this contender must wait for, or enough of them; the nearest is last.
func (c *Client) blockers(ctx context.Context, at *queueEntry) ([]contender, error) {
	self, _ := contenderOf(strings.TrimPrefix(at.own.Path, at.queue+"/"))
	earlier, err := c.earlier(ctx, at.queue, self, at.claim)
	if err != nil {
		return nil, err
	}
	// The names are valid only if this contender's znode still exists: a recreated parent restarts the sequence
	// numbers.
	if isThere, err := c.stillExists(ctx, at.own.Path, at.own.Stat.Czxid); err != nil {
		return nil, err
	} else if !isThere {
		return nil, at.deleted()
	}
	if err := c.requireKind(ctx, at.queue, at.claim, earlier); err != nil {
		return nil, err
	}
	return at.claim.blockers(earlier), nil
}

func (at *queueEntry) deleted() error {
	return failure(ErrNoNode, "the znode %s was deleted by another client", at.own.Path)
}

func (at *queueEntry) notFree() error {
	return failure(ErrNotFree, "%s is not free", cmp.Or(at.queue, "/"))
}
