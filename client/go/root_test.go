package grove_test

import (
	"fmt"
	"strings"
	"testing"

	grove "grove/client/go"
	"grove/client/go/grovev1"
)

// The shared tests in client/scenarios also run with a client root (chroot). This file covers only what they do not.

func says(t *testing.T, err *grove.Error, text string) {
	t.Helper()
	if !strings.Contains(err.Message, text) {
		t.Fatalf("%q does not say %q", err.Message, text)
	}
}

func TestABadRootIsRejected(t *testing.T) {
	ctx := begin(t)
	rejected := func(servers, root, cause string) {
		_, err := grove.Open(ctx, grove.Config{Servers: servers, Root: root})
		says(t, fails(t, err, grove.ErrBadArguments), cause)
	}
	rejected(ensemble.Servers+"/x,"+ensemble.Servers+"/y", "", "two different roots")
	rejected(ensemble.Servers+"/x", "/y", "two different roots")
	rejected("/x", "", "is not host:port")
	for _, root := range []string{"x", "//", "/x//y", "/x/..", "/./x", "/x\x00", "/🌳", "/\xff"} {
		rejected(ensemble.Servers, root, "not a valid path")
	}
}

func TestTheWaysToNameARoot(t *testing.T) {
	ctx, all := begin(t), ensemble.Servers
	must(open(ctx, t, all+"/").Create(ctx, "/typed", []byte("data")))(t)
	for servers, root := range map[string]string{
		all + "/typed": "", all + "/typed/, " + all + "/typed": "/typed", all: "/typed/",
	} {
		client := openWith(ctx, t, grove.Config{Servers: servers, Root: root})
		equal(t, string(must(client.Get(ctx, "/"))(t).Data), "data")
	}
}

func TestNoPathLeavesTheRoot(t *testing.T) {
	ctx := begin(t)
	whole, client := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers+"/wall/in")
	_, err := client.Create(ctx, "/", nil)
	says(t, fails(t, err, grove.ErrNoNode), "no znode (above the root) /wall")
	create := grove.OpCreate("/own", []byte("/wall/in/own"), grove.PersistentParents)
	for _, each := range []*grove.Client{client, whole} {
		equal(t, must(each.Do(ctx, create))(t).Path, "/own")
		equal(t, string(must(each.Get(ctx, "/own"))(t).Data), "/wall/in/own")
	}
	own := must(client.Create(ctx, "/", nil, grove.EphemeralSequential))(t)
	must(whole.Sync(ctx))(t)
	must(whole.Get(ctx, "/wall/in"+own.Path))(t)
	list := &grovev1.Request_ListEphemerals{ListEphemerals: &grovev1.ListEphemeralsRequest{}}
	listed := must(client.Do(ctx, grove.OpRequest(&grovev1.Request{Operation: list})))(t)
	equal(t, strings.Join(listed.Response.GetListEphemerals().GetPaths(), " "), own.Path)
	for _, path := range []string{"", "2", "//", "/..", "/../in"} {
		_, err = client.Create(ctx, path, nil)
		fails(t, err, grove.ErrBadArguments)
		for _, err := range client.Scan(ctx, path) {
			fails(t, err, grove.ErrBadArguments)
		}
	}
	_, err = client.Get(ctx, "/a//b")
	says(t, fails(t, err, grove.ErrBadArguments), "path '/a//b' has an empty name")
	_, err = client.Get(ctx, "/a/")
	says(t, fails(t, err, grove.ErrBadArguments), "path '/a/' ends with '/'")
	_, err = client.Commit(ctx, grove.OpCheck("/"), grove.OpDeleteTree("/"))
	equal(t, fmt.Sprint(fails(t, err, grove.ErrBadArguments).Metadata), "map[failed_operation:1 path:/]")
	equal(t, fmt.Sprint(must(whole.Children(ctx, "/wall"))(t)), "[in]")
}

func TestQuotasAndTheirErrorsBelowARoot(t *testing.T) {
	ctx, one := begin(t), int64(1)
	whole, client := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers+"/limited/a b")
	must(client.Create(ctx, "/q", nil, grove.PersistentParents))(t)
	check(client.SetQuota(ctx, "/q", grove.Quota{HardCount: &one}))
	check(whole.SetQuota(ctx, "/limited", grove.Quota{HardBytes: &one}))
	check(whole.SetQuota(ctx, "/limited/a b2", grove.Quota{HardBytes: &one}))
	must(client.Sync(ctx))(t)
	list := &grovev1.Request_ListQuotas{ListQuotas: &grovev1.ListQuotasRequest{}}
	quotas := must(client.Do(ctx, grove.OpRequest(&grovev1.Request{Operation: list})))(t).Response.GetListQuotas().Quotas
	equal(t, len(quotas), 1)
	equal(t, quotas[0].Path, "/q")
	for path, quota := range map[string]string{"/q/x": "/q", "/x": "(above the root) /limited"} {
		_, err := client.Create(ctx, path, []byte("12"))
		rejection := fails(t, err, grove.ErrQuotaExceeded)
		equal(t, rejection.Metadata["path"], path)
		equal(t, rejection.Metadata["quota_path"], quota)
		says(t, rejection, "the quota of "+quota+" allows")
	}
}

func TestWatchesAndRecipesBelowARootAcrossAReconnect(t *testing.T) {
	ctx := begin(t)
	whole, line := open(ctx, t, ensemble.Servers), lineTo(t, ensemble.leader(ctx).Address)
	must(whole.Create(ctx, "/rooted", nil))(t)
	client := openWith(ctx, t, grove.Config{
		Servers: line.address, Root: "/rooted", SessionTimeout: sessionTimeout, IgnoreMemberList: true,
	})
	must(client.Sync(ctx))(t)
	watch := must(client.Watch(ctx, "/", grove.Recursive()))(t)
	line.cut()
	must(whole.Create(ctx, "/rooted2", nil))(t)
	must(whole.Create(ctx, "/rooted/missed", nil))(t)
	line.mend()
	equal(t, (<-watch.Changes()).Path, "/missed")
	equal(t, fmt.Sprint(must(client.Group("/").Members(ctx))(t)), "[missed]")
	held := must(client.Lock(ctx, "/"))(t)
	must(client.Commit(ctx, held.Check()))(t)
	must(whole.Commit(ctx, grove.OpCheck("/rooted"+held.Path, grove.IfMzxid(held.FencingToken))))(t)
}
