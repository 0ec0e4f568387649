// Application is a shipping application with a token: application SERVERS ZONE CA TOKEN_FILE.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"runtime"
	"time"

	"golang.org/x/sys/unix"

	grove "grove/client/go"
)

const (
	pause               = 200 * time.Millisecond
	poll                = 10 * time.Millisecond
	roundsPerHeapReport = 30
)

// now returns the machine's monotonic clock in nanoseconds, which package time does not reveal.
func now() int64 {
	var clock unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &clock); err != nil {
		panic(err)
	}
	return clock.Nano()
}

// hold keeps the lock while the file hold-go exists, and returns the last time the lock was certainly held, or 0.
func hold(held *grove.Held) (certain int64) {
	for before := now(); held.Context().Err() == nil; before = now() {
		certain = before
		if _, err := os.Stat("hold-go"); err != nil {
			break
		}
		fmt.Println("holding")
		time.Sleep(poll)
	}
	return certain
}

func addUnderLock(ctx context.Context, client *grove.Client) error {
	held, err := client.Lock(ctx, "/shipping/lock")
	if err != nil {
		return err
	}
	defer held.Release()
	got := now()
	fmt.Println("adding")
	results, err := client.Commit(ctx, held.Check(), grove.OpAdd("/shipping/count", 1))
	if err != nil {
		return err
	}
	fmt.Println("added", got, now(), results[1].Value)
	if certain := hold(held); certain > 0 {
		fmt.Println("held", got, certain, held.FencingToken)
	}
	return nil
}

func work(ctx context.Context, client *grove.Client, cache *grove.Cache) error {
	if err := addUnderLock(ctx, client); err != nil {
		return err
	}
	began := now()
	count, err := client.Get(ctx, "/shipping/count", grove.Linearizable)
	if err != nil {
		return err
	}
	fmt.Println("read", began, now(), string(count.Data))
	nodes, err := cache.Nodes()
	if err != nil {
		return err
	}
	data := map[string]string{}
	for _, node := range nodes {
		data[node.Path] = string(node.Data)
	}
	fmt.Println("cached", data["/shipping/config/version"], data["/shipping/config/copy"], len(nodes))
	return nil
}

func trespass(ctx context.Context, client *grove.Client) error {
	_, err := client.Get(ctx, "/billing/count")
	if err == nil {
		fmt.Println("trespassed")
	} else if !errors.Is(err, grove.ErrNoAuth) {
		return err
	}
	return nil
}

func reportHeap() {
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	fmt.Println("heap", memory.HeapAlloc+memory.StackInuse)
}

func main() {
	ctx := context.Background()
	client, err := grove.Open(ctx, grove.Config{
		Servers:  os.Args[1],
		Zone:     os.Args[2],
		TLS:      grove.TLSFiles(os.Args[3], "", ""),
		Token:    grove.TokenFile(os.Args[4]),
		Continue: true,
	})
	if err != nil {
		log.Fatal(err)
	}
	cache, err := client.Cache(ctx, "/shipping/config")
	if err != nil {
		log.Fatal(err)
	}
	for round := 0; cache.Err() == nil; round++ {
		time.Sleep(pause)
		err := work(ctx, client, cache)
		if err == nil && round%roundsPerHeapReport == 0 {
			err = trespass(ctx, client)
			reportHeap()
		}
		if err != nil {
			fmt.Println("failed", err)
		}
	}
	log.Fatal(cache.Err())
}
