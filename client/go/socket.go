package grove

import (
	"context"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/connectivity"
)

const (
	controlBytesMax  = 128
	greetingBytesMax = 128
)

// timedSocket records when bytes last arrived, so that a slow transfer is not mistaken for a silent member.
type timedSocket struct {
	net.Conn
	opened      time.Time
	lastRead    atomic.Int64           // When bytes last arrived, in nanoseconds since the socket was opened.
	lastContent atomic.Int64           // Like lastRead, but only for reads too large to be just HTTP/2 control frames.
	greeting    atomic.Pointer[[]byte] // The first bytes that have arrived; nil before that.
}

func (t *timedSocket) Read(buffer []byte) (int, error) {
	count, err := t.Conn.Read(buffer)
	t.lastRead.Store(int64(time.Since(t.opened)))
	if first := t.firstBytes(); len(first) < greetingBytesMax {
		longer := slices.Concat(first, buffer[:min(count, greetingBytesMax)])
		t.greeting.Store(&longer)
	}
	if count > controlBytesMax {
		t.lastContent.Store(t.lastRead.Load())
	}
	return count, err
}

func (t *timedSocket) firstBytes() []byte {
	if first := t.greeting.Load(); first != nil {
		return *first
	}
	return nil
}

// lastProgress returns when bytes last arrived. HTTP/2 control frames can be excluded, because a proxy sends them even
// if its member is dead.
func (t *timedSocket) lastProgress(withControlFrames bool) time.Time {
	if withControlFrames {
		return t.opened.Add(time.Duration(t.lastRead.Load()))
	}
	return t.opened.Add(time.Duration(t.lastContent.Load()))
}

// awaitGoAway waits for GOAWAY and then opens the next socket, while the current stream still serves the session. It
// returns false if the stream ends first.
func (s *session) awaitGoAway(ctx context.Context, connection *grpc.ClientConn, member *address) bool {
	attached := time.Now()
	for state := connection.GetState(); state != connectivity.Idle && ctx.Err() == nil; state = connection.GetState() {
		connection.WaitForStateChange(ctx, state)
	}
	if time.Since(attached) > time.Second {
		s.moveDelay = 0
	}
	// The delay before reconnecting doubles while each new connection gets GOAWAY immediately. gRPC also reports a lost
	// connection as idle, but then the stream ends during this delay.
	first := min(max(firstDelay, 2*s.moveDelay), time.Minute)
	for delay := first; s.nextSocket == nil && pause(ctx, delay); {
		limited, cancel := context.WithTimeout(ctx, s.heartbeats.timeout/6)
		s.nextSocket, _ = member.dial(limited, s.resolve)
		cancel()
		s.mu.Lock()
		if s.moveDelay = first; s.nextSocket == nil {
			delay = s.members.failed(s.heartbeats.timeout, 0)
			member = s.members.current
		}
		s.mu.Unlock()
	}
	return s.nextSocket != nil
}
