package grove

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"
)

const (
	firstWarningDelay   = 3 * time.Second  // Longer than a leader change.
	searchLimit         = 30 * time.Second // The first warning waits this long for all configured addresses to be tried.
	searchCheckInterval = time.Second
	warningInterval     = 30 * time.Second
	problemsMax         = 9 // The number of addresses that a message lists.
)

// noteProblem records why the current address does not serve the session. The caller holds s.mu.
func (s *session) noteProblem(problem *Error) {
	member := s.members.current
	s.problem, member.problem = problem, fmt.Sprintf("%.500s", problem.Message)
	if !strings.Contains(member.problem, member.name) {
		member.problem = "member " + member.name + ": " + member.problem
	}
}

// connectionText describes the connection for an error or a log line: its member, or the last problem of each address
// that was tried since the last connection. The caller holds s.mu.
func (s *session) connectionText() string {
	if s.isConnected {
		return "connected to member " + s.members.current.name
	}
	var problems []string
	for _, member := range s.members.all() {
		if member.problem != "" {
			problems = append(problems, member.problem)
		}
	}
	slices.Sort(problems)
	if len(problems) > problemsMax {
		problems = append(problems[:problemsMax], fmt.Sprintf("and %d more", len(problems)-problemsMax))
	} else if problems == nil {
		return s.problem.Message
	}
	return strings.Join(problems, "; ")
}

// timedOut is the error of a call whose context has ended while it waited.
func (s *session) timedOut(ctx context.Context, format string, arguments ...any) *Error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := failure(ErrTimeout, "%s: %v; %s", fmt.Sprintf(format, arguments...), ctx.Err(), s.connectionText())
	err.cause = ctx.Err()
	return err
}

// notSent is the error of a request whose context has ended before it was sent.
func (s *session) notSent(ctx context.Context) *Error {
	return s.timedOut(ctx, "%s", errAbandoned.Message)
}

// reportOutages warns when the client has had no connection for the delay, at most once per interval, and reports the
// end of each outage that it has warned of. It returns when the context ends.
func (s *session) reportOutages(ctx context.Context, logger *slog.Logger, delay, interval time.Duration) {
	var since, quietUntil time.Time // The start of the current outage, if any, and the time of the next warning.
	for hasWarned := false; ctx.Err() == nil; {
		s.mu.Lock()
		isConnected, isClosing, changed, text := s.states.isConnected(), s.isClosing, s.states.added, s.connectionText()
		hasUntried := slices.ContainsFunc(s.members.configured.addresses, func(a *address) bool { return a.problem == "" })
		s.mu.Unlock()
		// One silent member can use up the delay, which is no outage while another address may still work.
		isSearching := hasUntried && time.Since(since) < searchLimit
		switch {
		case isClosing:
			return
		case isConnected:
			if hasWarned {
				logger.Warn("grove: recovered", "after", time.Since(since).Round(time.Second), "state", text)
			}
			since, hasWarned = time.Time{}, false
		case since.IsZero():
			since = time.Now()
		case time.Since(since) >= delay && !isSearching && !time.Now().Before(quietUntil):
			logger.Warn("grove: cannot connect", "for", time.Since(since).Round(time.Second), "reason", text)
			hasWarned, quietUntil = true, time.Now().Add(interval)
		}
		var due <-chan time.Time
		if isSearching && !isConnected {
			due = time.After(searchCheckInterval)
		} else if !isConnected {
			due = time.After(max(delay-time.Since(since), time.Until(quietUntil)))
		}
		select {
		case <-changed:
		case <-due:
		case <-ctx.Done():
		}
	}
}
