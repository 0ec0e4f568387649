package grove_test

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	grove "grove/client/go"
)

func TestReadsWhatItHasWritten(t *testing.T) {
	ctx := begin(t)
	client, other := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	created := must(client.Create(ctx, "/basic/a", []byte("1"), grove.PersistentParents))(t)
	equal(t, created.Path, "/basic/a")
	equal(t, must(client.Set(ctx, "/basic/a", []byte("2"), grove.IfVersion(0)))(t).Version, 1)
	for _, consistency := range []grove.Consistency{grove.Session, grove.Linearizable, grove.Stale} {
		equal(t, string(must(client.Get(ctx, "/basic/a", consistency))(t).Data), "2")
	}
	equal(t, string(must(other.Get(ctx, "/basic/a", grove.Linearizable))(t).Data), "2")
	for name, data := range map[string][]byte{"none": nil, "empty": {}} {
		must(client.Create(ctx, "/basic/"+name, data))(t)
		equal(t, must(client.Get(ctx, "/basic/"+name))(t).Data == nil, data == nil)
	}
	equal(t, strings.Join(must(client.Children(ctx, "/basic"))(t), " "), "a empty none")
	var scanned []string
	for node, err := range client.Scan(ctx, "/basic") {
		scanned = append(scanned, must(node, err)(t).Path+"="+string(node.Data))
	}
	equal(t, strings.Join(scanned, " "), "/basic= /basic/a=2 /basic/empty= /basic/none=")
	if err := client.Delete(ctx, "/basic/a"); err != nil {
		t.Fatal(err)
	}
	if _, exists, err := client.Exists(ctx, "/basic/a"); exists || err != nil {
		t.Fatal("it exists", err)
	}
	equal(t, must(client.DeleteTree(ctx, "/basic"))(t), 3)
}

func TestCreateModesACLsAndQuotas(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/modes", nil))(t)
	equal(t, must(client.Create(ctx, "/modes/n-", nil, grove.PersistentSequential))(t).Path, "/modes/n-0000000000")
	equal(t, must(client.Create(ctx, "/modes/ttl", nil, grove.TTL(time.Hour)))(t).Stat.TTL, time.Hour)
	_, err := client.Create(ctx, "/modes/ttl", nil, grove.TTL(time.Hour), grove.Ephemeral)
	fails(t, err, grove.ErrBadArguments)
	equal(t, must(client.Create(ctx, "/modes/ttl", nil, grove.KeepExisting))(t).Stat.TTL, time.Hour)

	acl := grove.ACL{{Scheme: "world", ID: "anyone", Permissions: "rcda"}}
	equal(t, must(client.SetACL(ctx, "/modes/ttl", acl))(t).Aversion, 1)
	list, _, err := client.ACL(ctx, "/modes/ttl")
	equal(t, fmt.Sprint(must(list, err)(t)), fmt.Sprint(acl))
	_, err = client.Set(ctx, "/modes/ttl", nil)
	equal(t, fails(t, err, grove.ErrNoAuth).Metadata["permission"] != "", true)
	_, err = client.SetACL(ctx, "/modes/ttl", grove.ACL{{Scheme: "world", ID: "anyone", Permissions: "x"}})
	fails(t, err, grove.ErrBadArguments)

	limit := int64(3)
	if err := client.SetQuota(ctx, "/modes", grove.Quota{HardCount: &limit}); err != nil {
		t.Fatal(err)
	}
	_, err = client.Create(ctx, "/modes/more", nil)
	fails(t, err, grove.ErrQuotaExceeded)
	equal(t, must(client.Quota(ctx, "/modes"))(t).Count, 3)
	_, err = client.Quota(ctx, "/")
	fails(t, err, grove.ErrNoNode)
}

func TestErrorsHaveReasonsAndLaterWritesWork(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/errors", nil))(t)
	_, err := client.Create(ctx, "/errors", nil)
	equal(t, fails(t, err, grove.ErrNodeExists).Metadata["path"], "/errors")
	_, err = client.Get(ctx, "/errors/none")
	fails(t, err, grove.ErrNoNode)
	_, err = client.Set(ctx, "/errors", nil, grove.IfVersion(7))
	equal(t, fails(t, err, grove.ErrBadVersion).MayBeApplied, false)
	_, err = client.Create(ctx, "bad//path", nil)
	fails(t, err, grove.ErrBadArguments)
	for _, size := range []int{2_000_000, 20_000_000} {
		_, err = client.Set(ctx, "/errors", make([]byte, size))
		facts := fails(t, err, grove.ErrTooLarge).Metadata
		equal(t, must(strconv.Atoi(facts["actual"]))(t) > must(strconv.Atoi(facts["limit"]))(t), true)
	}
	_, err = client.Start(ctx, grove.OpCheck("/")).Wait(ctx)
	fails(t, err, grove.ErrBadArguments)
	equal(t, must(client.Set(ctx, "/errors", []byte("x")))(t).Version, 1)
}

