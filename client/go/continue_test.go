package grove_test

import (
	"context"
	"fmt"
	"iter"
	"strings"
	"testing"

	grove "grove/client/go"
	"grove/client/go/grovev1"
)

// openContinuing connects a client with Config.Continue, through a dedicated proxy.
func openContinuing(ctx context.Context, t *testing.T, root string) (*grove.Client, *line) {
	t.Helper()
	line := lineTo(t, ensemble.leader(ctx).Address)
	config := grove.Config{
		Servers: line.address + root, SessionTimeout: sessionTimeout, IgnoreMemberList: true, Continue: true,
	}
	return openWith(ctx, t, config), line
}

// expireAway expires the session while the client is disconnected. The proxy stays cut.
func expireAway(t *testing.T, client *grove.Client, line *line) {
	t.Helper()
	line.cut()
	until(t, "the client is disconnected", func() bool { return !client.IsConnected() })
	ensemble.ExpireSession(t, client.SessionID())
}

func awaitNewSession(t *testing.T, client *grove.Client, expired int64) {
	t.Helper()
	until(t, "there is a new session", func() bool { return client.SessionID() != expired && client.IsConnected() })
}

// pull returns a function that waits for the next value of a sequence.
func pull[T any](t *testing.T, values iter.Seq2[T, error]) func() T {
	next, stop := iter.Pull2(values)
	t.Cleanup(stop)
	return func() T {
		t.Helper()
		value, err, _ := next()
		return must(value, err)(t)
	}
}

func TestStatesOfAClientThatContinues(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "")
	next, stop := iter.Pull(client.States(ctx))
	defer stop()
	expect := func(state grove.State) int64 {
		t.Helper()
		change, _ := next()
		equal(t, change.State, state)
		equal(t, change.Err == nil, state == grove.StateConnected)
		return change.SessionID
	}
	first := expect(grove.StateConnected)
	line.cut()
	equal(t, expect(grove.StateSuspended), first)
	line.mend()
	equal(t, expect(grove.StateConnected), first)
	ensemble.Expire(t, client)
	equal(t, expect(grove.StateExpired), first)
	second := expect(grove.StateConnected)
	equal(t, second != first && second == client.SessionID() && client.LeaseRemaining() > 0, true)
	check(client.Close())
	expect(grove.StateClosed)
	_, hasMore := next()
	equal(t, hasMore, false)
}

func TestAClientEndsWithItsSessionByDefault(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	cache := must(client.Cache(ctx, "/default"))(t)
	ensemble.Expire(t, client)
	<-client.Done()
	_, err := client.Get(ctx, "/")
	fails(t, err, grove.ErrSessionExpired)
	until(t, "the cache has ended", func() bool { return cache.Err() != nil })
	_, err = cache.Get("/default")
	fails(t, err, grove.ErrSessionExpired)
}

func TestNoWriteIsCarriedIntoTheNextSession(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "")
	other := open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/carried", nil))(t)
	applied := must(other.Watch(ctx, "/carried", grove.Only(grove.DataChanged)))(t)
	line.dropsResponses.Store(true)
	sent := client.Start(ctx, grove.OpAdd("/carried", 1))
	<-applied.Changes()
	expireAway(t, client, line)
	unsent := client.Start(ctx, grove.OpAdd("/carried", 10))
	line.dropsResponses.Store(false)
	line.mend()
	_, err := sent.Wait(ctx)
	equal(t, fails(t, err, grove.ErrSessionExpired).MayBeApplied, true)
	_, err = unsent.Wait(ctx)
	equal(t, fails(t, err, grove.ErrSessionExpired).MayBeApplied, false)
	equal(t, must(client.Add(ctx, "/carried", 100))(t), 101)
}

