package grove_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	grove "grove/client/go"
)

const shortTimeout = 600 * time.Millisecond

// openAtFake connects a client whose Close may fail at the end of the test.
func openAtFake(ctx context.Context, t *testing.T, servers string) *grove.Client {
	t.Helper()
	client := must(grove.Open(ctx, grove.Config{Servers: servers}))(t)
	t.Cleanup(func() { _ = client.Close() })
	return client
}

func until(t *testing.T, what string, holds func() bool) {
	t.Helper()
	eventually(t, func() string {
		if holds() {
			return ""
		}
		return "expected that " + what
	})
}

func TestResponsesToRequestsDoNotExtendTheLease(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: shortTimeout, limit: testLimit}).start(t)
	member.isSilent.Store(true)
	client := openAtFake(ctx, t, member.address)
	for before := shortTimeout * 49 / 50; before > 0 || member.heartbeats.Load() == 0; {
		must(client.Sync(ctx))(t)
		now := client.LeaseRemaining()
		if now > before {
			t.Fatalf("the lease has grown from %v to %v", before, now)
		}
		before = now
	}

	waiting, cancel := context.WithTimeout(ctx, shortTimeout/3)
	defer cancel()
	_, err := client.Lock(waiting, "/lock") // The member grants the lock, but the lease has expired.
	fails(t, err, grove.ErrTimeout)
}

func TestALostLockIsDeletedWithoutARelease(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: shortTimeout, limit: testLimit}).start(t)
	held := must(openAtFake(ctx, t, member.address).Lock(ctx, "/lock"))(t)
	member.isSilent.Store(true)
	select {
	case deletion := <-member.deletions:
		equal(t, deletion.Path, held.Path)
		equal(t, deletion.GetExpectedMzxid(), held.FencingToken)
	case <-ctx.Done():
		t.Fatal("the znode stays")
	}
	held.Release()
	equal(t, context.Cause(held.Context()), error(grove.ErrLockLost))
}

func TestTheLeaseEndsBeforeTheSessionIsClosed(t *testing.T) {
	ctx := begin(t)
	var client atomic.Pointer[grove.Client]
	atClose := make(chan time.Duration, 1)
	onClose := func() { atClose <- client.Load().LeaseRemaining() }
	member := (&fakeMember{timeout: sessionTimeout, limit: testLimit, onClose: onClose}).start(t)
	client.Store(openAtFake(ctx, t, member.address))
	check(client.Load().Close())
	equal(t, <-atClose, 0)
}

func TestCloseKeepsTryingWhileTheLeaseLasts(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, (&fakeMember{timeout: sessionTimeout, limit: testLimit}).start(t).address)
	client := openAtFake(ctx, t, line.address)
	line.cut()
	closed := inBackground(func() (any, error) { return nil, client.Close() })
	until(t, "the client has tried several times", func() bool { return line.connections.Load() > 4 })
	line.mend()
	must(closed())(t)
}

func TestWatchRejectedAsOverloadedDoesNotAffectTheStreamOrLocks(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: sessionTimeout, limit: testLimit, hasNoRoom: true}).start(t)
	client := openAtFake(ctx, t, member.address)
	held := must(client.Lock(ctx, "/lock"))(t)
	_, err := client.Watch(ctx, "/a")
	fails(t, err, grove.ErrOverloaded)
	check(held.Context().Err())
	member.isDeleted.Store(true)
	until(t, "the lock is lost", func() bool { return held.Context().Err() != nil })
	equal(t, member.streams.Load(), 1)
}

func TestClientRedialsItsOnlyAddress(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: shortTimeout, limit: shortTimeout / 5}).start(t)
	member.isSilent.Store(true)
	openAtFake(ctx, t, member.address)
	until(t, "a second connection comes", func() bool { return member.connections() > 1 })
}

func TestMovesToALearnedMember(t *testing.T) {
	ctx := begin(t)
	learned := (&fakeMember{timeout: sessionTimeout}).start(t)
	line := lineTo(t, (&fakeMember{timeout: sessionTimeout, members: []string{learned.address}}).start(t).address)
	client := openAtFake(ctx, t, line.address)
	line.cut()
	must(client.Sync(ctx))(t)
	equal(t, learned.streams.Load(), 1)
}

func TestAnotherEnsembleDoesNotEndTheSession(t *testing.T) {
	for name, other := range map[string]*fakeMember{
		"same name":    {timeout: sessionTimeout, rejection: "SESSION_EXPIRED"},
		"other name":   {timeout: shortTimeout, rejection: "SESSION_EXPIRED", cluster: "other"},
		"wrong secret": {timeout: shortTimeout, rejection: "WRONG_SECRET"},
		"accepts":      {timeout: shortTimeout, cluster: "other"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx := begin(t)
			own := (&fakeMember{timeout: other.timeout, limit: testLimit, members: []string{other.start(t).address}}).start(t)
			line := lineTo(t, own.address)
			client := openAtFake(ctx, t, line.address)
			line.cut()
			write := client.Start(ctx, grove.OpDelete("/a"))
			if other.timeout == shortTimeout {
				until(t, "the lease ends", func() bool { return client.LeaseRemaining() == 0 })
			}
			asked := max(2, other.streams.Load()+1)
			until(t, "the other ensemble is asked", func() bool { return other.streams.Load() >= asked })
			line.mend()
			must(write.Wait(ctx))(t)
			equal(t, len(own.deletions), 1)
			equal(t, len(other.deletions), 0)
		})
	}
}

func TestExpiryFromALearnedMemberIsAcceptedWhenNoOtherMemberResponds(t *testing.T) {
	ctx := begin(t)
	learned := (&fakeMember{rejection: "SESSION_EXPIRED"}).start(t)
	line := lineTo(t, (&fakeMember{timeout: shortTimeout, members: []string{learned.address}}).start(t).address)
	client := openAtFake(ctx, t, line.address)
	line.cut()
	_, err := client.Sync(ctx)
	equal(t, errors.Is(err, grove.ErrSessionExpired), true)
}

func TestCallsFailWithErrClosedAfterAnUnconfirmedClose(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: shortTimeout, limit: testLimit}).start(t)
	client := openAtFake(ctx, t, member.address)
	member.server.Stop()
	fails(t, client.Close(), grove.ErrTimeout)
	fails(t, client.Close(), grove.ErrTimeout)

	_, err := client.Get(ctx, "/")
	fails(t, err, grove.ErrClosed)
	_, err = client.Watch(ctx, "/")
	fails(t, err, grove.ErrClosed)
	fails(t, client.Group("/group").Leave(ctx, "a"), grove.ErrClosed)
}
