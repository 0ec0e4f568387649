package grove

import "context"

// Naming determines the name of a contender's znode. With any naming, this client waits for Curator's and kazoo's
// contenders; those libraries wait for this client only if it uses their naming.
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
	lockKind:      {GroveNaming: lockPrefix, CuratorNaming: lockPrefix, KazooNaming: kazooPrefix},
	semaphoreKind: {GroveNaming: lockPrefix},
	electionKind:  {GroveNaming: candidatePrefix, CuratorNaming: latchPrefix, KazooNaming: kazooPrefix},
}

// Lock waits for the lock at this path, which one client holds at a time, in the order of the requests. The context
// limits only the waiting; a canceled call leaves no znode behind. Waiting survives reconnects and leader changes. The
// lock is not reentrant. Errors: the context's error, [ErrSessionExpired], [ErrNoNode] when another client has deleted
// this contender's znode, [ErrBadArguments] when an election or a semaphore uses the path.
func (c *Client) Lock(ctx context.Context, path string) (*Held, error) {
	return c.LockAs(ctx, path, GroveNaming)
}

// LockAs is [Client.Lock] for a path that is shared with Curator or kazoo clients.
func (c *Client) LockAs(ctx context.Context, path string, naming Naming) (*Held, error) {
	var data []byte
	if naming != GroveNaming {
		data = []byte("exclusive") // Curator fails on a znode without data when it lists the participants.
	}
	return c.contend(ctx, path, claim{kind: lockKind, naming: naming, data: data})
}

// TryLock is [Client.Lock] without waiting for other contenders: it fails with [ErrNotFree] instead.
func (c *Client) TryLock(ctx context.Context, path string) (*Held, error) {
	return c.contend(ctx, path, claim{kind: lockKind}.asTry())
}

// RLock waits for the read side of the lock at this path, whose write side is [Client.Lock]. Readers hold the lock
// together. A reader waits for all earlier writers, so no writer starves; otherwise like [Client.Lock].
func (c *Client) RLock(ctx context.Context, path string) (*Held, error) {
	return c.contend(ctx, path, readerClaim())
}

// TryRLock is [Client.RLock] without waiting for other contenders: it fails with [ErrNotFree] instead.
func (c *Client) TryRLock(ctx context.Context, path string) (*Held, error) {
	return c.contend(ctx, path, readerClaim().asTry())
}

// Acquire waits for one permit of the semaphore at this path, which has 1 to 1,000 permits; otherwise like
// [Client.Lock]. It fails with [ErrBadArguments] when an earlier contender uses a different number of permits.
func (c *Client) Acquire(ctx context.Context, path string, permits int) (*Held, error) {
	return c.contend(ctx, path, permitClaim(permits))
}

// TryAcquire is [Client.Acquire] without waiting for other contenders: it fails with [ErrNotFree] instead.
func (c *Client) TryAcquire(ctx context.Context, path string, permits int) (*Held, error) {
	return c.contend(ctx, path, permitClaim(permits).asTry())
}
