package grove

import (
	"context"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"grove/client/go/grovev1"
)

// session sends the requests of one client in order, each write exactly once, at whichever member serves it.
//
// Each stream has its own connection. When it breaks, the next stream attaches to the session, re-registers the
// watches, and resends the pending requests with their original numbers.
type session struct {
	config      *Config
	resolve     lookup
	incarnation atomic.Pointer[incarnation] // The current session; replaced only under mu.
	cancel      context.CancelFunc
	wake        chan struct{} // Wakes the sending goroutine when there may be something to send.
	opened      chan struct{}
	done        chan struct{} // Closed when the last session has ended and no goroutine of it is left.
	closed      chan struct{} // Closed after done, once the application has closed the client.

	nextSocket net.Conn      // Opened after GOAWAY for the next stream.
	moveDelay  time.Duration // The delay before the last reconnect that GOAWAY caused.

	mu          sync.Mutex // Protects the fields below; never held while waiting.
	members     members
	credential  *grovev1.SessionCredential
	window      window
	watches     watches
	tokens      tokens
	kept        kept
	states      states
	heartbeats  heartbeats // The heartbeats of the current or last stream.
	cluster     string
	ensembleID  string
	lastZxid    int64
	isConnected bool // The current stream accepts requests.
	isClosing   bool
	closeBy     time.Time // Closing the session is retried until this time, when the lease would have run out.
	unusable    int       // Consecutive attempts that failed because of TLS or the version of the member.
	problem     *Error    // Why no member serves the session.
	rejection   *Error    // The error that fails Open because the first token had expired; the unused session is closed.
	end         *Error
	closeErr    error // Why no member has confirmed the closing.
}

func newSession(config *Config, addresses []string) *session {
	ctx, cancel := context.WithCancel(config.identify(context.Background()))
	s := &session{
		config:     config,
		resolve:    net.DefaultResolver.LookupNetIP,
		cancel:     cancel,
		wake:       make(chan struct{}, 1),
		opened:     make(chan struct{}),
		done:       make(chan struct{}),
		closed:     make(chan struct{}),
		members:    newMembers(addresses, !config.IgnoreMemberList),
		window:     newWindow(),
		watches:    watches{root: root(config.Root), all: map[int64]*Watch{}, turns: map[int64]*turnWatch{}},
		tokens:     newTokens(),
		kept:       kept{},
		states:     states{added: make(chan struct{})},
		heartbeats: heartbeats{timeout: config.SessionTimeout},
		problem:    failure(ErrTimeout, "no response from %s yet", strings.Join(addresses, ", ")),
	}
	s.incarnation.Store(newIncarnation())
	go s.run(ctx)
	return s
}

// send queues a request for sending.
func (s *session) send(p *pending) {
	relative := p.request
	root(s.config.Root).add(p)
	s.mu.Lock()
	p.incarnation = s.incarnation.Load()
	switch {
	case p.malformed != nil:
		p.complete(nil, p.malformed)
	case s.end != nil:
		p.complete(nil, s.end)
	case s.isClosing:
		p.complete(nil, failure(ErrClosed, "the client is being closed"))
	default:
		if p.isWrite && s.config.Continue {
			s.kept.observe(p, relative)
		}
		s.window.add(p)
	}
	s.mu.Unlock()
	s.notify()
}

func (s *session) notify() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// giveUp stops waiting for a request, and returns the error for the caller; nil if the request has ended meanwhile.
func (s *session) giveUp(p *pending, why error) *Error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if isSignaled(p.done) {
		return nil
	}
	result := failure(ErrTimeout, "no response in time: %v; %s", why, s.connectionText())
	result.cause = why
	if p.request.WriteNumber != 0 {
		result.Reason, result.MayBeApplied = string(ErrOutcomeUnknown), true
	}
	s.window.giveUp(p, result)
	return result
}

// close lets pending requests complete, closes the session, and always stops the goroutines, at the latest after the
// limit or the session timeout.
func (s *session) close(limit time.Duration) error {
	s.mu.Lock()
	if !s.isClosing {
		s.isClosing = true
		s.closeBy = time.Now().Add(s.lease().Load().remaining())
		s.members.failures = 0 // Try each member once more.
	}
	isUseless := s.credential == nil && !s.window.isWaitedFor()
	limit = min(limit, s.heartbeats.timeout)
	s.mu.Unlock()
	s.notify()
	if isUseless {
		s.cancel()
	}
	timer := time.AfterFunc(limit, s.cancel)
	defer timer.Stop()
	<-s.done
	s.mu.Lock()
	defer s.mu.Unlock()
	signal(s.closed)
	return s.closeErr
}

