package grove

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"strconv"
	"strings"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/status"

	"grove/client/go/grovev1"
)

// Error describes why an operation failed. Compare it with the sentinels of this package by [errors.Is], and extract it
// with [errors.As].
type Error struct {
	// Reason as the protocol names it, such as NO_NODE. Members of later versions may have reasons without a sentinel.
	Reason string
	// Message is human-readable; its wording may change.
	Message string
	// Metadata has the details, such as path, limit and actual; for a commit also failed_operation, an index from 0.
	Metadata map[string]string
	// MayBeApplied reports whether a write may have been applied, or may still be, in spite of the error.
	MayBeApplied bool

	cause   error
	isBreak bool // The stream ended unexpectedly, without a reason from the member.
}

// Error returns the message with its reason.
func (e *Error) Error() string {
	return fmt.Sprintf("grove: %s: %s", e.Reason, e.Message)
}

// Is reports whether target is the sentinel of this error's reason.
func (e *Error) Is(target error) bool {
	reason, ok := target.(sentinel)
	return ok && string(reason) == e.Reason
}

// Unwrap returns the context's error if the context ended the operation, or the error of [Config.Token] or
// [Config.TLS].
func (e *Error) Unwrap() error {
	return e.cause
}

type sentinel string

func (s sentinel) Error() string {
	return "grove: " + strings.ToLower(strings.ReplaceAll(string(s), "_", " "))
}

// The reasons that applications usually handle. All but the last five guarantee that nothing was done.
const (
	// ErrBadArguments means that a path, a value or a combination is not allowed.
	ErrBadArguments = sentinel("BAD_ARGUMENTS")
	// ErrNoNode means that the znode, or the parent of a new one, does not exist.
	ErrNoNode = sentinel("NO_NODE")
	// ErrNodeExists means that the znode exists.
	ErrNodeExists = sentinel("NODE_EXISTS")
	// ErrNotEmpty means that the znode has children.
	ErrNotEmpty = sentinel("NOT_EMPTY")
	// ErrBadVersion means that another client has changed the znode.
	ErrBadVersion = sentinel("BAD_VERSION")
	// ErrNoAuth means that the ACL or, at a closed path, the caller's roles do not allow the operation.
	ErrNoAuth = sentinel("NO_AUTH")
	// ErrAuthFailed means that the credential was not accepted, or the token cannot be read. It ends the client.
	ErrAuthFailed = sentinel("AUTH_FAILED")
	// ErrTokenExpired means that the token has expired.
	ErrTokenExpired = sentinel("TOKEN_EXPIRED")
	// ErrIssuerUnavailable means that the member cannot fetch the token's signing key from the issuer now; retry later.
	ErrIssuerUnavailable = sentinel("ISSUER_UNAVAILABLE")
	// ErrUpgradeNotFinished means that the request needs a higher feature level: run grove upgrade finish.
	ErrUpgradeNotFinished = sentinel("UPGRADE_NOT_FINISHED")
	// ErrTooLarge means that a request or its data exceeds a limit, or that a read broke five connections in a row.
	ErrTooLarge = sentinel("TOO_LARGE")
	// ErrQuotaExceeded means that a quota would be exceeded.
	ErrQuotaExceeded = sentinel("QUOTA_EXCEEDED")
	// ErrOverloaded means that too many requests are waiting; retry later.
	ErrOverloaded = sentinel("OVERLOADED")
	// ErrTLS means that no member could be reached over TLS: check the certificates.
	ErrTLS = sentinel("TLS_FAILED")
	// ErrUnimplemented means that the member does not know the operation, or not at the current feature level, or
	// that every member is too old for this library.
	ErrUnimplemented = sentinel("UNIMPLEMENTED")
	// ErrCompacted means that the member no longer keeps the state of [AtZxid], or the state of the first page of a
	// read.
	ErrCompacted = sentinel("COMPACTED")
	// ErrNotFree means that a call such as [Client.TryLock] would have had to wait for another contender.
	ErrNotFree = sentinel("NOT_FREE")
	// ErrTimeout means that there was no response in time. The request changes nothing.
	ErrTimeout = sentinel("REQUEST_TIMEOUT")
	// ErrOutcomeUnknown means that the caller abandoned a write that was already sent. It is applied once or not at
	// all.
	ErrOutcomeUnknown = sentinel("OUTCOME_UNKNOWN")
	// ErrSessionExpired means that the session and its ephemerals are gone: open a new client, unless this one has
	// [Config.Continue].
	ErrSessionExpired = sentinel("SESSION_EXPIRED")
	// ErrClosed means that the client is closed.
	ErrClosed = sentinel("CLOSED")
	// ErrLockLost is the cancellation cause of [Held.Context] when the lock was lost rather than released.
	ErrLockLost = sentinel("LOCK_LOST")
	// ErrReleased is the cancellation cause of [Held.Context] after [Held.Release].
	ErrReleased = sentinel("RELEASED")
)

