package io.grove.tools.rehearsal;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.grove.api.v1.Closed;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.CreateOutcome;
import io.grove.api.v1.CreateResponse;
import io.grove.api.v1.DeleteResponse;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.ExistsResponse;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.GetResponse;
import io.grove.api.v1.Item;
import io.grove.api.v1.Items;
import io.grove.api.v1.ListChildrenRequest;
import io.grove.api.v1.ListChildrenResponse;
import io.grove.api.v1.NodeKind;
import io.grove.api.v1.Opened;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.SetResponse;
import io.grove.api.v1.Stat;
import io.grove.api.v1.TreeServiceGrpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/**
 * A stub member for the training run of client commands. It responds to every read with the same znode, and reports
 * every write as applied. A real member would take longer to start than the whole run.
 */
public final class RehearsalMember implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.newBuilder().setSeconds(60).build();
    private static final Stat STAT =
            Stat.newBuilder().setKind(NodeKind.NODE_KIND_PERSISTENT).build();

    private final Server server;

    private RehearsalMember(ServerCredentials credentials) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0), credentials)
                .addService(new Reads())
                .addService(new Sessions())
                .build()
                .start();
    }

    /** Starts a member without TLS. */
    public static RehearsalMember plaintext() throws IOException {
        return new RehearsalMember(InsecureServerCredentials.create());
    }

    /** Starts a member that presents this certificate. */
    public static RehearsalMember withTls(Path certificate, Path key) throws IOException {
        return new RehearsalMember(TlsServerCredentials.create(certificate.toFile(), key.toFile()));
    }

    public String address() {
        return HOST + ":" + server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private static final class Reads extends TreeServiceGrpc.TreeServiceImplBase {
        @Override
        public void exists(ExistsRequest request, StreamObserver<ExistsResponse> call) {
            respond(call, ExistsResponse.newBuilder().setStat(STAT).build());
        }

        @Override
        public void get(GetRequest request, StreamObserver<GetResponse> call) {
            ByteString data = ByteString.copyFromUtf8("a");
            respond(call, GetResponse.newBuilder().setData(data).setStat(STAT).build());
        }

        @Override
        public void listChildren(ListChildrenRequest request, StreamObserver<ListChildrenResponse> call) {
            respond(
                    call,
                    ListChildrenResponse.newBuilder()
                            .addNames("a")
                            .setStat(STAT)
                            .build());
        }

        private static <T> void respond(StreamObserver<T> call, T response) {
            call.onNext(response);
            call.onCompleted();
        }
    }

    private static final class Sessions extends SessionServiceGrpc.SessionServiceImplBase {
        @Override
        public StreamObserver<ConnectRequest> connect(StreamObserver<ConnectResponse> responses) {
            return new Session(responses);
        }
    }

    private record Session(StreamObserver<ConnectResponse> responses) implements StreamObserver<ConnectRequest> {
        @Override
        public void onNext(ConnectRequest frame) {
            ConnectResponse.Builder response = ConnectResponse.newBuilder();
            if (frame.hasOpen()) {
                response.setOpened(Opened.newBuilder().setTimeout(TIMEOUT).setConfirmationLimit(TIMEOUT));
            } else if (frame.hasClose()) {
                response.setClosed(Closed.getDefaultInstance());
            } else {
                Items.Builder items = Items.newBuilder();
                for (Request write : frame.getRequests().getRequestsList()) {
                    items.addItems(Item.newBuilder().setResponse(applied(write)));
                }
                response.setItems(items);
            }
            responses.onNext(response.build());
        }

        private static Response.Builder applied(Request write) {
            Response.Builder response = Response.newBuilder().setXid(write.getXid());
            return switch (write.getOperationCase()) {
                case CREATE ->
                    response.setCreate(CreateResponse.newBuilder()
                            .setPath(write.getCreate().getPath())
                            .setStat(STAT)
                            .setOutcome(CreateOutcome.CREATE_OUTCOME_CREATED));
                case SET -> response.setSet(SetResponse.newBuilder().setStat(STAT));
                case DELETE -> response.setDelete(DeleteResponse.getDefaultInstance());
                default -> throw new IllegalArgumentException("the training run has no " + write.getOperationCase());
            };
        }

        @Override
        public void onError(Throwable failure) {
            // The command has closed its connection.
        }

        @Override
        public void onCompleted() {
            responses.onCompleted();
        }
    }
}
