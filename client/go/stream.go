package grove

import (
	"context"
	"sync"
	"time"

	"google.golang.org/grpc"

	"grove/client/go/grovev1"
)

type stream = grpc.BidiStreamingClient[grovev1.ConnectRequest, grovev1.ConnectResponse]

// serve opens a new connection and a stream to this address, and uses them. It returns nil when the session is closed,
// and otherwise why the stream has ended.
func (s *session) serve(ctx context.Context, member *address) (problem *Error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	leave := func(why string) { cancel(failure(ErrTimeout, "member %s %s", member.name, why)) }

	s.mu.Lock()
	connectLimit, openLimit := s.members.timeouts(s.heartbeats.timeout, s.credential != nil, s.lease().Load().remaining())
	if member.problem == "" {
		member.problem = "member " + member.name + ": no response yet"
	}
	s.mu.Unlock()
	limit := time.AfterFunc(connectLimit, func() { leave("does not respond") })
	defer limit.Stop()
	socket := &timedSocket{Conn: s.nextSocket, opened: time.Now()}
	if s.nextSocket = nil; socket.Conn == nil {
		var err error
		if socket.Conn, err = member.dial(ctx, s.resolve); err != nil {
			return ofCall(ctx, ofDial(err, member.name), member.name)
		}
	}
	defer socket.Close() //nolint:errcheck // It fails only when it is closed already.
	defer func() {
		if s.config.TLS == nil && demandsTLS(socket.firstBytes()) {
			problem = failure(ErrTLS, "member %s accepts only TLS; set Config.TLS", member.name)
		}
	}()
	connection, err := s.config.connection(member.name, socket)
	if err != nil {
		return ofCall(ctx, err, member.name)
	}
	defer connection.Close() //nolint:errcheck // The same.
	stream, err := grovev1.NewSessionServiceClient(connection).Connect(ctx)
	if err != nil {
		return ofCall(ctx, err, member.name)
	}

	limit.Reset(openLimit)
	requestedAt := time.Now()
	_ = stream.Send(s.firstFrame()) // If the stream has ended, Recv returns the reason.
	frame, err := stream.Recv()
	if err != nil {
		problem := ofCall(ctx, err, member.name)
		isDenied := problem.endsSession() || problem.Is(ErrAuthFailed)
		if member.isLearned && isDenied && !s.trustsRejection(ctx, problem, connection) {
			return failure(ErrTimeout, "member %s does not know the session, and may belong to another ensemble", member.name)
		}
		return problem
	}
	limit.Stop()
	opened := frame.GetOpened()
	if opened.GetTimeout().AsDuration() <= 0 {
		return failure("INTERNAL", "member %s sent an unexpected frame", member.name)
	}
	if member.isLearned && opened.Header.GetCluster() != s.cluster {
		return failure(ErrTimeout, "member %s belongs to the ensemble %q", member.name, opened.Header.GetCluster())
	}
	if member.isLearned && s.credential == nil && s.isOtherTimeline(opened.Header) { // No lock: no other writer exists.
		return failure(ErrTimeout, "member %s is behind the client or has another ensemble ID", member.name)
	}
	if opened.GetConfirmationLimit().AsDuration() <= 0 { // Such a member would extend the lease without the leader.
		return tooOld(member.name)
	}
	if problem := s.attached(opened, requestedAt, isLocal(socket.RemoteAddr().String())); problem != nil {
		return problem
	}

	var running sync.WaitGroup
	running.Go(func() { s.write(ctx, stream) })
	running.Go(func() {
		if s.awaitSilence(ctx, socket) {
			text := "member " + member.name + " does not respond"
			cancel(&Error{Reason: string(ErrTimeout), Message: text, isBreak: true})
		}
	})
	running.Go(func() {
		if s.awaitGoAway(ctx, connection, member) {
			leave("sent GOAWAY")
		}
	})
	defer func() {
		cancel(nil)
		running.Wait()
		s.mu.Lock()
		if s.isConnected && problem != nil && problem.isBreak {
			s.window.breaks++
		}
		s.isConnected = false
		s.mu.Unlock()
	}()
	return s.read(ctx, stream, member.name)
}

func (s *session) firstFrame() *grovev1.ConnectRequest {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.credential == nil {
		return &grovev1.ConnectRequest{Frame: &grovev1.ConnectRequest_Open{Open: s.config.open()}}
	}
	attach := &grovev1.Attach{Session: s.credential, LastZxidSeen: s.lastZxid, Zone: s.config.Zone}
	return &grovev1.ConnectRequest{Frame: &grovev1.ConnectRequest_Attach{Attach: attach}}
}

