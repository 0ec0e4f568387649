package grove_test

import (
	"context"
	"fmt"
	"path"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	grove "grove/client/go"
	"grove/client/go/grovev1"
)

func contender(ctx context.Context, t *testing.T, client *grove.Client, prefix, data string) string {
	t.Helper()
	return must(client.Create(ctx, prefix, []byte(data), grove.EphemeralSequential, grove.PersistentParents))(t).Path
}

func TestALockWaitsForContendersOfOtherLibraries(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	for i, prefix := range []string{
		"_c_1f-lock-", "_c_1f-latch-", "9e__lock__", "9e__rlock__", "x__READ__", "x__WRIT__", "lock-0-lock-", "lock-7-lock-",
	} {
		root := fmt.Sprint("/foreign/", i)
		first := contender(ctx, t, one, root+"/"+prefix, "other")
		contender(ctx, t, one, root+"/note-", "")
		must(one.Create(ctx, root+"/lock-", nil, grove.PersistentSequential))(t)
		equal(t, string(must(one.Leader(ctx, root))(t)), "other")

		holding := make(chan *grove.Held, 1)
		go func() {
			held, err := two.Lock(ctx, root)
			if err != nil {
				t.Error(err)
			}
			holding <- held
		}()
		until(t, "the lock watches the other contender and itself", func() bool { return two.Watches() == 2 })
		equal(t, len(holding), 0)
		contender(ctx, t, one, root+"/"+prefix, "later")
		check(one.Delete(ctx, first))
		(<-holding).Release()
		until(t, "the watches are removed", func() bool { return two.Watches() == 0 })
	}
}

func TestALockWaitsForAnUnreadableContender(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	first := contender(ctx, t, one, "/unreadable/x__lock__", "")
	must(one.SetACL(ctx, first, grove.ACL{{Scheme: "world", ID: "anyone", Permissions: "a"}}))(t)
	waiter := inBackground(func() (*grove.Held, error) { return two.Lock(ctx, "/unreadable") })
	until(t, "the waiter has read the queue twice", func() bool { return two.Requests() > 15 })
	check(one.Delete(ctx, first))
	must(waiter())(t)
}

func TestRecipeRejectsPathUsedByAnotherKindOfRecipe(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	for i, trial := range []struct{ earlier, own, other string }{
		{"candidate-", "a lock", "an election"},
		{"lock-", "an election", "a lock"},
		{"lock-:slots=2", "an election", "a semaphore"},
		{"lock-:slots=2 lock- lock-", "a lock", "a semaphore"},
		{"lock- lock- lock-:slots=2", "a lock", "a semaphore"},
	} {
		root, earlier := fmt.Sprint("/kinds/", i), strings.Fields(trial.earlier)
		for _, one := range earlier {
			prefix, data, _ := strings.Cut(one, ":")
			contender(ctx, t, client, root+"/"+prefix, data)
		}
		for _, naming := range []grove.Naming{grove.GroveNaming, grove.KazooNaming} {
			var err error
			if trial.own == "a lock" {
				_, err = client.LockAs(ctx, root, naming)
			} else {
				_, err = client.CampaignAs(ctx, root, nil, naming)
			}
			want := fmt.Sprintf("%s is in use as %s, and cannot also be %s", root, trial.other, trial.own)
			equal(t, fails(t, err, grove.ErrBadArguments).Message, want)
			equal(t, len(must(client.Children(ctx, root))(t)), len(earlier))
		}
	}
}

func TestNamings(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	var prefixes []string
	note := func(held *grove.Held, err error) {
		prefixes = append(prefixes, strings.TrimRight(path.Base(must(held, err)(t).Path), "0123456789"))
		held.Release()
	}
	for _, naming := range []grove.Naming{grove.GroveNaming, grove.CuratorNaming, grove.KazooNaming} {
		note(client.LockAs(ctx, "/namings", naming))
		note(client.CampaignAs(ctx, "/namings", nil, naming))
	}
	equal(t, strings.Join(prefixes, " "), "lock- candidate- lock- latch- grove__lock__ grove__lock__")
	held := must(client.LockAs(ctx, "/namings", grove.CuratorNaming))(t)
	equal(t, string(must(client.Get(ctx, held.Path))(t).Data), "exclusive")
	_, err := client.LockAs(ctx, "/namings", 3)
	fails(t, err, grove.ErrBadArguments)
}

func TestOnlyAPathThatIsSharedWithKazooIsPersistent(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	must(client.LockAs(ctx, "/with-kazoo", grove.KazooNaming))(t)
	must(client.LockAs(ctx, "/with-curator", grove.CuratorNaming))(t)
	member := must(grpc.NewClient(ensemble.Members[0].Address, grpc.WithTransportCredentials(insecure.NewCredentials())))(t)
	defer func() { _ = member.Close() }()
	kind := func(path string) grovev1.NodeKind {
		return must(grovev1.NewTreeServiceClient(member).Get(ctx, &grovev1.GetRequest{Path: path}))(t).GetStat().GetKind()
	}
	equal(t, kind("/with-kazoo"), grovev1.NodeKind_NODE_KIND_PERSISTENT)
	equal(t, kind("/with-curator"), grovev1.NodeKind_NODE_KIND_CONTAINER)
}

func TestLockCheckFencesFormerHolderWhenZnodeNameIsReused(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	former := must(one.Lock(ctx, "/fence"))(t)
	must(one.Commit(ctx, former.Check()))(t)
	must(two.DeleteTree(ctx, "/fence"))(t)
	next := must(two.Lock(ctx, "/fence"))(t)
	equal(t, next.Path, former.Path)
	former.Release()
	_, err := one.Commit(ctx, former.Check())
	fails(t, err, grove.ErrBadVersion)
	must(two.Commit(ctx, next.Check()))(t)
}

// The member returns the original result of a resent create, although the path belongs to another znode by then.
func TestResentCreateDoesNotAcquireLockOfAnotherZnodeWithTheSameName(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, ensemble.leader(ctx).Address)
	one, two := openBehind(ctx, t, line), open(ctx, t, ensemble.Servers)
	created := must(two.Watch(ctx, "/namesake"))(t)
	line.dropsResponses.Store(true)
	failed := make(chan error)
	go func() {
		_, err := one.Lock(ctx, "/namesake")
		failed <- err
	}()
	<-created.Changes()
	line.cut()
	must(two.DeleteTree(ctx, "/namesake"))(t)
	must(two.Lock(ctx, "/namesake"))(t)
	line.dropsResponses.Store(false)
	line.mend()
	fails(t, <-failed, grove.ErrNoNode)
}
