package grove

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"grove/client/go/grovev1"
)

const retryDelay = time.Second

// Naming says how the znode of a contender is named. This client waits for the contenders of Curator and kazoo with any
// naming; they wait for it only with theirs. Grove's clients of earlier versions see only the names of [GroveNaming].
type Naming int

// The namings.
const (
	// GroveNaming is lock-N for a lock, and candidate-N for an election.
	GroveNaming Naming = iota
	// CuratorNaming is lock-N for a lock, which InterProcessMutex and LeaderSelector respect, and latch-N for an
	// election, which LeaderLatch respects.
	CuratorNaming
	// KazooNaming is grove__lock__N, which kazoo's Lock and Election respect.
	KazooNaming
)

var prefixes = map[kind]map[Naming]string{
	lockKind:     {GroveNaming: lockPrefix, CuratorNaming: lockPrefix, KazooNaming: kazooPrefix},
	electionKind: {GroveNaming: candidatePrefix, CuratorNaming: latchPrefix, KazooNaming: kazooPrefix},
}

// Lock waits for the lock at this path, which one client holds at a time, in the order of the requests. The context
// limits only the waiting; what gives up leaves no znode behind. Waiting survives reconnects and changes of the leader.
// The lock is not reentrant. Errors: that of the context, [ErrSessionExpired], [ErrNoNode] when another client has
// deleted the znode of the waiting one, [ErrBadArguments] when an election or a semaphore uses the path.
func (c *Client) Lock(ctx context.Context, path string) (*Held, error) {
	return c.LockAs(ctx, path, GroveNaming)
}

// LockAs is [Client.Lock] for a path that programs with Curator or kazoo use, too.
func (c *Client) LockAs(ctx context.Context, path string, naming Naming) (*Held, error) {
	return c.contend(ctx, path, lockKind, naming, nil)
}

// Campaign waits until this client leads the election at this path; otherwise like [Client.Lock]. The name is what
// [Client.Leader] returns. Release the result to resign.
func (c *Client) Campaign(ctx context.Context, path string, name []byte) (*Held, error) {
	return c.CampaignAs(ctx, path, name, GroveNaming)
}

// CampaignAs is [Client.Campaign] for a path that programs with Curator or kazoo use, too.
func (c *Client) CampaignAs(ctx context.Context, path string, name []byte, naming Naming) (*Held, error) {
	return c.contend(ctx, path, electionKind, naming, name)
}

// Leader returns the name of the present leader of an election: the data of its first contender, whichever library has
// made it. Errors: [ErrNoNode] when there is no candidate.
func (c *Client) Leader(ctx context.Context, path string) ([]byte, error) {
	ctx, cancel := c.limited(ctx)
	defer cancel()
	path = strings.TrimRight(path, "/")
	for {
		all, err := contenders(ctx, c.request, path, listing{})
		if err != nil {
			return nil, err
		}
		if len(all) == 0 {
			return nil, failure(ErrNoNode, "the election at %s has no candidate", path)
		}
		node, err := c.Get(ctx, path+"/"+slices.MinFunc(all, byNumber).name)
		if !errors.Is(err, ErrNoNode) {
			return node.Data, err
		}
	}
}

