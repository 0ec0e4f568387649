package grove_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	grove "grove/client/go"
	"grove/client/go/grovetest"
)

const (
	testLimit = time.Minute
	// Long enough for a busy machine, which delays members and clients.
	sessionTimeout = 30 * time.Second
)

// members wraps a real ensemble.
type members struct {
	*grovetest.Ensemble
}

var launcher = cmp.Or(os.Getenv("GROVE"), "../../deploy/grove")

// ensemble has three members and is shared by all tests. A test that kills a member starts its own.
var ensemble members

func TestMain(m *testing.M) {
	task, argument, _ := strings.Cut(os.Getenv("GROVE_TEST_CHILD"), " ")
	switch task {
	case "hold":
		holdLock(argument)
	case "kill":
		check(json.Unmarshal([]byte(argument), &ensemble))
		process := ensemble.leader(context.Background()).PID
		check(syscall.Kill(process, syscall.SIGKILL))
		for isAlive(process) {
			time.Sleep(5 * time.Millisecond)
		}
	default:
		started, err := grovetest.Launch(context.Background(), optionsOf(3))
		check(err)
		ensemble = members{started}
		check(os.Setenv("GROVE_SERVERS", ensemble.Servers)) // The Example functions read this variable.
		code := m.Run()
		check(ensemble.Close())
		os.Exit(code)
	}
}

func optionsOf(size int, arguments ...string) grovetest.Options {
	if size > 1 { // Longer election timeouts, because a busy machine delays members.
		arguments = append(arguments, "--set", "election.timeout.min=2s", "--set", "election.timeout.max=5s")
	}
	return grovetest.Options{Members: size, Launcher: launcher, Arguments: arguments}
}

// start starts members for one test.
func start(t *testing.T, size int, arguments ...string) members {
	t.Helper()
	return members{grovetest.Start(t, optionsOf(size, arguments...))}
}

func (m members) leader(ctx context.Context) grovetest.Member {
	leader, err := m.Leader(ctx)
	check(err)
	return leader
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// begin returns the context of a test, which fails when it takes too long or leaves a goroutine behind.
func begin(t *testing.T) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testLimit)
	t.Cleanup(func() {
		cancel()
		eventually(t, func() string { return goroutinesOf("grove/client/go.", "google.golang.org/grpc") })
	})
	return ctx
}

// eventually waits until a condition returns no problem.
func eventually(t *testing.T, problem func() string) {
	t.Helper()
	deadline := time.Now().Add(20 * time.Second)
	for text := problem(); text != ""; text = problem() {
		if time.Now().After(deadline) {
			t.Fatal(text)
		}
		time.Sleep(5 * time.Millisecond)
	}
}

func goroutinesOf(packages ...string) string {
	stacks := make([]byte, 1<<20)
	stacks = stacks[:runtime.Stack(stacks, true)]
	var found []string
	for _, stack := range strings.Split(string(stacks), "\n\n")[1:] {
		for _, name := range packages {
			if strings.Contains(stack, name) {
				found = append(found, stack)
				break
			}
		}
	}
	return strings.Join(found, "\n\n")
}

// open connects a client for the duration of a test.
func open(ctx context.Context, t *testing.T, servers string) *grove.Client {
	t.Helper()
	return openWith(ctx, t, grove.Config{Servers: servers, SessionTimeout: sessionTimeout})
}

// openBehind connects a client that cannot bypass the proxy.
func openBehind(ctx context.Context, t *testing.T, line *line) *grove.Client {
	t.Helper()
	return openWith(ctx, t, grove.Config{Servers: line.address, SessionTimeout: sessionTimeout, IgnoreMemberList: true})
}

func openWith(ctx context.Context, t *testing.T, config grove.Config) *grove.Client {
	t.Helper()
	client := must(grove.Open(ctx, config))(t)
	t.Cleanup(func() {
		if err := client.Close(); err != nil {
			t.Error(err)
		}
	})
	return client
}

// must returns a value, or fails the test.
func must[T any](value T, err error) func(t *testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

func fails(t *testing.T, err, with error) *grove.Error {
	t.Helper()
	var known *grove.Error
	if !errors.Is(err, with) || !errors.As(err, &known) {
		t.Fatalf("%v, expected %v", err, with)
	}
	return known
}

func equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func isAlive(process int) bool {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", process))
	return err == nil && !strings.Contains(string(stat), ") Z ")
}

// line is a TCP proxy to one member. Tests can cut its connections.
type line struct {
	address string
	target  string
	mu      sync.Mutex
	isCut   bool
	ends    map[net.Conn]bool

	dropsRequests, dropsResponses atomic.Bool
	connections                   atomic.Int32
}

// nearEnd is the proxy's connection to the client.
type nearEnd struct {
	net.Conn
	line *line
}

func (e nearEnd) Read(requests []byte) (int, error) {
	length, err := e.Conn.Read(requests)
	if e.line.dropsRequests.Load() {
		return 0, err
	}
	return length, err
}

func (e nearEnd) Write(responses []byte) (int, error) {
	if e.line.dropsResponses.Load() {
		return len(responses), nil
	}
	return e.Conn.Write(responses)
}

func lineTo(t *testing.T, target string) *line {
	t.Helper()
	listener := must(net.Listen("tcp", "127.0.0.1:0"))(t)
	l := &line{address: listener.Addr().String(), target: target, ends: map[net.Conn]bool{}}
	var running sync.WaitGroup
	running.Go(func() {
		for {
			near, err := listener.Accept()
			if err != nil {
				return
			}
			l.connections.Add(1)
			running.Go(func() { l.serve(nearEnd{near, l}) })
		}
	})
	t.Cleanup(func() {
		check(listener.Close())
		l.cut()
		running.Wait()
	})
	return l
}

func (l *line) serve(near net.Conn) {
	l.mu.Lock()
	target := l.target
	l.mu.Unlock()
	far, err := net.Dial("tcp", target)
	if err != nil {
		_ = near.Close()
		return
	}
	l.mu.Lock()
	if l.isCut {
		_, _ = near.Close(), far.Close()
	}
	l.ends[near], l.ends[far] = true, true
	l.mu.Unlock()
	var both sync.WaitGroup
	for _, ends := range [][2]net.Conn{{near, far}, {far, near}} {
		both.Go(func() {
			_, _ = io.Copy(ends[0], ends[1])
			_, _ = near.Close(), far.Close()
		})
	}
	both.Wait()
	l.mu.Lock()
	delete(l.ends, near)
	delete(l.ends, far)
	l.mu.Unlock()
}

func (l *line) cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isCut = true
	for end := range l.ends {
		_ = end.Close()
	}
}

// divert closes the proxy's connections, and forwards new connections to another member.
func (l *line) divert(target string) {
	l.mu.Lock()
	l.target = target
	l.mu.Unlock()
	l.cut()
	l.mend()
}

func (l *line) mend() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isCut = false
}