func TestWatchesCachesAndObserversOutliveTheSession(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "/outlive")
	other := open(ctx, t, ensemble.Servers+"/outlive")
	must(client.Create(ctx, "/config", nil, grove.PersistentParents))(t)
	few := must(client.Watch(ctx, "/config/few"))(t)
	many := must(client.Watch(ctx, "/config", grove.Only(grove.DataChanged)))(t)
	cache := must(client.Cache(ctx, "/config"))(t)
	leader, members := pull(t, client.FollowLeader(ctx, "/leader")), pull(t, client.Group("/group").Changes(ctx))
	equal(t, leader().FencingToken, 0)
	equal(t, len(members()), 0)

	expireAway(t, client, line)
	created := must(other.Create(ctx, "/config/few", []byte("missed")))(t)
	additions := make([]grove.Op, 1_100) // More changes than a member replays to a resuming watch.
	for i := range additions {
		additions[i] = grove.OpAdd("/config", 1)
	}
	for _, call := range startAll(ctx, other, additions) {
		must(call.Wait(ctx))(t)
	}
	leadership := must(other.Campaign(ctx, "/leader", []byte("other")))(t)
	check(other.Group("/group").Join(ctx, "other", nil))
	line.mend()

	equal(t, <-few.Changes(), grove.Change{Type: grove.NodeCreated, Path: "/config/few", Zxid: created.Stat.Czxid})
	equal(t, (<-many.Changes()).Type, grove.Resync)
	awaitContent(t, cache, "/config=1100 /config/few=missed")
	equal(t, leader().FencingToken, leadership.FencingToken)
	equal(t, fmt.Sprint(members()), "[other]")
	check(other.Delete(ctx, "/config/few"))
	equal(t, (<-few.Changes()).Type, grove.NodeDeleted)
	awaitContent(t, cache, "/config=1100")
}

func startAll(ctx context.Context, client *grove.Client, ops []grove.Op) (calls []*grove.Call) {
	for _, op := range ops {
		calls = append(calls, client.Start(ctx, op))
	}
	return calls
}

func TestLocksAreLostAndNotReacquiredInANewSession(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "/lost")
	other := open(ctx, t, ensemble.Servers+"/lost")
	held := must(client.Lock(ctx, "/held"))(t)
	must(other.Lock(ctx, "/taken"))(t)
	waiter := inBackground(func() (*grove.Held, error) { return client.Lock(ctx, "/taken") })
	awaitQueue(ctx, t, client, "/taken", 2)
	expireAway(t, client, line)
	line.mend()

	_, err := waiter()
	fails(t, err, grove.ErrSessionExpired)
	again := must(client.TryLock(ctx, "/held"))(t)
	equal(t, context.Cause(held.Context()), error(grove.ErrLockLost)) // The old lock stays lost in the new session.
	held.Release()
	_, err = client.Commit(ctx, held.Check())
	fails(t, err, grove.ErrNoNode)
	must(client.Commit(again.Context(), again.Check()))(t)
	equal(t, fmt.Sprint(must(client.Ephemerals(ctx, "/"))(t)), "["+again.Path+"]")
}

func TestKeptZnodesAreRecreatedUnlessTheyWereDeleted(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "/returning")
	group := client.Group("/group")
	for path := range strings.FieldsSeq("/stays /set /deleted /committed /tree/a /tree2 /refused /away") {
		must(client.Keep(ctx, path, []byte("first")))(t)
	}
	must(client.Create(ctx, "/plain", nil, grove.Ephemeral))(t)
	check(group.Join(ctx, "stays", nil))
	check(group.Join(ctx, "leaves", nil))
	check(group.Leave(ctx, "leaves"))
	check(client.Delete(ctx, "/deleted"))
	must(client.DeleteTree(ctx, "/tree"))(t)
	must(client.Commit(ctx, grove.OpDelete("/committed"), grove.OpSet("/set", []byte("second"))))(t)
	fails(t, client.Delete(ctx, "/refused", grove.IfVersion(7)), grove.ErrBadVersion)
	_, err := client.Keep(ctx, "/numbered", nil, grove.EphemeralSequential)
	fails(t, err, grove.ErrBadArguments)

	expireAway(t, client, line)
	deletion := client.Start(ctx, grove.OpDelete("/away"))
	line.mend()
	_, err = deletion.Wait(ctx)
	fails(t, err, grove.ErrSessionExpired)
	for range 2 {
		equal(t, strings.Join(must(client.Ephemerals(ctx, "/"))(t), " "), "/group/stays /refused /set /stays /tree2")
		equal(t, string(must(client.Get(ctx, "/set"))(t).Data), "second")
		ensemble.Expire(t, client)
	}
}

func TestLeaveRemovesTheWatchOfAGroupMemberWaitingToRejoin(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "/displaced")
	check(client.Group("/group").Join(ctx, "a", nil))
	expireAway(t, client, line)
	check(open(ctx, t, ensemble.Servers+"/displaced").Group("/group").Join(ctx, "a", nil))
	line.mend()
	until(t, "the client waits for the name", func() bool { return client.Watches() == 1 })

	check(client.Group("/group").Leave(ctx, "a"))
	until(t, "the watch is removed", func() bool { return client.Watches() == 0 })
}