// run serves the session at one member after the other until it ends.
func (s *session) run(ctx context.Context) {
	defer close(s.done)
	var background sync.WaitGroup
	defer background.Wait()
	defer s.cancel()
	background.Go(func() { s.reportOutages(ctx, s.config.outages(), firstWarningDelay, warningInterval) })
	if s.config.Token != nil {
		previousProblem := s.swapProblem(failure(ErrTimeout, "the token source has not answered yet"))
		token, problem := s.fetchToken(ctx)
		if problem != nil {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.finish(problem)
			return
		}
		s.swapProblem(previousProblem)
		background.Go(func() { s.renewTokens(ctx, token) })
	}
	for {
		problem := s.serve(ctx, s.members.current)
		s.mu.Lock()
		if stuck := s.window.failOldest(); stuck != nil {
			problem = stuck
		}
		if problem != nil && ctx.Err() == nil {
			s.noteProblem(problem)
		}
		level := slog.LevelDebug // Failed attempts are frequent, and reportOutages summarizes them.
		if s.members.isServing {
			level = slog.LevelInfo
		}
		end := s.endAfter(ctx, problem)
		switch {
		case end == nil && s.states.isConnected() && s.nextSocket == nil:
			s.states.add(StateChange{StateSuspended, s.credential.GetSessionId(), problem})
		case end == nil:
		case end.Is(ErrSessionExpired) && s.config.Continue:
			s.renew(end)
		default:
			s.finish(end)
			s.mu.Unlock()
			if s.nextSocket != nil {
				_ = s.nextSocket.Close()
			}
			if end.Is(ErrSessionExpired) {
				s.config.events().Warn("grove: session expired", "reason", end)
			} else if end.Is(ErrAuthFailed) && isSignaled(s.opened) {
				s.config.events().Warn("grove: credential rejected, the client has ended", "reason", end)
			}
			return
		}
		if problem.Reason == string(ErrOverloaded) {
			s.window.overloaded()
		}
		s.window.broken()
		s.watches.loseTurns()
		var delay time.Duration
		if s.members.stalledStreams = s.window.stalledStreams(); s.nextSocket == nil {
			delay = s.members.failed(s.heartbeats.timeout, s.lease().Load().remaining())
		}
		s.mu.Unlock()
		if end != nil {
			s.config.events().Warn("grove: session expired, opening a new one", "reason", end)
		} else if problem.Is(ErrTooLarge) {
			s.config.events().Warn("grove: request failed", "reason", problem)
		} else {
			s.config.events().Log(ctx, level, "grove: stream ended", "reason", problem)
		}
		if ms, err := strconv.Atoi(problem.Metadata["retry_after_ms"]); err == nil {
			delay = max(delay, time.Duration(ms)*time.Millisecond)
		}
		pause(ctx, delay)
	}
}

func (s *session) swapProblem(next *Error) (before *Error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before, s.problem = s.problem, next
	return before
}

// endAfter decides, after a stream has ended, whether the session ends too. It returns the reason, or nil if the client
// should try the next member.
func (s *session) endAfter(ctx context.Context, problem *Error) *Error {
	switch {
	case s.rejection != nil:
		return s.rejection
	case problem == nil, s.isClosing && s.config.Continue && problem.endsSession():
		return failure(ErrClosed, "the client is closed")
	case ctx.Err() != nil, s.isClosing && s.members.rounds() > 0 && time.Now().After(s.closeBy):
		if s.credential == nil {
			return failure(ErrClosed, "the client is closed")
		}
		return failure(ErrTimeout, "the session could not be closed and will expire: %s", s.connectionText())
	case problem.Is(ErrAuthFailed):
		return problem
	case s.credential != nil:
		if problem.endsSession() {
			return failure(ErrSessionExpired, "%s", problem.Message)
		}
		return nil
	case isSignaled(s.opened): // The configuration has worked before, so the client waits for a new session.
		return nil
	}
	if !problem.Is(ErrTLS) && !problem.Is(ErrUnimplemented) {
		s.unusable = 0
	} else if s.unusable++; s.unusable >= s.members.round() {
		return failure(sentinel(problem.Reason), "%s", s.connectionText())
	}
	if problem.Reason == string(ErrBadArguments) {
		return problem
	}
	return nil
}

func (s *session) finish(end *Error) {
	if end.Reason == string(ErrTimeout) {
		s.closeErr, end = end, failure(ErrClosed, "the client is closed")
	}
	s.end = end
	s.incarnation.Load().end(end)
	s.window.end(end)
	s.watches.end(end)
	if end.Is(ErrSessionExpired) {
		s.states.add(StateChange{StateExpired, s.credential.GetSessionId(), end})
	}
	s.states.add(StateChange{StateClosed, s.credential.GetSessionId(), end})
}