func (c *Client) contend(ctx context.Context, path string, kind kind, naming Naming, data []byte) (*Held, error) {
	prefix, isKnown := prefixes[kind][naming]
	if !isKnown {
		return nil, failure(ErrBadArguments, "%d is no naming", naming)
	}
	path = strings.TrimRight(path, "/")
	own, turn, err := c.queue(ctx, path+"/"+prefix, data)
	if err != nil {
		return nil, err
	}
	select {
	case <-turn.come:
	case <-turn.gone:
		err = deleted(own)
	case <-turn.untold:
		err = c.awaitEarlier(ctx, path, kind, own)
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err == nil {
		err = c.session.awaitLease(ctx)
	}
	if err == nil {
		return c.newHeld(ctx, own, turn), nil
	}
	c.remove(own)
	if ctx.Err() != nil {
		late := failure(ErrTimeout, "%s was not free in time: %v", path, ctx.Err())
		late.cause = ctx.Err()
		return nil, late
	}
	return nil, err
}

// queue creates the own znode. When the caller gives up meanwhile, it is deleted as soon as it exists.
func (c *Client) queue(ctx context.Context, path string, data []byte) (Node, *turn, error) {
	if err := ctx.Err(); err != nil {
		return Node{}, nil, notSent(err)
	}
	op := OpCreate(path, data, EphemeralSequential, ContainerParents)
	p, turn := c.session.newTurn(op.request)
	c.session.send(p)
	response, err := c.await(ctx, p)
	if err == nil {
		return resultOf(op, response).Node, turn, nil
	}
	if ctx.Err() != nil {
		c.spawn(func() {
			if response, err := c.await(c.work, p); err == nil {
				c.remove(resultOf(op, response).Node)
			}
		})
	}
	return Node{}, nil, err
}

// awaitEarlier reads the queue and watches the contender before the own one, until there is none.
func (c *Client) awaitEarlier(ctx context.Context, path string, kind kind, own Node) error {
	self, _ := contenderOf(strings.TrimPrefix(own.Path, path+"/"))
	for {
		earlier, err := c.earlier(ctx, path, self)
		if err != nil {
			return err
		}
		// The names count only if the own znode has outlasted their reading: a new parent begins with new numbers.
		if isThere, err := c.isThere(ctx, own.Path, own.Stat.Czxid); err != nil {
			return err
		} else if !isThere {
			return deleted(own)
		}
		if len(earlier) == 0 {
			return nil
		}
		if err := c.requireKind(ctx, path, kind, earlier); err != nil {
			return err
		}
		if err := c.whileThere(ctx, path+"/"+earlier[len(earlier)-1].name, 0); err != nil {
			return err
		}
	}
}

func deleted(own Node) error {
	return failure(ErrNoNode, "the znode %s was deleted by another client", own.Path)
}

// whileThere returns nil when the znode is gone; with a czxid, also when it is another one of the same name.
func (c *Client) whileThere(ctx context.Context, path string, czxid int64) error {
	for {
		if err := c.watchUntilGone(ctx, path, czxid); !isPassing(err) || !pause(ctx, retryDelay) {
			return err
		}
	}
}

func (c *Client) watchUntilGone(ctx context.Context, path string, czxid int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w := c.watch(ctx, path, Only(NodeDeleted))
	select {
	case <-w.registered:
	case <-w.ended:
		if errors.Is(w.err, ErrOverloaded) { // The member has no room for a watch, so each attempt reads the znode.
			if isThere, err := c.isThere(ctx, path, czxid); err != nil || !isThere {
				return err
			}
		}
		return w.err
	}
	for {
		if isThere, err := c.isThere(ctx, path, czxid); err != nil || !isThere {
			return err
		}
		if change, isOpen := <-w.Changes(); !isOpen {
			return w.Err()
		} else if change.Type == NodeDeleted {
			return nil
		}
	}
}

func (c *Client) isThere(ctx context.Context, path string, czxid int64) (bool, error) {
	response, err := c.patient(ctx, OpExists(path).request)
	if err != nil {
		return false, err
	}
	stat := response.GetExists().GetStat()
	return stat != nil && (czxid == 0 || stat.Czxid == czxid), nil
}

// patient makes a request of a recipe. It depends neither on the request timeout nor on the room that other requests
// leave, and is repeated after a refusal that says nothing about the request.
func (c *Client) patient(ctx context.Context, request *grovev1.Request) (*grovev1.Response, error) {
	for {
		p := newPending(request)
		c.session.send(p)
		response, err := c.await(ctx, p)
		if !isPassing(err) || !pause(ctx, retryDelay) {
			return response, err
		}
	}
}

// remove deletes an own znode, even if another client has set its data. Only the end of the session can be earlier. The
// first request is made before remove returns.
func (c *Client) remove(own Node) {
	path, czxid := own.Path, own.Stat.Czxid
	first := newPending(OpDelete(path, IfMzxid(czxid)).request)
	c.session.send(first)
	c.spawn(func() {
		_, err := c.await(c.work, first)
		for err != nil && !errors.Is(err, ErrNoNode) && !errors.Is(err, ErrClosed) && c.work.Err() == nil {
			mzxid := czxid
			if errors.Is(err, ErrBadVersion) {
				var response *grovev1.Response
				if response, err = c.patient(c.work, OpExists(path).request); err != nil {
					continue
				}
				stat := response.GetExists().GetStat()
				if stat.GetCzxid() != czxid {
					return
				}
				mzxid = stat.GetMzxid()
			} else {
				c.session.config.Logger.Warn("grove: znode not deleted yet", "path", path, "reason", err)
				if !pause(c.work, retryDelay) {
					return
				}
			}
			_, err = c.patient(c.work, OpDelete(path, IfMzxid(mzxid)).request)
		}
	})
}

// isPassing says whether a refusal is about the state of the member, not about the request.
func isPassing(err error) bool {
	var known *Error
	return errors.As(err, &known) && known.cause == nil &&
		(known.Is(ErrOverloaded) || known.Reason == "NO_LEADER" || known.Reason == "STALE_READ_REFUSED")
}