// endsSession reports whether a member has rejected a stream because it has no such session.
func (e *Error) endsSession() bool {
	return e.Is(ErrSessionExpired) || e.Reason == "WRONG_SECRET"
}

// errAbandoned ends a queued request whose caller has stopped waiting. The caller reports it with [session.notSent].
var errAbandoned = &Error{Reason: string(ErrTimeout), Message: "the request was not sent"}

// tooOld is the error of a member whose release this library does not support.
func tooOld(member string) *Error {
	return failure(ErrUnimplemented,
		"member %s is older than Grove 0.3.0; upgrade it to 0.3.0 first: docs/operate/upgrade.md, From a release before 0.3",
		member)
}

// rejectedPath is the error of a recipe that cannot use this path.
func rejectedPath(path, format string, arguments ...any) *Error {
	err := failure(ErrBadArguments, format, arguments...)
	err.Metadata = map[string]string{"path": path}
	return err
}

// secrets matches a user's secret, a JWT and PEM text, which an application may have passed in the wrong argument.
var secrets = regexp.MustCompile(secretPrefix + `[\w-]+|eyJ[\w-]+\.[\w.-]+|(?s:-----BEGIN.*)`)

func failure(reason sentinel, format string, arguments ...any) *Error {
	message := secrets.ReplaceAllLiteralString(fmt.Sprintf(format, arguments...), "(a secret)")
	return &Error{Reason: string(reason), Message: message}
}

// ofResponse converts the error of one request.
func ofResponse(response *grovev1.Error) *Error {
	name, isKnown := grovev1.ErrorReason_name[int32(response.Reason)]
	if !isKnown {
		name = "INTERNAL" // An unknown reason, from a member of a later version.
	}
	result := &Error{
		Reason:   strings.TrimPrefix(name, "ERROR_REASON_"),
		Message:  response.Message,
		Metadata: maps.Clone(response.Metadata),
	}
	result.MayBeApplied = result.Reason == "INTERNAL"
	if response.FailedOperation != nil {
		if result.Metadata == nil {
			result.Metadata = map[string]string{}
		}
		result.Metadata["failed_operation"] = strconv.Itoa(int(*response.FailedOperation))
	}
	return result
}

// ofCall converts the error that ended a stream, or an attempt to open a stream.
func ofCall(ctx context.Context, problem error, member string) *Error {
	var known *Error
	if errors.As(context.Cause(ctx), &known) || errors.As(problem, &known) {
		return known
	}
	response := status.Convert(problem)
	for _, detail := range response.Details() {
		if info, ok := detail.(*errdetails.ErrorInfo); ok && info.Domain == "grove" {
			return &Error{
				Reason:   info.Reason,
				Message:  fmt.Sprintf("member %s: %s", member, response.Message()),
				Metadata: info.Metadata,
			}
		}
	}
	return ofTransport(response, member)
}
