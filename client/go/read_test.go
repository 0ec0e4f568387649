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

func TestTypedReads(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers+"/reads")
	text := func(nodes iter.Seq2[grove.Node, error]) string {
		var parts []string
		for node, err := range nodes {
			parts = append(parts, must(node, err)(t).Path+"="+string(node.Data))
		}
		return strings.Join(parts, " ")
	}
	first := must(client.Commit(ctx, grove.OpCreate("/a/deep", []byte("0"), grove.PersistentParents),
		grove.OpCreate("/b", []byte("1")), grove.OpCreate("/c", []byte("2"), grove.Ephemeral)))(t)[0].Stat.Czxid
	must(client.Set(ctx, "/b", []byte("11")))(t)

	equal(t, text(client.List(ctx, "/", grove.ListOptions{PageSize: 1})), "/a= /b= /c=")
	equal(t, text(client.List(ctx, "/", grove.ListOptions{After: "a", Descending: true, WithData: true})), "/c=2 /b=11")
	equal(t, text(client.List(ctx, "/", grove.ListOptions{Filter: grove.EphemeralChildren})), "/c=")
	equal(t, text(client.ScanWith(ctx, "/", grove.ScanOptions{Depth: 1, PageSize: 2})), "/= /a= /b= /c=")
	equal(t, string(must(client.Get(ctx, "/b", grove.AtZxid(first)))(t).Data), "1")
	equal(t, must(client.Size(ctx, "/"))(t), grove.Size{Descendants: 4, Bytes: 4})
	for _, err := range client.ScanWith(ctx, "/", grove.ScanOptions{Depth: -1}) {
		fails(t, err, grove.ErrBadArguments)
	}

	reads := []grove.Op{grove.OpGet("/none"), grove.OpGet("/b"), grove.OpChildren("/a")}
	results := must(client.BatchRead(ctx, reads))(t)
	equal(t, fails(t, results[0].Err, grove.ErrNoNode).Metadata["path"], "/none")
	equal(t, fmt.Sprint(string(results[1].Data), results[2].Children), "11[deep]")
	_, err := client.BatchRead(ctx, []grove.Op{grove.OpDelete("/b")})
	fails(t, err, grove.ErrBadArguments)

	limit := int64(9)
	check(client.SetQuota(ctx, "/a", grove.Quota{HardCount: &limit}))
	quotas := must(client.Quotas(ctx, "/"))(t)
	equal(t, fmt.Sprintln(len(quotas), quotas[0].Path, quotas[0].Count, *quotas[0].HardCount), "1 /a 2 9\n")
}

func TestAWatchBeginsAfterAZxid(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	first := must(client.Create(ctx, "/past", nil))(t).Stat.Czxid
	must(client.Create(ctx, "/past/a/deep", nil, grove.PersistentParents))(t)
	watch := must(client.Watch(ctx, "/past", grove.Recursive(), grove.Depth(1), grove.FromZxid(first)))(t)
	must(client.Create(ctx, "/past/b", nil))(t)
	equal(t, (<-watch.Changes()).Path, "/past/a")
	equal(t, (<-watch.Changes()).Path, "/past/b")
}

func TestRequestsCarryTheTraceOfTheirContext(t *testing.T) {
	type key struct{}
	const parent = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01"
	ctx := begin(t)
	requests := make(chan *grovev1.Request, 10)
	member := (&fakeMember{timeout: sessionTimeout, limit: testLimit, requests: requests}).start(t)
	client := openWith(ctx, t, grove.Config{Servers: member.address, Trace: func(ctx context.Context) (string, string) {
		value, _ := ctx.Value(key{}).(string)
		return value, "a=b"
	}})
	for value, want := range map[string]string{parent: parent + "a=b", "": "", "\xff": ""} {
		must(client.Sync(context.WithValue(ctx, key{}, value)))(t)
		request := <-requests
		equal(t, request.Traceparent+request.Tracestate, want)
	}
	must(client.Lock(context.WithValue(ctx, key{}, parent), "/lock"))(t)
	equal(t, (<-requests).Traceparent, parent)
}
