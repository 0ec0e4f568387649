package io.grove.client.fake;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.ErrorReason;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.ExistsResponse;
import io.grove.api.v1.GetLoadRequest;
import io.grove.api.v1.GetLoadResponse;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.GetResponse;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.KeepAliveRequest;
import io.grove.api.v1.KeepAliveResponse;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.api.v1.ListChildrenRequest;
import io.grove.api.v1.ListChildrenResponse;
import io.grove.api.v1.Member;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.SyncRequest;
import io.grove.api.v1.SyncResponse;
import io.grove.api.v1.TreeServiceGrpc;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A {@link FakeEnsemble} behind real gRPC servers on loopback, one for each member. */
public final class FakeGrpcMembers implements AutoCloseable {
    private final FakeEnsemble ensemble;
    private final ServerCredentials credentials;
    private final List<Server> servers = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    /** The sessions named in {@code KeepAlive} requests. Thread-safe. */
    private final List<SessionCredential> keptAlive = new CopyOnWriteArrayList<>();

    private final AtomicInteger connections = new AtomicInteger();
    private volatile boolean respondsToStatus = true;
    private volatile Duration delay = Duration.ZERO;

    /** Starts this number of members on free ports, without TLS. */
    public FakeGrpcMembers(FakeEnsemble ensemble, int count) {
        this(ensemble, count, InsecureServerCredentials.create());
    }

    /** Starts this number of members on free ports. */
    public FakeGrpcMembers(FakeEnsemble ensemble, int count, ServerCredentials credentials) {
        this.ensemble = ensemble;
        this.credentials = credentials;
        for (int i = 1; i <= count; i++) {
            String id = "m" + i;
            Server server = start(id, FreePorts.next());
            servers.add(server);
            members.add(Member.newBuilder()
                    .setId(id)
                    .setClientAddress("127.0.0.1:" + server.getPort())
                    .setVoter(true)
                    .build());
        }
    }