func TestCommitAppliesAllOrNothing(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	results := must(client.Commit(ctx, grove.OpCheckNotExists("/commit"), grove.OpCreate("/commit", []byte("1")),
		grove.OpGet("/commit"), grove.OpExists("/commit/a"), grove.OpChildren("/commit")))(t)
	equal(t, results[1].Path, "/commit")
	equal(t, string(results[2].Data), "1")
	equal(t, results[3].Exists, false)
	_, err := client.Commit(ctx, grove.OpCreate("/commit/a", nil), grove.OpCheck("/commit", grove.IfVersion(9)))
	equal(t, fails(t, err, grove.ErrBadVersion).Metadata["failed_operation"], "1")
	equal(t, len(must(client.Children(ctx, "/commit"))(t)), 0)
}

func TestEphemeralsEndWithTheSession(t *testing.T) {
	ctx := begin(t)
	client, other := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	created := must(client.Create(ctx, "/ephemeral", nil, grove.Ephemeral))(t)
	equal(t, created.Stat.EphemeralOwner, client.SessionID())
	if left := client.LeaseRemaining(); left <= 0 || left > sessionTimeout {
		t.Fatal(left)
	}
	if err := client.Close(); err != nil {
		t.Fatal(err)
	}
	<-client.Done()
	equal(t, client.LeaseRemaining(), 0)
	_, exists, err := other.Exists(ctx, "/ephemeral", grove.Linearizable)
	equal(t, must(exists, err)(t), false)
	_, err = client.Get(ctx, "/")
	fails(t, err, grove.ErrClosed)
	_, err = client.Watch(ctx, "/")
	fails(t, err, grove.ErrClosed)
	_, err = client.Lock(ctx, "/lock")
	fails(t, err, grove.ErrClosed)
}

func TestWatchResumesWithoutAGap(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, ensemble.leader(ctx).Address)
	client, other := openBehind(ctx, t, line), open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/watched", nil))(t)
	watch := must(client.Watch(ctx, "/watched", grove.Recursive(), grove.WithData()))(t)
	must(other.Create(ctx, "/watched/a", []byte("1")))(t)
	first := <-watch.Changes()
	equal(t, fmt.Sprint(first.Type, first.Path, string(first.Node.Data)), "created/watched/a1")
	line.cut()
	var last grove.Stat
	for i := range 20 {
		last = must(other.Set(ctx, "/watched/a", []byte(strconv.Itoa(i))))(t)
	}
	line.mend()
	var zxids []int64
	for range 20 {
		zxids = append(zxids, (<-watch.Changes()).Zxid)
	}
	equal(t, slices.IsSorted(zxids) && len(slices.Compact(slices.Clone(zxids))) == 20, true)
	equal(t, zxids[19], last.Mzxid)
}

func TestWatchEndsWithItsContext(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	short, cancel := context.WithCancel(ctx)
	watch := must(client.Watch(short, "/ended"))(t)
	cancel()
	for range watch.Changes() {
		t.Fatal("a change")
	}
	equal(t, watch.Err(), context.Canceled)
}

func TestWatchDeliversUnreadChangesBeforeItsError(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	watch := must(client.Watch(ctx, "/last-changes", grove.Recursive()))(t)
	must(client.Watch(ctx, "/last-changes"))(t) // Close must not wait for an unread watch.
	must(client.Create(ctx, "/last-changes/a/b", nil, grove.PersistentParents))(t)
	ensemble.Expire(t, client)
	<-client.Done()
	var paths []string
	for change := range watch.Changes() {
		paths = append(paths, change.Path)
	}
	equal(t, strings.Join(paths, " "), "/last-changes /last-changes/a /last-changes/a/b")
	fails(t, watch.Err(), grove.ErrSessionExpired)
}

// An application that does not read its changes delays neither heartbeats nor responses, and learns that it has missed
// changes.
func TestUnreadChangesBecomeOneResync(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	must(client.Create(ctx, "/unread", nil))(t)
	watch := must(client.Watch(ctx, "/unread"))(t)
	calls := make([]*grove.Call, 10_500)
	for i := range calls {
		calls[i] = client.Start(ctx, grove.OpSet("/unread", nil))
	}
	for _, call := range calls {
		must(call.Wait(ctx))(t)
	}
	equal(t, (<-watch.Changes()).Type, grove.DataChanged) // Left the queue before it overflowed.
	equal(t, (<-watch.Changes()).Type, grove.Resync)
	must(client.Get(ctx, "/unread"))(t)
}

func TestOpenEndsWithItsContext(t *testing.T) {
	begin(t)
	silent := must(net.Listen("tcp", "127.0.0.1:0"))(t)
	defer func() { check(silent.Close()) }()
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := grove.Open(canceled, grove.Config{Servers: silent.Addr().String()})
	says(t, fails(t, err, context.Canceled), silent.Addr().String())
}
