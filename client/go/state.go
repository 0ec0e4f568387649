package grove

import (
	"context"
	"fmt"
	"iter"
)

const statesMax = 100

// State is the state of a client's connection and session.
type State int

// The states.
const (
	// StateConnected means that a member serves the session.
	StateConnected State = iota + 1
	// StateSuspended means that the client is reconnecting. The session may still be alive; calls wait.
	StateSuspended
	// StateExpired means that the session has ended, and with it its ephemerals and locks. With [Config.Continue] the
	// client opens a new one; otherwise [StateClosed] follows.
	StateExpired
	// StateClosed means that the client has ended. It is the last state.
	StateClosed
)

// String returns the name of the state.
func (s State) String() string {
	switch s {
	case StateConnected:
		return "connected"
	case StateSuspended:
		return "suspended"
	case StateExpired:
		return "expired"
	case StateClosed:
		return "closed"
	}
	return fmt.Sprintf("state %d", int(s))
}

// StateChange reports that a client has reached a state.
type StateChange struct {
	// State is the new state.
	State State
	// SessionID is the id of the affected session; 0 when the client was closed between two sessions.
	SessionID int64
	// Err is the reason; nil for [StateConnected].
	Err error
}

// States yields the current state, and then each change, until [StateClosed] or the end of the context. An application
// that falls more than 100 changes behind misses the oldest ones; a changed SessionID still reveals an expiry. It
// panics if the context is nil.
func (c *Client) States(ctx context.Context) iter.Seq[StateChange] {
	if err := checkContext(ctx); err != nil {
		panic(err)
	}
	return func(yield func(StateChange) bool) {
		s := c.session
		s.mu.Lock()
		next := s.states.dropped + len(s.states.recent) - 1
		s.mu.Unlock()
		for ctx.Err() == nil {
			s.mu.Lock()
			next = max(next, s.states.dropped)
			unread, added := s.states.recent[next-s.states.dropped:], s.states.added
			s.mu.Unlock()
			if len(unread) == 0 {
				select {
				case <-added:
				case <-ctx.Done():
				}
				continue
			}
			if !yield(unread[0]) || unread[0].State == StateClosed {
				return
			}
			next++
		}
	}
}

// states are the latest state changes of a client; the lock of the session protects them. An element never changes.
type states struct {
	recent  []StateChange
	dropped int
	added   chan struct{} // Closed and replaced with each change.
}

func (s *states) add(change StateChange) {
	if s.recent = append(s.recent, change); len(s.recent) > statesMax {
		s.recent = s.recent[1:]
		s.dropped++
	}
	close(s.added)
	s.added = make(chan struct{})
}

func (s *states) isConnected() bool {
	return len(s.recent) > 0 && s.recent[len(s.recent)-1].State == StateConnected
}