    private Server start(String id, int port) {
        try {
            return NettyServerBuilder.forAddress(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), credentials)
                    .addTransportFilter(new ServerTransportFilter() {
                        @Override
                        public Attributes transportReady(Attributes attributes) {
                            connections.incrementAndGet();
                            return attributes;
                        }
                    })
                    .addService(new Sessions())
                    .addService(new Trees())
                    .addService(new Cluster(id))
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Addresses of all members, comma separated. */
    public String addresses() {
        return String.join(",", members.stream().map(Member::getClientAddress).toList());
    }

    /** Returns the sessions named in {@code KeepAlive} requests so far. */
    public List<SessionCredential> keptAlive() {
        return List.copyOf(keptAlive);
    }

    /** Stops responding to status requests, as a slow member would. */
    public void ignoreStatusRequests() {
        respondsToStatus = false;
    }

    /**
     * Acts as if the members needed this time for status, load and audit requests. No time passes: a request with a
     * shorter deadline fails immediately.
     */
    public void delayClusterCalls(Duration time) {
        delay = time;
    }

    /** The number of connections that the members have accepted so far. */
    public int connections() {
        return connections.get();
    }

    /** Stops the member with this zero-based index, which breaks its connections. */
    public void stop(int index) {
        servers.get(index).shutdownNow();
    }

    /** Restarts the member with this zero-based index at the same address. */
    public void restart(int index) {
        servers.set(index, start(members.get(index).getId(), port(index)));
    }

    private int port(int index) {
        String address = members.get(index).getClientAddress();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    @Override
    public void close() {
        servers.forEach(Server::shutdownNow);
    }

    private final class Sessions extends SessionServiceGrpc.SessionServiceImplBase {
        @Override
        public StreamObserver<KeepAliveRequest> keepAlive(StreamObserver<KeepAliveResponse> out) {
            return new StreamObserver<>() {
                @Override
                public void onNext(KeepAliveRequest request) {
                    keptAlive.add(request.getSession());
                    out.onNext(KeepAliveResponse.getDefaultInstance());
                }

                @Override
                public void onError(Throwable failure) {
                    // The client has disconnected, and there is nothing to clean up.
                }

                @Override
                public void onCompleted() {
                    out.onCompleted();
                }
            };
        }

        @Override
        public StreamObserver<ConnectRequest> connect(StreamObserver<ConnectResponse> out) {
            FakeStream stream = ensemble.connect(new FakeStream.Sink() {
                @Override
                public void frame(ConnectResponse frame) {
                    out.onNext(frame);
                }

                @Override
                public void end(ErrorReason reason) {
                    if (reason == null) {
                        out.onCompleted();
                    } else {
                        out.onError(failure(reason));
                    }
                }
            });
            return new StreamObserver<>() {
                @Override
                public void onNext(ConnectRequest frame) {
                    stream.take(frame);
                }

                @Override
                public void onError(Throwable failure) {
                    stream.cut();
                }

                @Override
                public void onCompleted() {
                    stream.cut();
                }
            };
        }
    }

    /** Reads without a session. */
    private final class Trees extends TreeServiceGrpc.TreeServiceImplBase {
        private <A> void respond(Request.Builder request, Function<Response, A> part, StreamObserver<A> out) {
            Response respond = new FakeStream(ensemble, null).ask(request.build());
            if (respond.hasError()) {
                out.onError(failure(
                        respond.getError().getReason(),
                        respond.getError().getMessage(),
                        respond.getError().getMetadataMap()));
                return;
            }
            out.onNext(part.apply(respond));
            out.onCompleted();
        }

        private ResponseHeader header(Response respond) {
            return ResponseHeader.newBuilder().setZxid(respond.getZxid()).build();
        }

        @Override
        public void exists(ExistsRequest request, StreamObserver<ExistsResponse> out) {
            respond(
                    Request.newBuilder().setExists(request),
                    a -> a.getExists().toBuilder().setHeader(header(a)).build(),
                    out);
        }

        @Override
        public void get(GetRequest request, StreamObserver<GetResponse> out) {
            respond(
                    Request.newBuilder().setGet(request),
                    a -> a.getGet().toBuilder().setHeader(header(a)).build(),
                    out);
        }

        @Override
        public void listChildren(ListChildrenRequest request, StreamObserver<ListChildrenResponse> out) {
            respond(
                    Request.newBuilder().setListChildren(request),
                    a -> a.getListChildren().toBuilder().setHeader(header(a)).build(),
                    out);
        }

        @Override
        public void sync(SyncRequest request, StreamObserver<SyncResponse> out) {
            respond(
                    Request.newBuilder().setSync(request),
                    a -> a.getSync().toBuilder().setHeader(header(a)).build(),
                    out);
        }
    }

    private static RuntimeException failure(ErrorReason reason) {
        return failure(reason, "says no: " + reason, Map.of());
    }

    private static RuntimeException failure(ErrorReason reason, String message, Map<String, String> metadata) {
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(com.google.rpc.Code.FAILED_PRECONDITION_VALUE)
                .setMessage(message)
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setDomain("grove")
                        .setReason(reason.name().substring("ERROR_REASON_".length()))
                        .putAllMetadata(metadata)
                        .build()))
                .build());
    }

    private final class Cluster extends ClusterServiceGrpc.ClusterServiceImplBase {
        private final String id;

        Cluster(String id) {
            this.id = id;
        }

        @Override
        public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
            if (respondsToStatus) {
                respond(ensemble.status(id, members), out);
            }
        }

        @Override
        public void getLoad(GetLoadRequest request, StreamObserver<GetLoadResponse> out) {
            respond(GetLoadResponse.getDefaultInstance(), out);
        }

        @Override
        public void listAuditRecords(ListAuditRecordsRequest request, StreamObserver<ListAuditRecordsResponse> out) {
            respond(ListAuditRecordsResponse.getDefaultInstance(), out);
        }

        private <A> void respond(A response, StreamObserver<A> out) {
            Deadline deadline = Context.current().getDeadline();
            if (deadline != null && deadline.timeRemaining(TimeUnit.MILLISECONDS) < delay.toMillis()) {
                out.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
                return;
            }
            out.onNext(response);
            out.onCompleted();
        }
    }
}
