package grove_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	grove "grove/client/go"
)

// inBackground starts a call, and returns a function that waits for its result.
func inBackground[T any](call func() (T, error)) func() (T, error) {
	var value T
	var err error
	var running sync.WaitGroup
	running.Go(func() { value, err = call() })
	return func() (T, error) {
		running.Wait()
		return value, err
	}
}

// awaitQueue reads linearizably, because another client may just have created the queue through another member.
func awaitQueue(ctx context.Context, t *testing.T, client *grove.Client, path string, length int) {
	t.Helper()
	until(t, fmt.Sprint("the queue has ", length), func() bool {
		return len(must(client.Children(ctx, path, grove.Linearizable))(t)) == length
	})
}

func TestReadersAndWritersExcludeEachOther(t *testing.T) {
	const writer = 1000
	ctx := begin(t)
	clients := []*grove.Client{open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)}
	var inside atomic.Int32
	var running sync.WaitGroup
	for i := range 30 {
		running.Go(func() {
			lock, weight, most := clients[i%2].RLock, int32(1), int32(writer-1)
			if i%5 == 0 {
				lock, weight, most = clients[i%2].Lock, writer, writer
			}
			held, err := lock(ctx, "/shared/rw")
			if err != nil {
				t.Error(err)
				return
			}
			defer held.Release()
			defer inside.Add(-weight)
			if sum := inside.Add(weight); sum > most {
				t.Error("a writer is not alone:", sum)
			}
			if _, err := clients[i%2].Commit(ctx, held.Check()); err != nil {
				t.Error(err)
			}
		})
	}
	running.Wait()
}

func TestAReaderFindsAWriterAmongManyReaders(t *testing.T) {
	ctx := begin(t)
	client := open(ctx, t, ensemble.Servers)
	readers := make([]grove.Op, 150) // More readers than fit in one page of a child listing.
	for i := range readers {
		readers[i] = grove.OpCreate("/shared/long/lock-", []byte("shared by name"), grove.EphemeralSequential)
	}
	contender(ctx, t, client, "/shared/long/x__rlock__", "")
	must(client.Commit(ctx, readers...))(t)
	writer := contender(ctx, t, client, "/shared/long/lock-", "sharedness")
	must(client.Commit(ctx, readers...))(t)
	_, err := client.TryRLock(ctx, "/shared/long")
	fails(t, err, grove.ErrNotFree)
	check(client.Delete(ctx, writer))
	must(client.TryRLock(ctx, "/shared/long"))(t)
}

func TestPermitsPassWithoutReads(t *testing.T) {
	ctx := begin(t)
	one, two := open(ctx, t, ensemble.Servers), open(ctx, t, ensemble.Servers)
	must(one.Acquire(ctx, "/shared/told", 2))(t)
	second := must(one.TryAcquire(ctx, "/shared/told", 2))(t)
	equal(t, one.Requests(), 2)
	third := inBackground(func() (*grove.Held, error) { return two.Acquire(ctx, "/shared/told", 2) })
	awaitQueue(ctx, t, one, "/shared/told", 3)
	second.Release()
	must(third())(t)
	equal(t, two.Requests(), 1)
	for _, permits := range []int{-1, 0, 1, 3, 1001} {
		_, err := one.Acquire(ctx, "/shared/told", permits)
		fails(t, err, grove.ErrBadArguments)
	}
}

// After a reconnect the waiter reads the queue. The released permit does not belong to the waiter's immediate
// predecessor.
func TestAPermitPassesAfterAReconnect(t *testing.T) {
	ctx := begin(t)
	line := lineTo(t, ensemble.leader(ctx).Address)
	one, two := open(ctx, t, ensemble.Servers), openBehind(ctx, t, line)
	var holders []*grove.Held
	for range 3 {
		holders = append(holders, must(one.Acquire(ctx, "/shared/read", 3))(t))
	}
	var hasPermit atomic.Bool
	fourth := inBackground(func() (*grove.Held, error) {
		defer hasPermit.Store(true)
		return two.Acquire(ctx, "/shared/read", 3)
	})
	awaitQueue(ctx, t, two, "/shared/read", 4)
	before := two.Requests()
	line.cut()
	line.mend()
	until(t, "the waiter has read the queue", func() bool { return two.Watches() == 1 && two.Requests() >= before+8 })
	must(two.Sync(ctx))(t)
	equal(t, hasPermit.Load(), false)
	holders[1].Release()
	must(fourth())(t).Release()
	until(t, "the watch is removed", func() bool { return two.Watches() == 0 })
}
