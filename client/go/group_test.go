package grove_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	grove "grove/client/go"
)

func TestAWaitingJoinEndsWithItsContextOrWithLeave(t *testing.T) {
	ctx := begin(t)
	owner, client := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	check(owner.Group("/waiting").Join(ctx, "a", nil))
	short, cancel := context.WithCancel(ctx)
	defer cancel()
	for _, stop := range []func(){func() { check(client.Group("/waiting").Leave(ctx, "a")) }, cancel} {
		joined := inBackground(func() (any, error) { return nil, client.Group("/waiting").Join(short, "a", nil) })
		until(t, "the join waits", func() bool { return client.Watches() == 1 })
		stop()
		until(t, "the join has stopped waiting", func() bool { return client.Watches() == 0 })
		_, err := joined()
		fails(t, err, context.Canceled)
	}
	equal(t, must(client.Get(ctx, "/waiting/a"))(t).Stat.EphemeralOwner, owner.SessionID())
}

func TestJoinFailsOnAPersistentZnodeAndLeaveDoesNotDeleteIt(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/persistent/a", nil, grove.PersistentParents))(t)
	fails(t, client.Group("/persistent").Join(ctx, "a", nil), grove.ErrNodeExists)
	check(client.Group("/persistent").Leave(ctx, "a"))
	must(client.Get(ctx, "/persistent/a"))(t)
}

func TestLeaveFinishesAfterItsContext(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "")
	group := client.Group("/leaving")
	check(group.Join(ctx, "a", nil))
	line.cut()
	short, cancel := context.WithTimeout(ctx, time.Millisecond)
	defer cancel()
	fails(t, group.Leave(short, "a"), grove.ErrOutcomeUnknown)
	line.mend()
	until(t, "the member has left", func() bool { return len(must(group.Members(ctx))(t)) == 0 })
}

func TestGroupChangesOutlastTheRequestTimeout(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, ensemble.leader(ctx).Address)
	client := openBehind(ctx, t, line)
	client.SetRequestTimeout(10 * time.Microsecond)
	defer client.SetRequestTimeout(testLimit)
	check(client.Group("/outage").Join(ctx, "a", nil))
	unlimited := t.Context()
	line.cut()
	first := inBackground(func() (names []string, err error) {
		for names, err = range client.Group("/outage").Changes(unlimited) {
			break
		}
		return names, err
	})
	until(t, "the client has tried to reconnect", func() bool { return line.connections.Load() > 3 })
	line.mend()
	equal(t, fmt.Sprint(must(first())(t)), "[a]")
}
