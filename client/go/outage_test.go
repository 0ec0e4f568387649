package grove_test

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	grove "grove/client/go"
)

// logLines receives the lines of a log.
type logLines chan string

func (l logLines) Write(line []byte) (int, error) {
	l <- string(line)
	return len(line), nil
}

func TestCallsThatEndDuringAnOutageNameTheAddressAndTheCause(t *testing.T) {
	ctx := begin(t)
	holder, line := open(ctx, t, ensemble.Servers), lineTo(t, ensemble.leader(ctx).Address)
	client := openBehind(ctx, t, line)
	must(holder.Lock(ctx, "/outage-lock"))(t)
	check(holder.Group("/outage-group").Join(ctx, "a", nil))
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	joined := inBackground(func() (any, error) { return nil, client.Group("/outage-group").Join(waiting, "a", nil) })
	locked := inBackground(func() (any, error) { return client.Lock(waiting, "/outage-lock") })
	until(t, "both calls wait", func() bool {
		return client.Watches() == 1 && len(must(client.Children(ctx, "/outage-lock"))(t)) == 2
	})
	line.cut()
	defer line.mend()
	until(t, "an attempt has failed", func() bool { return line.connections.Load() > 2 })
	cancel()
	for _, err := range []error{
		errorOf(joined()), errorOf(locked()),
		errorOf(client.Watch(waiting, "/a")), errorOf(client.Cache(waiting, "/a")),
		client.Group("/outage-group").Leave(waiting, "b"),
	} {
		says(t, fails(t, err, context.Canceled), "member "+line.address+": the ")
	}
}

func TestJoinDoesNotReportANameAsTakenWithoutACurrentAnswer(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: 200 * time.Millisecond, ignoresExists: true}).start(t)
	client := openAtFake(ctx, t, member.address)
	client.SetRequestTimeout(time.Millisecond)
	says(t, fails(t, client.Group("/g").Join(ctx, "a", nil), grove.ErrTimeout), member.address)
}

func TestCallsThatEndBeforeTheyAreSentNameTheAddress(t *testing.T) {
	ctx := begin(t)
	member := (&fakeMember{timeout: testLimit}).start(t)
	client := openAtFake(ctx, t, member.address)
	ended, cancel := context.WithCancel(ctx)
	cancel()
	for _, err := range []error{errorOf(client.Get(ended, "/a")), errorOf(client.Lock(ended, "/a"))} {
		says(t, fails(t, err, context.Canceled), member.address)
	}
}

func TestAnOutageIsReportedOncePerIntervalAndSoIsItsEnd(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, ensemble.leader(ctx).Address)
	client := openBehind(ctx, t, line)
	reporting, stop := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	report := func(delay, interval time.Duration) logLines {
		lines := make(logLines, 100)
		logger := slog.New(slog.NewTextHandler(lines, nil))
		running.Go(func() { client.ReportOutages(reporting, logger, delay, interval) })
		return lines
	}
	expect := func(lines logLines, message string) {
		t.Helper()
		select {
		case got := <-lines:
			equal(t, strings.Contains(got, `WARN msg="grove: `+message) && strings.Contains(got, line.address), true)
		case <-ctx.Done():
			t.Fatal("the log lacks:", message)
		}
	}
	patient, limited, frequent := report(time.Hour, 0), report(0, time.Hour), report(0, time.Second/10)
	line.cut()
	expect(limited, "cannot connect")
	expect(frequent, "cannot connect")
	expect(frequent, "cannot connect")
	line.mend()
	expect(limited, "recovered")

	before := line.connections.Load()
	line.cut()
	until(t, "an attempt has failed", func() bool { return line.connections.Load() > before })
	line.mend()
	until(t, "the client is connected", client.IsConnected)
	stop()
	running.Wait()
	equal(t, len(patient)+len(limited), 0)
}