// trustsRejection reports whether to trust an address from a member list that has rejected the session. The client's
// own ensemble never reports a wrong secret, has the same name, and is not behind what the client has seen. Another
// ensemble could still pass these checks, so the rejection is never trusted while a lease remains.
func (s *session) trustsRejection(ctx context.Context, rejection *Error, connection *grpc.ClientConn) bool {
	if rejection.Is(ErrAuthFailed) { // Skips the status check, because the member would reject that request too.
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.members.denied() && s.lease().Load().remaining() == 0
	}
	if !rejection.Is(ErrSessionExpired) {
		return false
	}
	status, err := grovev1.NewClusterServiceClient(connection).GetStatus(ctx, &grovev1.GetStatusRequest{})
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil || s.isOtherTimeline(status.Header) {
		return false
	}
	return s.members.denied() && s.lease().Load().remaining() == 0
}

// read processes the frames of the member until it closes the session, or the stream ends.
func (s *session) read(ctx context.Context, stream stream, member string) *Error {
	for {
		frame, err := stream.Recv()
		if err != nil {
			return ofCall(ctx, err, member)
		}
		if frame.GetClosed() != nil {
			s.mu.Lock()
			defer s.mu.Unlock()
			if !s.isClosing {
				return failure(ErrSessionExpired, "the session was closed by another client")
			}
			return nil
		}
		if frame.GetContactChanged() != nil { // No supported member sends this frame.
			return tooOld(member)
		}
		if problem := s.take(frame); problem != nil {
			return problem
		}
		s.notify()
	}
}

// awaitSilence returns true when the member has been silent for too long, and false when the stream ends first. It
// waits in steps to notice a pause of this process, during which the member's frames could not be read.
func (s *session) awaitSilence(ctx context.Context, socket *timedSocket) bool {
	for isAfterPause := false; ; {
		s.mu.Lock()
		now := time.Now()
		isUploading := s.window.hasInFlight(func(p *pending) bool { return p.size > largeBytes })
		if isAfterPause {
			s.heartbeats.lastReceived = now
		} else if read := socket.lastProgress(isUploading && s.lease().Load().remaining() > 0); read.After(s.heartbeats.lastReceived) {
			s.heartbeats.lastReceived = read
		}
		since, limit := s.heartbeats.silence()
		if isUploading {
			limit = max(limit, s.heartbeats.timeout/2) // Longer, as a member acknowledges an upload only every 512 KiB.
		}
		s.mu.Unlock()
		left, step := since.Add(limit).Sub(now), limit/4
		if left <= 0 {
			return true
		}
		wait := max(since.Sub(now), min(left, step))
		if !pause(ctx, wait) {
			return false
		}
		isAfterPause = time.Since(now) > wait+step
	}
}

// write sends heartbeats when they are due, requests as they come, and Close at the end.
func (s *session) write(ctx context.Context, stream stream) {
	due := time.NewTimer(0)
	defer due.Stop()
	for {
		if frame := s.nextFrame(); frame != nil {
			if stream.Send(frame) != nil || frame.GetClose() != nil {
				return // If the stream has ended, the read method reports why.
			}
			continue
		}
		due.Reset(time.Until(s.heartbeats.due)) // No lock is needed: only this goroutine changes the due time.
		select {
		case <-s.wake:
		case <-due.C:
		case <-ctx.Done():
			return
		}
	}
}

func (s *session) nextFrame() *grovev1.ConnectRequest {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := s.window.outgoing
	isLargeNext := s.isConnected && len(next) > 0 && next[0].size > largeBytes && s.window.hasCapacity(next[0])
	if s.heartbeats.beat(time.Now(), isLargeNext) {
		beat := &grovev1.Heartbeat{AcknowledgedWriteNumber: s.window.acknowledged}
		return &grovev1.ConnectRequest{Frame: &grovev1.ConnectRequest_Heartbeat{Heartbeat: beat}}
	}
	requests := s.tokens.nextFrame(&s.window)
	if requests == nil && s.isConnected {
		requests = s.window.nextFrame()
	}
	if requests != nil {
		return &grovev1.ConnectRequest{Frame: &grovev1.ConnectRequest_Requests{Requests: requests}}
	}
	isRejected := !s.isConnected && s.tokens.xid == 0 // The token was rejected: close now, failing the queued requests.
	if s.isClosing && (isRejected || len(s.window.outgoing)+len(s.window.inFlight) == 0) {
		s.lease().end() // Ends the lease first: another client may get this session's locks before Close is confirmed.
		return &grovev1.ConnectRequest{Frame: &grovev1.ConnectRequest_Close{Close: &grovev1.Close{}}}
	}
	return nil
}

// pause waits for this time; it returns false when the context ends first.
func pause(ctx context.Context, length time.Duration) bool {
	timer := time.NewTimer(length)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}
