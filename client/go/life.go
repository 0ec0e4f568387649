package grove

import (
	"context"

	"grove/client/go/grovev1"
)

// incarnation is one session at the ensemble, from before it opens until it ends. Only a client with [Config.Continue] has
// several, in sequence. Objects that must not outlast a session, such as locks, refer to this type.
type incarnation struct {
	lease    *lease
	ctx      context.Context // Ends with the session; context.Cause returns the reason.
	cancel   context.CancelCauseFunc
	restores []attempt // The first requests of the session, which recreate the kept ephemerals.
}

func newIncarnation() *incarnation {
	l := &incarnation{lease: newLease()}
	l.ctx, l.cancel = context.WithCancelCause(context.Background())
	return l
}

func (l *incarnation) end(why *Error) {
	l.lease.end()
	l.cancel(why)
}

// within returns a context that also ends with the session.
func (l *incarnation) within(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(l.ctx, cancel)
	return ctx, func() {
		stop()
		cancel()
	}
}

// awaitLease returns nil as soon as the lease is valid.
func (l *incarnation) awaitLease(ctx context.Context) error {
	for lease := l.lease.Load(); lease.remaining() == 0; lease = l.lease.Load() {
		select {
		case <-lease.replaced:
		case <-l.ctx.Done():
			return context.Cause(l.ctx)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// lease returns the current session's lease.
func (s *session) lease() *lease {
	return s.incarnation.Load().lease
}

// renew lets the next stream open a new session. All requests of the expired session fail, even those that were never
// sent: they may depend on an earlier write, or on a lock. The watches stay, and resume as after any reconnect.
func (s *session) renew(why *Error) {
	s.states.add(StateChange{StateExpired, s.credential.GetSessionId(), why})
	s.window.end(why)
	s.window, s.credential = newWindow(), nil
	for _, w := range s.watches.all {
		w.isInSession = false // The watch may now be rejected: other sessions may have used up the watch limits.
	}
	next := newIncarnation()
	for _, node := range s.kept.all() {
		next.restores = append(next.restores, s.recreate(node))
	}
	s.incarnation.Swap(next).end(why)
}

// isOtherTimeline reports whether a member's state cannot follow from what the client has seen: its ensemble has
// another name or ID, or its zxid is lower. An empty ID is unknown.
func (s *session) isOtherTimeline(current *grovev1.ResponseHeader) bool {
	isOtherID := s.ensembleID != "" && current.GetEnsemble() != "" && current.GetEnsemble() != s.ensembleID
	return isOtherID || current.GetCluster() != s.cluster || current.GetZxid() < s.lastZxid
}

// begin notes that a member has opened a session. After an expiry the ensemble may be on another timeline, for example
// after a restore from a backup, where the zxids that the client has seen mean nothing.
func (s *session) begin(response *grovev1.Opened) {
	if isSignaled(s.opened) && s.isOtherTimeline(response.Header) {
		s.lastZxid = response.Header.GetZxid()
		s.watches.restartAt(s.lastZxid)
	}
	s.ensembleID = response.Header.GetEnsemble()
	s.credential, s.cluster = response.Session, response.Header.GetCluster()
}