// take processes a frame from the member. An error ends the stream.
func (s *session) take(frame *grovev1.ConnectResponse) *Error {
	root(s.config.Root).remove(frame.GetItems())
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heartbeats.lastReceived = time.Now()
	switch content := frame.Frame.(type) {
	case *grovev1.ConnectResponse_Items:
		for _, item := range content.Items.Items {
			if event := item.GetEvent(); event != nil {
				s.saw(event.Zxid)
				s.watches.take(event)
			} else if problem := s.handleResponse(item.GetResponse()); problem != nil {
				return problem
			}
		}
	case *grovev1.ConnectResponse_HeartbeatAck:
		s.saw(content.HeartbeatAck.Zxid)
		if s.isConnected { // The watches are registered on a stream only once it is connected.
			s.watches.completeUpTo(content.HeartbeatAck.Zxid)
		}
		if sent, ok := s.heartbeats.acknowledge(); ok {
			s.lease().extend(sent, s.heartbeats.timeout)
		}
		s.members.learn(content.HeartbeatAck.Members)
		return s.advised(content.HeartbeatAck.ZoneAdvice)
	}
	return nil
}

func (s *session) handleResponse(response *grovev1.Response) *Error {
	if s.tokens.xid != 0 && response.GetXid() == s.tokens.xid {
		s.handleTokenResponse(response)
		return nil
	}
	p := s.window.inFlight[response.GetXid()]
	if p == nil {
		return nil
	}
	if rejection := response.GetError(); rejection != nil && s.endsStream(p, rejection) {
		return ofResponse(rejection)
	}
	s.window.recordResponse(p)
	s.saw(response.Zxid)
	s.watches.completeUpTo(response.Zxid)
	p.complete(response, nil)
	return nil
}

// endsStream reports whether a rejection ends the stream, so that the next one repeats the request. Otherwise it is the
// request's outcome.
func (s *session) endsStream(p *pending, rejection *grovev1.Error) bool {
	switch rejection.Reason {
	case grovev1.ErrorReason_ERROR_REASON_SESSION_EXPIRED:
		named := p.request.GetListEphemerals().GetSessionId()
		return named == 0 || named == s.credential.GetSessionId()
	case grovev1.ErrorReason_ERROR_REASON_SESSION_MOVED, grovev1.ErrorReason_ERROR_REASON_WRITE_OUT_OF_ORDER:
		return true
	case grovev1.ErrorReason_ERROR_REASON_OVERLOADED, grovev1.ErrorReason_ERROR_REASON_NO_LEADER,
		grovev1.ErrorReason_ERROR_REASON_OUTCOME_UNKNOWN:
		// A rejection by a watch limit or a tenant limit is final: the next stream would hit the limit too, and a write
		// that a tenant limit rejects has used up its write number.
		limit := rejection.Metadata["limited_by"]
		isFinal := limit == "watches" || limit == "watches_bytes" || rejection.Metadata["tenant"] != ""
		return s.watches.isCarriedOver(p) || (!isFinal && (p.isWrite || p.isStreamScoped))
	}
	return false
}

func (s *session) saw(zxid int64) {
	s.lastZxid = max(s.lastZxid, zxid)
}

// advised returns an error if the client should leave its member for a member in its zone.
func (s *session) advised(advice *grovev1.ZoneAdvice) *Error {
	if s.members.advise(advice, s.heartbeats.timeout, time.Now()) && !s.isClosing {
		return failure(ErrTimeout, "member %s is outside of the client's zone", s.members.current.name)
	}
	return nil
}

// attached notes that a member serves the session from now on. An error ends the stream.
func (s *session) attached(response *grovev1.Opened, requestedAt time.Time, isLocal bool) *Error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.credential == nil {
		s.begin(response)
	}
	s.heartbeats = newHeartbeats(response, requestedAt, time.Now())
	s.lease().extend(requestedAt, s.heartbeats.timeout)
	s.window.writesMax = max(1, int(response.WritesInFlightMax))
	s.window.requestBytesMax = int(response.RequestBytesMax)
	s.members.attached(isLocal)
	s.members.learn(response.Members)
	s.saw(response.Header.GetZxid())
	if problem := s.advised(response.ZoneAdvice); problem != nil {
		return problem
	}
	if s.config.Token == nil {
		s.ready()
	} else {
		s.tokens.restart()
		s.problem = failure(ErrTimeout, "member %s has not accepted the token yet", s.members.current.name)
	}
	return nil
}

// ready records that the stream is authenticated, and accepts requests.
func (s *session) ready() {
	if !s.isConnected && s.rejection == nil {
		s.window.noteOldest()
		s.window.outgoing = append(s.watches.carryOver(), s.window.outgoing...)
		s.isConnected = true
		if !s.states.isConnected() { // After GOAWAY the state has stayed connected, so no change is reported.
			s.states.add(StateChange{State: StateConnected, SessionID: s.credential.GetSessionId()})
		}
		signal(s.opened)
	}
}
