package grove_test

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"iter"
	"strings"
	"testing"

	grove "grove/client/go"
)

func errorOf[T any](_ T, err error) error {
	return err
}

func firstErrorOf[T any](items iter.Seq2[T, error]) error {
	for _, err := range items {
		return err
	}
	return nil
}

// callsAt makes each kind of call with this context and path, and returns the errors.
func callsAt(ctx context.Context, client *grove.Client, path string) map[string]error {
	group := client.Group(path)
	return map[string]error{
		"Get":          errorOf(client.Get(ctx, path)),
		"Start":        errorOf(client.Start(ctx, grove.OpDelete(path)).Wait(ctx)),
		"Commit":       errorOf(client.Commit(ctx, grove.OpCheck("/"), grove.OpCheck(path))),
		"BatchRead":    errorOf(client.BatchRead(ctx, []grove.Op{grove.OpGet(path)})),
		"List":         firstErrorOf(client.List(ctx, path, grove.ListOptions{})),
		"Ephemerals":   errorOf(client.Ephemerals(ctx, path)),
		"Quotas":       errorOf(client.Quotas(ctx, path)),
		"SetQuota":     client.SetQuota(ctx, path, grove.Quota{}),
		"Keep":         errorOf(client.Keep(ctx, path, nil)),
		"Watch":        errorOf(client.Watch(ctx, path)),
		"Cache":        errorOf(client.Cache(ctx, path)),
		"Counter":      errorOf(client.Counter(path).Add(ctx, 1)),
		"Lock":         errorOf(client.Lock(ctx, path)),
		"Campaign":     errorOf(client.Campaign(ctx, path, nil)),
		"Leader":       errorOf(client.Leader(ctx, path)),
		"FollowLeader": firstErrorOf(client.FollowLeader(ctx, path)),
		"Join":         group.Join(ctx, "a", nil),
		"Leave":        group.Leave(ctx, "a"),
		"Members":      errorOf(group.Members(ctx)),
		"Changes":      firstErrorOf(group.Changes(ctx)),
	}
}

func areRejected(t *testing.T, text string, outcomes map[string]error) {
	t.Helper()
	for name, err := range outcomes {
		if !errors.Is(err, grove.ErrBadArguments) || !strings.Contains(err.Error(), text) {
			t.Errorf("%s: %v, expected a rejection with %q", name, err, text)
		}
	}
}

func TestWrongArgumentsAreRejectedBeforeAnythingIsSent(t *testing.T) {
	ctx := begin(t)
	for _, root := range []string{"", "/arguments"} {
		client := open(ctx, t, ensemble.Servers+root)
		areRejected(t, "path '' does not start with '/'", callsAt(ctx, client, ""))
		areRejected(t, "path 'a/b' does not start with '/'", callsAt(ctx, client, "a/b"))
		areRejected(t, "contradict", map[string]error{
			"modes":      errorOf(client.Create(ctx, "/a", nil, grove.Ephemeral, grove.PersistentSequential)),
			"ACLs":       errorOf(client.Create(ctx, "/a", nil, grove.ACL{{ID: "a"}}, grove.ACL{{ID: "b"}})),
			"versions":   client.Delete(ctx, "/a", grove.IfVersion(1), grove.IfVersion(2)),
			"reads":      errorOf(client.Children(ctx, "/a", grove.Linearizable, grove.Stale)),
			"in a batch": errorOf(client.BatchRead(ctx, []grove.Op{grove.OpGet("/a", grove.Session, grove.Stale)})),
			"depths":     errorOf(client.Watch(ctx, "/a", grove.Recursive(), grove.Depth(1), grove.Depth(2))),
		})
		areRejected(t, "without '/'", map[string]error{
			"Join": client.Group("/g").Join(ctx, "a/b", nil), "Leave": client.Group("/g").Leave(ctx, ""),
		})
		areRejected(t, "option 0 is nil", map[string]error{
			"Create": errorOf(client.Create(ctx, "/a", nil, nil)), "Delete": client.Delete(ctx, "/a", nil),
			"Get": errorOf(client.Get(ctx, "/a", nil)), "Watch": errorOf(client.Watch(ctx, "/a", nil)),
		})
		var none context.Context
		areRejected(t, "the context is nil", callsAt(none, client, "/a"))
		equal(t, client.Requests(), 0)
	}
}