func TestKeptZnodeIsRecreatedWithTheClientsLatestDataAndACL(t *testing.T) {
	ctx := begin(t)
	client, _ := openContinuing(ctx, t, "/written")
	for path := range strings.FieldsSeq("/added /committed /replaced /untouched /refused") {
		must(client.Keep(ctx, path, []byte("1")))(t)
	}
	must(client.Add(ctx, "/added", 41))(t)
	must(client.Commit(ctx,
		grove.OpAdd("/added", 1), grove.OpSet("/committed", []byte("10")), grove.OpAdd("/committed", -15)))(t)
	must(client.Create(ctx, "/replaced", []byte("new"), grove.SetExisting))(t)
	must(client.Create(ctx, "/untouched", []byte("new"), grove.KeepExisting))(t)
	_, err := client.Commit(ctx, grove.OpAdd("/refused", 1), grove.OpCheck("/missing"))
	fails(t, err, grove.ErrNoNode)
	readOnly := grove.ACL{{Scheme: "world", ID: "anyone", Permissions: "r"}}
	must(client.SetACL(ctx, "/replaced", readOnly))(t)

	ensemble.Expire(t, client)
	for path, want := range map[string]string{
		"/added": "43", "/committed": "-5", "/replaced": "new", "/untouched": "1", "/refused": "1",
	} {
		node := must(client.Get(ctx, path))(t)
		if string(node.Data) != want || node.Stat.EphemeralOwner != client.SessionID() {
			t.Errorf("%s has %q and the owner %d, not %q", path, node.Data, node.Stat.EphemeralOwner, want)
		}
	}
	acl, _, err := client.ACL(ctx, "/replaced")
	equal(t, fmt.Sprint(must(acl, err)(t)), fmt.Sprint(readOnly))
}

func TestAbandonedCallsLeaveNothingKept(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "/abandoned")
	must(client.Keep(ctx, "/deleted", nil))(t)
	created := must(open(ctx, t, ensemble.Servers).Watch(ctx, "/abandoned/created"))(t)
	line.dropsResponses.Store(true)
	short, cancel := context.WithCancel(ctx)
	keeping := inBackground(func() (grove.Node, error) { return client.Keep(short, "/created", nil) })
	<-created.Changes()
	cancel()
	_, err := keeping()
	fails(t, err, grove.ErrOutcomeUnknown)
	line.cut()
	until(t, "the client is disconnected", func() bool { return !client.IsConnected() })
	_, err = client.Start(ctx, grove.OpDelete("/deleted")).Wait(short)
	fails(t, err, grove.ErrTimeout)
	line.dropsResponses.Store(false)
	line.mend()
	equal(t, len(must(client.Ephemerals(ctx, "/"))(t)), 2)
	ensemble.Expire(t, client)
	equal(t, len(must(client.Ephemerals(ctx, "/"))(t)), 0)
}

func TestWatchRejectedAsOverloadedInANewSessionDoesNotFailTheClient(t *testing.T) {
	ctx := begin(t)
	member := &forgetful{watches: make(chan *grovev1.AddWatchRequest, 1000)}
	member.timeout, member.limit = sessionTimeout, testLimit
	line := lineTo(t, member.startAs(t, member).address)
	client := openWith(ctx, t, grove.Config{Servers: line.address, Continue: true})
	watch := must(client.Watch(ctx, "/app"))(t)
	member.isCrowded.Store(true)
	line.divert(member.address)
	until(t, "the watch has ended", func() bool { return client.Watches() == 0 })
	fails(t, watch.Err(), grove.ErrOverloaded)
	must(client.Sync(ctx))(t)
}

func TestSessionExpiredErrorForAnotherSessionDoesNotEndTheClient(t *testing.T) {
	ctx := begin(t)
	client, other := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	list := &grovev1.ListEphemeralsRequest{SessionId: other.SessionID()}
	check(other.Close())
	must(client.Sync(ctx))(t)
	_, err := client.Do(ctx, grove.OpRequest(
		&grovev1.Request{Operation: &grovev1.Request_ListEphemerals{ListEphemerals: list}}))
	fails(t, err, grove.ErrSessionExpired)
	must(client.Sync(ctx))(t)
}

func TestAKeptZnodeWaitsForItsPath(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "/occupied")
	other, expired := open(ctx, t, ensemble.Servers+"/occupied"), client.SessionID()
	must(client.Keep(ctx, "/wanted", nil))(t)
	must(client.Keep(ctx, "/dropped", nil))(t)
	expireAway(t, client, line)
	must(other.Keep(ctx, "/wanted", nil))(t)
	must(other.Keep(ctx, "/dropped", nil))(t)
	line.mend()
	awaitNewSession(t, client, expired)
	until(t, "the client watches both paths", func() bool { return client.Watches() == 2 })

	check(client.Delete(ctx, "/dropped"))
	check(other.Close())
	until(t, "the client has stopped waiting", func() bool { return client.Watches() == 0 })
	until(t, "only the wanted znode has returned", func() bool {
		return fmt.Sprint(must(client.Ephemerals(ctx, "/"))(t)) == "[/wanted]"
	})
}

