package grove

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"time"

	"grove/client/go/grovev1"
)

const (
	tokenBytesMax     = 128 << 10
	supplierLimit     = 10 * time.Second
	supplierCallsMax  = 8 // Limits concurrent calls of Config.Token, which may ignore its context and keep running.
	tokenDelayMin     = 250 * time.Millisecond
	tokenRetryMax     = 5 * time.Second
	tokenIntervalMax  = time.Minute
	tokenDoublingsMax = 10
)

var tokenForm = regexp.MustCompile(`^[\w-]+\.([\w-]+)\.[\w-]*$`)

// TokenFile returns a function for [Config] that reads the token from a file, on every call.
func TokenFile(path string) func(context.Context) (string, error) {
	return func(context.Context) (string, error) {
		file, err := os.Open(path)
		if err != nil {
			return "", failure(ErrAuthFailed, "the token file cannot be read: %v", err)
		}
		defer file.Close() //nolint:errcheck // It was only read.
		content, err := io.ReadAll(io.LimitReader(file, tokenBytesMax+1))
		if err != nil {
			return "", failure(ErrAuthFailed, "the token file cannot be read: %v", err)
		}
		text, ok := utf8Text(content)
		if !ok {
			return "", failure(ErrAuthFailed, "the token file %q does not contain a JWT: %s", path, saveAsUTF8)
		}
		token := strings.TrimSpace(string(text))
		if len(content) > tokenBytesMax || !tokenForm.MatchString(token) {
			return "", failure(ErrAuthFailed, "the token file %q does not contain a JWT", path)
		}
		return token, nil
	}
}

// tokens holds a session's newest token, and its authentication state on the current stream. The lock of the session
// protects all fields but the channels.
type tokens struct {
	newest   string
	isDue    bool   // The token has not been sent on this stream since Config.Token was last called.
	xid      int64  // The xid of the pending authentication request, or 0.
	sent     string // The token in the latest authentication request.
	accepted string
	rejected chan struct{}
	calls    chan struct{} // A semaphore with one element for each running call of Config.Token.
}

func newTokens() tokens {
	return tokens{rejected: make(chan struct{}, 1), calls: make(chan struct{}, supplierCallsMax)}
}

// restart notes that a new stream has begun.
func (t *tokens) restart() {
	t.isDue, t.xid, t.accepted = true, 0, ""
}

// nextFrame returns the request that sends the newest token, if one is due. It bypasses the queued requests.
func (t *tokens) nextFrame(w *window) *grovev1.Requests {
	if !t.isDue || t.xid != 0 || t.newest == t.accepted {
		return nil
	}
	w.lastXid++
	t.isDue, t.xid, t.sent = false, w.lastXid, t.newest
	proof := &grovev1.AuthenticateRequest{Scheme: "jwt", Credential: []byte(t.sent)}
	request := &grovev1.Request{Xid: t.xid, Operation: &grovev1.Request_Authenticate{Authenticate: proof}}
	return &grovev1.Requests{Requests: []*grovev1.Request{request}, AcknowledgedWriteNumber: w.acknowledged}
}

// handleTokenResponse processes the response to a token. After a rejection the stream stays open, and keeps the session
// alive.
func (s *session) handleTokenResponse(response *grovev1.Response) {
	s.tokens.xid = 0
	if response.GetError() == nil {
		s.tokens.accepted = s.tokens.sent
		s.ready()
		return
	}
	s.noteProblem(ofResponse(response.GetError()))
	if !isSignaled(s.opened) && s.problem.Is(ErrTokenExpired) {
		s.rejection, s.isClosing = s.problem, true
	}
	select {
	case s.tokens.rejected <- struct{}{}:
	default:
	}
}

// renewTokens calls Config.Token well before each token expires, and soon after a failure or a rejection.
func (s *session) renewTokens(ctx context.Context, token string) {
	for failures := 0; ; {
		left := timeLeft(token)
		if left > 0 {
			select {
			case <-time.After(min(max(left/3, tokenDelayMin), tokenIntervalMax)):
				failures = 0
			case <-s.tokens.rejected:
				s.config.events().Warn("grove: token rejected", "reason", s.lastProblem())
				left = 0
			case <-ctx.Done():
				return
			}
		}
		if left <= 0 {
			most := min(tokenRetryMax, tokenDelayMin<<min(failures, tokenDoublingsMax))
			failures++
			pause(ctx, most/2+rand.N(most/2))
		}
		if ctx.Err() != nil {
			return
		}
		var problem *Error
		if token, problem = s.fetchToken(ctx); problem != nil && ctx.Err() == nil {
			s.config.events().Warn("grove: no new token", "reason", problem)
		}
	}
}

func (s *session) lastProblem() *Error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.problem
}

// fetchToken calls Config.Token once. After a failure the earlier token still applies.
func (s *session) fetchToken(ctx context.Context) (string, *Error) {
	token, problem := s.callSupplier(ctx)
	s.mu.Lock()
	if problem == nil {
		s.tokens.newest = token
	}
	s.tokens.isDue = true
	s.mu.Unlock()
	s.notify()
	return token, problem
}

func (s *session) callSupplier(ctx context.Context) (string, *Error) {
	ctx, cancel := context.WithTimeout(ctx, supplierLimit)
	defer cancel()
	late := failure(ErrTimeout, "the token source has not answered within %v", supplierLimit)
	select {
	case s.tokens.calls <- struct{}{}:
	case <-ctx.Done():
		return "", late
	}
	var token string
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() { <-s.tokens.calls }()
		token, err = s.config.Token(ctx)
	}()
	select {
	case <-done:
	case <-ctx.Done():
		return "", late
	}
	var known *Error
	if errors.As(err, &known) && known.Is(ErrAuthFailed) {
		return "", known
	} else if err != nil {
		problem := failure(ErrAuthFailed, "the token source failed: %v", err)
		problem.cause = err
		return "", problem
	}
	token = strings.TrimSpace(strings.TrimPrefix(token, "\ufeff"))
	if len(token) > tokenBytesMax || !tokenForm.MatchString(token) {
		return "", failure(ErrAuthFailed, "the token source did not return a JWT")
	}
	return token, nil
}

// timeLeft returns the time until a token expires by its own, unverified claim; at most an hour, and 0 without a token.
func timeLeft(token string) time.Duration {
	parts := tokenForm.FindStringSubmatch(token)
	if parts == nil {
		return 0
	}
	var claims struct{ Exp *float64 }
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil || json.Unmarshal(payload, &claims) != nil || claims.Exp == nil {
		return time.Hour // The expiry is unknown; the member decides whether the token is valid.
	}
	seconds := *claims.Exp - float64(time.Now().UnixMilli())/1000
	return time.Duration(min(max(seconds, 0), time.Hour.Seconds()) * float64(time.Second))
}