func TestOptionsThatAgreeAndTrailingSlashesOfRecipesAreAccepted(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	node := must(client.Keep(ctx, "/agree/a", nil, grove.Ephemeral, grove.Ephemeral, grove.ContainerParents))(t)
	must(client.Set(ctx, node.Path, nil, grove.IfVersion(0), grove.IfMzxid(node.Stat.Mzxid)))(t)
	must(client.Watch(ctx, node.Path, grove.Only(grove.NodeCreated), grove.Only(grove.NodeDeleted)))(t)
	must(client.Watch(ctx, node.Path, grove.Only()))(t)
	check(client.Group("/agree/").Join(ctx, "b", nil))
	equal(t, len(must(client.Group("/agree/").Members(ctx))(t)), 2)
	must(client.TryLock(ctx, "/agree/lock/"))(t).Release()
}

func TestACacheDoesNotReportZnodesOutsideItsSubtreeAsAbsent(t *testing.T) {
	ctx := begin(t)
	cache := must(open(ctx, t, ensemble.Servers).Cache(ctx, "/inside"))(t)
	for _, path := range []string{"", "a", "/", "/insider", "/inside/a/"} {
		fails(t, errorOf(cache.Get(path)), grove.ErrBadArguments)
	}
	fails(t, errorOf(cache.Get("/inside")), grove.ErrNoNode)
	fails(t, errorOf(cache.Get("/inside/a")), grove.ErrNoNode)
}

func TestWrongSettingsAreRejectedWithoutQuotingSecrets(t *testing.T) {
	ctx, servers := begin(t), ensemble.Servers
	failing := func() (*tls.Config, error) { return nil, errors.New("no vault") }
	for _, one := range []struct {
		config grove.Config
		text   string
	}{
		{grove.Config{Servers: "host"}, "host:port"},
		{grove.Config{Servers: "host:0"}, "host:port"},
		{grove.Config{Servers: servers + ",,"}, "host:port"},
		{grove.Config{Servers: "app:hidden@" + servers}, "host:port"},
		{grove.Config{Servers: "grove-secret-hidden"}, "host:port"},
		{grove.Config{Servers: servers + ",password=hidden"}, "host:port"},
		{grove.Config{Servers: servers + ";password=hidden"}, "host:port"},
		{grove.Config{Servers: servers + "/app?password=hidden"}, "host:port"},
		{grove.Config{Servers: "host:1,app:hidden"}, "position 2"},
		{grove.Config{Servers: servers, SessionTimeout: 10}, "SessionTimeout is 10ns"},
		{grove.Config{Servers: servers, RequestTimeout: -1}, "RequestTimeout is -1ns"},
		{grove.Config{Servers: servers, Password: "hidden"}, "needs a User"},
		{grove.Config{Servers: servers, User: "grove-secret-hidden", Password: "app"}, "only a name"},
		{grove.Config{Servers: servers, User: "digest:app", Password: "hidden"}, "only a name"},
		{grove.Config{Servers: servers, Token: grove.TokenFile("eyJa.hidden.b")}, "token file"},
		{grove.Config{Servers: servers, TLS: grove.TLSFiles("ca.crt", "client.crt", "")}, "a certificate and a key"},
		{grove.Config{Servers: servers, TLS: grove.TLSFiles("-----BEGIN KEY\nhidden", "", "")}, "(a secret)"},
		{grove.Config{Servers: servers, TLS: failing}, "TLS_FAILED: Config.TLS failed: no vault"},
	} {
		client, err := grove.Open(ctx, one.config)
		if err == nil {
			check(client.Close())
		}
		if err == nil || !strings.Contains(err.Error(), one.text) || strings.Contains(err.Error(), "hidden") {
			t.Errorf("%v, expected an error with %q", err, one.text)
		}
	}
}

func TestAFormattedConfigHasNoPassword(t *testing.T) {
	config := grove.Config{Servers: "host:1", User: "app", Password: "hunter2"}
	text := fmt.Sprintf("%v %+v %#v %v", config, config, config, &config)
	if strings.Contains(text, "hunter2") || !strings.Contains(text, "host:1") {
		t.Error(text)
	}
}