func TestCloseBetweenTwoSessions(t *testing.T) {
	ctx := begin(t)
	member := &forgetful{}
	member.timeout, member.limit = sessionTimeout, testLimit
	member.startAs(t, member)
	line := lineTo(t, member.address)
	client := openWith(ctx, t, grove.Config{Servers: line.address, Continue: true})
	must(client.Keep(ctx, "/kept", nil))(t)
	member.isFull.Store(true)
	line.cut()
	line.mend()
	until(t, "the session has expired", func() bool { return client.SessionID() == 0 })
	equal(t, client.LeaseRemaining(), 0)
	check(client.Close())
	_, err := client.Get(ctx, "/")
	fails(t, err, grove.ErrClosed)
}

func TestWatchesResyncInAnEnsembleWithAnotherHistory(t *testing.T) {
	for name, member := range map[string]*forgetful{"earlier zxid": {}, "other ID": {lead: 1000, hasIDs: true}} {
		t.Run(name, func(t *testing.T) {
			ctx := begin(t)
			member.watches = make(chan *grovev1.AddWatchRequest, 10)
			member.timeout, member.limit = sessionTimeout, testLimit
			member.startAs(t, member)
			line := lineTo(t, member.address)
			watch := must(openWith(ctx, t, grove.Config{Servers: line.address, Continue: true}).Watch(ctx, "/app"))(t)
			<-member.watches
			line.cut()
			line.mend()
			zxid := restoredZxid + member.lead
			equal(t, <-watch.Changes(), grove.Change{Type: grove.Resync, Path: "/app", Zxid: zxid})
			equal(t, (<-member.watches).GetFromZxid(), zxid)
		})
	}
}

// The new ensemble has the same name, no ID and a later zxid, so the client cannot detect that the history differs.
func TestCachesAndObserversReloadInANewSession(t *testing.T) {
	ctx := begin(t)
	client, line := openContinuing(ctx, t, "")
	must(client.Create(ctx, "/wiped/member", nil, grove.PersistentParents))(t)
	cache, members := must(client.Cache(ctx, "/wiped"))(t), pull(t, client.Group("/wiped").Changes(ctx))
	equal(t, len(members()), 1)
	wiped := &forgetful{watches: make(chan *grovev1.AddWatchRequest, 10), lead: 1 << 60}
	wiped.timeout, wiped.limit, wiped.cluster = sessionTimeout, testLimit, client.Cluster()
	line.divert(wiped.startAs(t, wiped).address)
	awaitContent(t, cache, "")
	equal(t, len(members()), 0)
	check(client.Close())
}

func TestALearnedAddressWithAnEarlierZxidGetsNoNewSession(t *testing.T) {
	ctx := begin(t)
	own, foreign := &forgetful{}, &forgetful{}
	foreign.timeout, foreign.limit = sessionTimeout, testLimit
	foreign.isRestored.Store(true)
	own.timeout, own.limit, own.members = sessionTimeout, testLimit, []string{foreign.startAs(t, foreign).address}
	line := lineTo(t, own.startAs(t, own).address)
	client := openWith(ctx, t, grove.Config{Servers: line.address, Continue: true})
	own.isFull.Store(true)
	line.divert(own.address)
	until(t, "the client has left the learned address again", func() bool { return foreign.openings.Load() >= 2 })
	equal(t, client.SessionID(), 0)
}

func TestObserversNoticeNewZnodesWithTheSameZxidsAfterAWipe(t *testing.T) {
	ctx := begin(t)
	member := &forgetful{watches: make(chan *grovev1.AddWatchRequest, 10)}
	member.timeout, member.limit = sessionTimeout, testLimit
	member.createdMs.Store(1)
	line := lineTo(t, member.startAs(t, member).address)
	client := openWith(ctx, t, grove.Config{Servers: line.address, Continue: true})
	leaders, stopLeaders := iter.Pull2(client.FollowLeader(ctx, "/app"))
	defer stopLeaders()
	members, stopMembers := iter.Pull2(client.Group("/app").Changes(ctx))
	defer stopMembers()
	awaitReports := func() {
		_, err, _ := leaders()
		must(0, err)(t)
		_, err, _ = members()
		must(0, err)(t)
	}
	awaitReports()

	member.createdMs.Store(2)
	line.divert(member.address)

	awaitReports()
}
