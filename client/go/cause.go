package grove

import (
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"strings"
	"syscall"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const (
	frameHeaderBytes   = 9   // The size of an HTTP/2 frame header.
	goAwayFrame        = 0x7 // The type of an HTTP/2 GOAWAY frame.
	inadequateSecurity = 0xc // The HTTP/2 error code with which a TLS port rejects a plaintext client.
)

// ofDial explains why no socket to a member could be opened.
func ofDial(problem error, member string) *Error {
	var lookup *net.DNSError
	switch {
	case errors.As(problem, &lookup):
		return failure(ErrTimeout, "member %s: the host name cannot be resolved (%s)", member, lookup.Err)
	case errors.Is(problem, syscall.ECONNREFUSED):
		return failure(ErrTimeout, "member %s: connection refused", member)
	}
	return failure(ErrTimeout, "member %s: %v", member, problem)
}

// ofTransport explains a gRPC status that has no reason from a member.
func ofTransport(response *status.Status, member string) *Error {
	text := strings.ToLower(response.Message())
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
	}
	reason, cause := ErrTimeout, "the connection failed"
	switch {
	case has("does not look like a tls handshake"):
		reason, cause = ErrTLS, "the client uses TLS, but the server responds in plaintext"
	case has("remote error: tls:") && has("certificate"):
		reason, cause = ErrTLS, "the server requires a client certificate from a CA that it trusts"
	case has("x509:", "certificate"):
		reason, cause = ErrTLS, "the server's certificate is not valid for this client"
	case has("tls:", "authentication handshake"):
		reason, cause = ErrTLS, "the TLS handshake failed; check that this is a member's client port, with TLS"
	case response.Code() == codes.ResourceExhausted:
		reason, cause = ErrOverloaded, "a limit is exceeded"
	case response.Code() == codes.Unimplemented, has("preface", "content-type", "write tcp", "while dialing"):
		// A hang-up can surface while gRPC reads or writes the HTTP/2 preface, or when it tries to dial again.
		cause = "the server hung up or speaks another protocol; check that this is a member's client port"
	}
	result := failure(reason, "member %s: %s (%s: %s)", member, cause, response.Code(), response.Message())
	result.isBreak = true
	return result
}

// demandsTLS reports whether a server's first bytes reject a plaintext connection. gRPC does not report that if the
// rejection arrives before the stream has begun.
func demandsTLS(frames []byte) bool {
	for len(frames) >= frameHeaderBytes+8 { // GOAWAY begins with a stream id and an error code, of 4 bytes each.
		if frames[3] == goAwayFrame {
			return binary.BigEndian.Uint32(frames[frameHeaderBytes+4:]) == inadequateSecurity
		}
		length := int(binary.BigEndian.Uint32(frames) >> 8)
		frames = frames[min(len(frames), frameHeaderBytes+length):]
	}
	return false
}
