package grove_test

import (
	"cmp"
	"context"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"

	"grove/client/go/grovev1"
)

const fakeZxid = 7

// fakeMember implements the session protocol without a tree, to simulate an unhealthy member. It grants every lock.
type fakeMember struct {
	grovev1.UnimplementedSessionServiceServer
	grovev1.UnimplementedClusterServiceServer

	timeout        time.Duration
	limit          time.Duration // The heartbeat confirmation timeout sent to clients; 0 means testLimit.
	cluster        string
	members        []string
	rejection      string // If set, each stream is rejected with this reason.
	omitsLimit     bool   // Announces no confirmation limit, like a member that is too old.
	reportsContact bool   // Sends ContactChanged, like a member that is too old.
	hasNoRoom      bool   // Rejects every watch.
	ignoresExists  bool   // Reports every new znode as taken, and never responds to Exists.
	onClose        func()
	options        []grpc.ServerOption
	requests       chan *grovev1.Request // If set, receives every request.

	advice     atomic.Pointer[grovev1.ZoneAdvice] // The zone advice sent to clients in the zone "east".
	address    string
	server     *grpc.Server
	isCrowded  atomic.Bool  // Rejects every watch from now on.
	isSilent   atomic.Bool  // Ignores heartbeats.
	isDeleted  atomic.Bool  // No znode exists.
	createdMs  atomic.Int64 // If not 0: the ctime of every znode, and each listing returns one election candidate.
	heartbeats atomic.Int32
	streams    atomic.Int32
	peers      sync.Map
	deletions  chan *grovev1.DeleteRequest
}

func (f *fakeMember) start(t *testing.T) *fakeMember {
	t.Helper()
	return f.startAs(t, f)
}

func (f *fakeMember) startAs(t *testing.T, sessions grovev1.SessionServiceServer) *fakeMember {
	t.Helper()
	listener := must(net.Listen("tcp", "127.0.0.1:0"))(t)
	f.address, f.deletions = listener.Addr().String(), make(chan *grovev1.DeleteRequest, 100)
	server := grpc.NewServer(f.options...)
	f.server = server
	grovev1.RegisterSessionServiceServer(server, sessions)
	grovev1.RegisterClusterServiceServer(server, f)
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(server.Stop)
	return f
}

func (f *fakeMember) connections() (count int) {
	for range f.peers.Range {
		count++
	}
	return count
}

func (f *fakeMember) header() *grovev1.ResponseHeader {
	return &grovev1.ResponseHeader{Cluster: f.cluster, Zxid: fakeZxid}
}

func (f *fakeMember) GetStatus(context.Context, *grovev1.GetStatusRequest) (*grovev1.GetStatusResponse, error) {
	return &grovev1.GetStatusResponse{Header: f.header()}, nil
}

func (f *fakeMember) Connect(stream grovev1.SessionService_ConnectServer) error {
	from, _ := peer.FromContext(stream.Context())
	f.peers.Store(from.Addr.String(), true)
	f.streams.Add(1)
	if f.rejection != "" {
		return rejected(f.rejection)
	}
	for zone := ""; ; {
		frame, err := stream.Recv()
		if err != nil {
			return err
		}
		zone += frame.GetOpen().GetZone() + frame.GetAttach().GetZone()
		for _, response := range f.responses(frame) {
			if opened := response.GetOpened(); opened != nil && zone == "east" {
				opened.ZoneAdvice = f.advice.Load()
			} else if ack := response.GetHeartbeatAck(); ack != nil && zone == "east" {
				ack.ZoneAdvice = f.advice.Load()
			}
			if err := stream.Send(response); err != nil {
				return err
			}
		}
	}
}

func (f *fakeMember) responses(frame *grovev1.ConnectRequest) []*grovev1.ConnectResponse {
	switch content := frame.Frame.(type) {
	case *grovev1.ConnectRequest_Heartbeat:
		if f.heartbeats.Add(1); f.isSilent.Load() {
			return nil
		}
		ack := &grovev1.HeartbeatAck{Zxid: fakeZxid}
		return []*grovev1.ConnectResponse{{Frame: &grovev1.ConnectResponse_HeartbeatAck{HeartbeatAck: ack}}}
	case *grovev1.ConnectRequest_Requests:
		items := &grovev1.Items{}
		for _, request := range content.Requests.Requests {
			items.Items = append(items.Items, &grovev1.Item{Item: &grovev1.Item_Response{Response: f.response(request)}})
		}
		return []*grovev1.ConnectResponse{{Frame: &grovev1.ConnectResponse_Items{Items: items}}}
	case *grovev1.ConnectRequest_Close:
		if f.onClose != nil {
			f.onClose()
		}
		return []*grovev1.ConnectResponse{{Frame: &grovev1.ConnectResponse_Closed{Closed: &grovev1.Closed{}}}}
	}
	opened := &grovev1.Opened{
		Session: &grovev1.SessionCredential{SessionId: 1}, Timeout: durationpb.New(f.timeout), Header: f.header(),
		WritesInFlightMax: 100, Members: f.members,
	}
	if !f.omitsLimit {
		opened.ConfirmationLimit = durationpb.New(cmp.Or(f.limit, testLimit))
	}
	responses := []*grovev1.ConnectResponse{{Frame: &grovev1.ConnectResponse_Opened{Opened: opened}}}
	if f.reportsContact {
		lost := &grovev1.ConnectResponse_ContactChanged{ContactChanged: &grovev1.ContactChanged{}}
		responses = append(responses, &grovev1.ConnectResponse{Frame: lost})
	}
	return responses
}

