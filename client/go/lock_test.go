package grove_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	grove "grove/client/go"
)

func TestALockHasOneHolderAtATime(t *testing.T) {
	ctx := begin(t)
	clients := []*grove.Client{open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)}
	var holders atomic.Int32
	var last int64
	var running sync.WaitGroup
	for i := range 10 {
		running.Go(func() {
			held, err := clients[i%2].Lock(ctx, "/locks/a")
			if err != nil {
				t.Error(err)
				return
			}
			defer held.Release()
			if holders.Add(1) != 1 || held.FencingToken <= last || held.Context().Err() != nil {
				t.Error("two holders, or an old one")
			}
			last = held.FencingToken
			holders.Add(-1)
		})
	}
	running.Wait()
}

func TestALockNeedsOneRequest(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	held := must(client.Lock(ctx, "/locks/once"))(t)
	equal(t, held.Context().Err(), nil)
	equal(t, client.Requests(), 1)
}

func TestGivingUpLeavesNoContender(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	held := must(one.Lock(ctx, "/locks/b"))(t)
	for limit := range 10 { // The later attempts time out while they wait for the holder.
		short, cancel := context.WithTimeout(ctx, time.Duration(limit*limit)*time.Millisecond)
		_, err := two.Lock(short, "/locks/b")
		cancel()
		equal(t, errors.Is(err, context.DeadlineExceeded), true)
	}
	eventually(t, func() string {
		if names := must(two.Children(ctx, "/locks/b", grove.Linearizable))(t); len(names) != 1 {
			return fmt.Sprint(names)
		}
		return ""
	})
	held.Release()
	must(two.Lock(ctx, "/locks/b"))(t).Release()
}

// After a reconnect, the member no longer notifies a waiting contender, or a holder whose znode is deleted, so the
// client must detect both itself.
func TestLocksSurviveAReconnect(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, ensemble.leader(ctx).Address)
	one, two := open(ctx, t, ensemble.Servers), openBehind(ctx, t, line)
	first := must(one.Lock(ctx, "/locks/d"))(t)
	holding := make(chan *grove.Held)
	go func() {
		held, err := two.Lock(ctx, "/locks/d")
		if err != nil {
			t.Error(err)
		}
		holding <- held
	}()
	eventually(t, func() string {
		if names := must(one.Children(ctx, "/locks/d"))(t); len(names) != 2 {
			return fmt.Sprint(names)
		}
		return ""
	})
	reconnect := func() {
		line.cut()
		until(t, "the client is disconnected", func() bool { return !two.IsConnected() })
		line.mend()
	}
	reconnect()
	first.Release()
	second := <-holding
	equal(t, second.Context().Err(), nil)
	reconnect()
	check(one.Delete(ctx, second.Path))
	<-second.Context().Done()
	equal(t, context.Cause(second.Context()), error(grove.ErrLockLost))
}

func TestLockContextIsCanceledOnReleaseOrLoss(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	waiting, cancel := context.WithTimeout(ctx, testLimit/2)
	held := must(one.Lock(waiting, "/locks/c"))(t)
	cancel()
	equal(t, held.Context().Err(), nil)
	if err := two.Delete(ctx, held.Path); err != nil {
		t.Fatal(err)
	}
	<-held.Context().Done()
	equal(t, context.Cause(held.Context()), error(grove.ErrLockLost))
	held.Release()

	held = must(one.Lock(ctx, "/locks/c"))(t)
	held.Release()
	equal(t, context.Cause(held.Context()), error(grove.ErrReleased))
	held = must(one.Lock(ctx, "/locks/c"))(t)
	if err := one.Close(); err != nil {
		t.Fatal(err)
	}
	equal(t, context.Cause(held.Context()), error(grove.ErrLockLost))
}

// A process that was suspended beyond its session timeout learns of the lost lock before its next action.
func TestASuspendedHolderDetectsTheLostLockOnResume(t *testing.T) {
	ctx := begin(t)
	holder := exec.Command(os.Args[0])
	holder.Env = append(os.Environ(), "GROVE_TEST_CHILD=hold "+ensemble.Servers)
	holder.Stderr = os.Stderr
	input, output := must(holder.StdinPipe())(t), must(holder.StdoutPipe())(t)
	check(holder.Start())
	defer func() {
		check(input.Close())
		check(holder.Wait())
	}()
	lines := bufio.NewScanner(output)
	equal(t, lines.Scan() && lines.Text() == "holds it: <nil>", true)
	check(holder.Process.Signal(syscall.SIGSTOP))
	client := open(ctx, t, ensemble.Servers)
	held := must(client.Lock(ctx, "/locks/suspended"))(t)
	defer held.Release()
	must(input.Write([]byte("continue\n")))(t)
	check(holder.Process.Signal(syscall.SIGCONT))
	equal(t, lines.Scan(), true)
	equal(t, lines.Text(), "acts: context canceled")
}

func holdLock(servers string) {
	client, err := grove.Open(context.Background(), grove.Config{Servers: servers, SessionTimeout: 2 * time.Second})
	check(err)
	held, err := client.Lock(context.Background(), "/locks/suspended")
	check(err)
	work := held.Context()
	fmt.Println("holds it:", work.Err())
	input := bufio.NewScanner(os.Stdin)
	input.Scan()
	fmt.Println("acts:", work.Err())
	_ = client.Close()
}

// Heartbeats are sent even if the client makes no requests and keeps receiving events.
func TestAClientThatOnlyWatchesKeepsItsSession(t *testing.T) {
	ctx := begin(t)
	other := open(ctx, t, ensemble.Servers)
	config := grove.Config{Servers: ensemble.Servers, SessionTimeout: 5 * time.Second}
	client := must(grove.Open(ctx, config))(t)
	defer func() { check(client.Close()) }()
	watch := must(client.Watch(ctx, "/busy"))(t)
	before := client.LeaseRemaining()
	for now := before; now <= before; now = client.LeaseRemaining() {
		before = now
		must(other.Create(ctx, "/busy", nil, grove.SetExisting))(t)
		if _, isOpen := <-watch.Changes(); !isOpen {
			t.Fatal(watch.Err())
		}
	}
}

func TestTheNextCandidateLeads(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	_, err := two.Leader(ctx, "/election")
	fails(t, err, grove.ErrNoNode)
	first := must(one.Campaign(ctx, "/election", []byte("one")))(t)
	must(two.Sync(ctx))(t)
	equal(t, string(must(two.Leader(ctx, "/election"))(t)), "one")
	first.Release()
	second := must(two.Campaign(ctx, "/election", []byte("two")))(t)
	must(one.Sync(ctx))(t)
	equal(t, string(must(one.Leader(ctx, "/election"))(t)), "two")
	equal(t, second.FencingToken > first.FencingToken, true)
}

func TestGroupChangesReportTheCurrentMembers(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	var seen []string
	for members, err := range one.Group("/group").Changes(ctx) {
		seen = append(seen, strings.Join(must(members, err)(t), ","))
		switch len(seen) {
		case 1:
			check(two.Group("/group").Join(ctx, "b", nil))
		case 2:
			fails(t, two.Group("/group").Join(ctx, "b", nil), grove.ErrNodeExists)
			check(two.Close())
		}
		if len(seen) == 3 {
			break
		}
	}
	equal(t, strings.Join(seen, " "), " b ")
	check(one.Group("/group").Leave(ctx, "b"))
}
