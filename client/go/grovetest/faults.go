package grovetest

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	grove "grove/client/go"
	"grove/client/go/grovev1"
)

const (
	pollInterval = 5 * time.Millisecond
	statusLimit  = 5 * time.Second
)

// Expire ends the session of a client as its timeout would, and returns when the client has noticed that.
func (e *Ensemble) Expire(t testing.TB, client *grove.Client) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	var session int64
	for change := range client.States(ctx) {
		switch isOver := change.State == grove.StateExpired || change.State == grove.StateClosed; {
		case session == 0 && change.State == grove.StateClosed:
			t.Fatal("grovetest: the client has ended:", change.Err)
		case session == 0 && !isOver:
			session = change.SessionID
			e.ExpireSession(t, session)
		case session != 0 && (isOver || change.SessionID != session):
			return
		}
	}
	t.Fatal("grovetest: the client did not notice that its session expired:", ctx.Err())
}

// ExpireSession ends a session by its id, such as that of another process, and deletes its ephemerals. Like the other
// faults, it needs members that accept calls without TLS, as they do by default.
func (e *Ensemble) ExpireSession(t testing.TB, session int64) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	for isRepeated := false; ; isRepeated = true {
		leader, err := e.Leader(ctx)
		if err == nil {
			request := &grovev1.KillSessionRequest{SessionId: session, Now: true}
			asOperator := metadata.AppendToOutgoingContext(ctx, "authorization", e.operator(t, leader))
			err = leader.call(func(connection *grpc.ClientConn) error {
				_, err := grovev1.NewSessionServiceClient(connection).KillSession(asOperator, request)
				return err
			})
		}
		switch code := status.Code(err); {
		case err == nil, isRepeated && code == codes.FailedPrecondition: // An earlier attempt has ended the session.
			return
		case code != codes.Unavailable:
			t.Fatalf("grovetest: the session %d was not ended: %v", session, err)
		}
		time.Sleep(pollInterval)
	}
}

// operator returns the authorization header of a member's operator, who may end sessions even if a test uses ACLs.
func (e *Ensemble) operator(t testing.TB, member Member) string {
	t.Helper()
	line, err := os.ReadFile(filepath.Join(e.Data, member.ID, "data", "operator.auth"))
	if err != nil {
		t.Fatal("grovetest:", err)
	}
	credential := strings.TrimPrefix(strings.TrimSpace(string(line)), "digest:")
	return "Basic " + base64.StdEncoding.EncodeToString([]byte(credential))
}

// Leader waits until a majority of the members name the same leader: a member that was paused may still name itself.
func (e *Ensemble) Leader(ctx context.Context) (Member, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	var problem error
	for ; ctx.Err() == nil; time.Sleep(pollInterval) {
		named, hasResponded := map[string]int{}, map[string]bool{}
		for _, member := range e.Members {
			if leader, err := member.leader(ctx); err == nil {
				named[leader]++
				hasResponded[member.ID] = true
			} else if ctx.Err() == nil {
				problem = fmt.Errorf("member %s: %w", member.Address, err)
			}
		}
		for _, member := range e.Members {
			if hasResponded[member.ID] && named[member.ID] > len(e.Members)/2 {
				return member, nil
			}
		}
	}
	return Member{}, fmt.Errorf("grovetest: no majority named a leader: %w", errors.Join(ctx.Err(), problem))
}

// KillLeader kills the leader's process, and returns when it no longer responds. An ensemble of three survives one
// kill.
func (e *Ensemble) KillLeader(t testing.TB) {
	t.Helper()
	leader, err := e.Leader(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	process, err := os.FindProcess(leader.PID)
	if err == nil {
		err = errors.Join(process.Kill(), process.Release())
	}
	if err != nil {
		t.Fatalf("grovetest: the member %s was not killed: %v", leader.ID, err)
	}
	for ; err == nil; time.Sleep(pollInterval) {
		_, err = leader.leader(t.Context())
	}
}

// leader returns the id of the leader that this member knows.
func (m Member) leader(ctx context.Context) (id string, err error) {
	ctx, cancel := context.WithTimeout(ctx, statusLimit)
	defer cancel()
	err = m.call(func(connection *grpc.ClientConn) error {
		response, err := grovev1.NewClusterServiceClient(connection).GetStatus(ctx, &grovev1.GetStatusRequest{})
		id = response.GetLeader()
		return err
	})
	return id, err
}

func (m Member) call(with func(*grpc.ClientConn) error) error {
	connection, err := grpc.NewClient("passthrough:///"+m.Address,
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy())
	if err != nil {
		return err
	}
	defer connection.Close() //nolint:errcheck // It fails only when it is closed already.
	return with(connection)
}