func (f *fakeMember) response(request *grovev1.Request) *grovev1.Response {
	if f.requests != nil {
		f.requests <- request
	}
	response := &grovev1.Response{Xid: request.Xid, Zxid: fakeZxid}
	if create := request.GetCreate(); create != nil {
		response.Result = &grovev1.Response_Create{Create: &grovev1.CreateResponse{
			Path: create.Path + "0000000001", Stat: &grovev1.Stat{Czxid: fakeZxid}, Turn: grovev1.Turn_TURN_COME,
		}}
	}
	if f.ignoresExists && request.GetCreate() != nil {
		taken := &grovev1.Error{Reason: grovev1.ErrorReason_ERROR_REASON_NODE_EXISTS}
		response.Result = &grovev1.Response_Error{Error: taken}
	} else if f.ignoresExists {
		response.Xid = 0
	}
	if request.GetAddWatch() != nil && (f.hasNoRoom || f.isCrowded.Load()) {
		response.Result = &grovev1.Response_Error{Error: &grovev1.Error{
			Reason: grovev1.ErrorReason_ERROR_REASON_OVERLOADED, Metadata: map[string]string{"limited_by": "watches"},
		}}
	}
	if create := response.GetCreate(); create != nil && f.hasNoRoom {
		create.Turn = grovev1.Turn_TURN_UNSPECIFIED
	}
	if request.GetExists() != nil && !f.isDeleted.Load() {
		response.Result = &grovev1.Response_Exists{Exists: &grovev1.ExistsResponse{Stat: &grovev1.Stat{Czxid: fakeZxid}}}
	}
	stat := &grovev1.Stat{Czxid: fakeZxid, Pzxid: fakeZxid, CtimeMs: f.createdMs.Load()}
	if request.GetListChildren() != nil && stat.CtimeMs != 0 {
		page := &grovev1.ListChildrenResponse{Names: []string{"candidate-0000000000"}, Stat: stat}
		response.Result = &grovev1.Response_ListChildren{ListChildren: page}
	}
	if request.GetGet() != nil && stat.CtimeMs != 0 {
		response.Result = &grovev1.Response_Get{Get: &grovev1.GetResponse{Stat: stat}}
	}
	if deletion := request.GetDelete(); deletion != nil {
		f.deletions <- deletion
	}
	return response
}

const restoredZxid = fakeZxid - 4

// forgetful is a member that rejects every attach as expired, and opens later sessions at an earlier zxid.
type forgetful struct {
	fakeMember
	watches    chan *grovev1.AddWatchRequest
	lead       int64 // How far the zxid of sessions after the first is ahead of restoredZxid.
	hasIDs     bool  // Reports an ensemble ID, which is another one after the first session.
	openings   atomic.Int32
	isRestored atomic.Bool
	isFull     atomic.Bool // Rejects new sessions.
}

func (f *forgetful) Connect(stream grovev1.SessionService_ConnectServer) error {
	for {
		frame, err := stream.Recv()
		switch {
		case err != nil:
			return err
		case frame.GetAttach() != nil:
			f.isRestored.Store(true)
			return rejected("SESSION_EXPIRED")
		case frame.GetOpen() != nil && f.isFull.Load():
			return rejected("OVERLOADED")
		case frame.GetOpen() != nil:
			f.openings.Add(1)
		}
		for _, response := range f.responses(frame) {
			if opened := response.GetOpened(); opened != nil && f.isRestored.Load() {
				opened.Header.Zxid = restoredZxid + f.lead
			}
			if opened := response.GetOpened(); opened != nil && f.hasIDs {
				opened.Header.Ensemble = strconv.FormatBool(f.isRestored.Load())
			}
			if err := stream.Send(response); err != nil {
				return err
			}
		}
		for _, request := range frame.GetRequests().GetRequests() {
			if add := request.GetAddWatch(); add != nil {
				f.watches <- add
			}
		}
	}
}

func rejected(reason string) error {
	rejection, err := status.New(codes.FailedPrecondition, "refused").
		WithDetails(&errdetails.ErrorInfo{Domain: "grove", Reason: reason})
	check(err)
	return rejection.Err()
}
