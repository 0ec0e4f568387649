package io.grove.server.endpoint.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.rpc.ErrorInfo;
import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.ScanRequest;
import io.grove.api.v1.ScanResponse;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Consistency;
import io.grove.server.request.PageToken;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.sim.SimTime;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scans read pages only as fast as their clients consume them. The transport accepts only what the client requests. */
class ScanCallsTest {
    private static final int SCANS_MAX = 256;
    private static final long ZXID = 4711;
    private static final int PAGES = 20;

    /** The requested pages, in order, and their responses, which the test may complete later. */
    private final List<Request.Read> asked = new ArrayList<>();

    private final List<CompletableFuture<ServerResponse>> responses = new ArrayList<>();
    private boolean respondsImmediately = true;

    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        ScanCalls calls = new ScanCalls(
                (page, caller, departure) -> read(page),
                response -> ResponseHeader.newBuilder().setZxid(response.zxid()).build(),
                new ServerMeters(new SimpleMeterRegistry()),
                time,
                Runnable::run,
                time);
        server = InProcessServerBuilder.forName("scans")
                .directExecutor()
                .addService(new TreeServiceGrpc.TreeServiceImplBase() {
                    @Override
                    public void scan(ScanRequest request, StreamObserver<ScanResponse> observer) {
                        calls.run(request, observer);
                    }
                })
                .build()
                .start();
        channel = InProcessChannelBuilder.forName("scans").directExecutor().build();
    }

    private final SimTime time = new SimTime();

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private CompletableFuture<ServerResponse> read(Request.Read page) {
        asked.add(page);
        CompletableFuture<ServerResponse> response = new CompletableFuture<>();
        responses.add(response);
        if (respondsImmediately) {
            response.complete(page(asked.size()));
        }
        return response;
    }

    /** Returns the page at a position; the twentieth page is the last. */
    private static ServerResponse page(int position) {
        String token = position == PAGES ? "" : new PageToken(ZXID, 1, "/" + position).text();
        return ServerResponse.at(ZXID, new Reply.Scanned(List.of(), token));
    }

    @Test
    void noPageIsReadBeforeTheClientIsReadyForIt() {
        Client client = scan(ScanRequest.newBuilder().setPath("/"));

        assertThat(asked).as("the first, which the transport keeps").hasSize(1);
        for (int taken = 1; taken < PAGES; taken++) {
            client.call.request(1);
            assertThat(client.messages).hasSize(taken);
            assertThat(asked).hasSizeLessThanOrEqualTo(taken + 1);
        }
        client.call.request(1);

        assertThat(client.messages).hasSize(PAGES);
        assertThat(asked).hasSize(PAGES);
        assertThat(client.end).isEqualTo(Status.OK);
    }

    @Test
    void clientWithUnboundedDemandGetsAllPages() {
        Client client = scan(ScanRequest.newBuilder().setPath("/"));
        client.call.request(Integer.MAX_VALUE);

        assertThat(client.messages).hasSize(PAGES);
        assertThat(client.end).isEqualTo(Status.OK);
    }

    @Test
    void allPagesComeFromTheStateOfTheFirst() {
        Client client =
                scan(ScanRequest.newBuilder().setPath("/a").setWithData(true).setPageSize(7));
        client.call.request(PAGES);

        assertThat(asked.get(0).options()).isEqualTo(new ReadOptions(Consistency.LINEARIZABLE, 0));
        assertThat(asked.subList(1, PAGES)).extracting(Request.Read::options).containsOnly(ReadOptions.at(ZXID));
        Query.Scan first = (Query.Scan) asked.get(0).query();
        for (int position = 1; position < PAGES; position++) {
            Query.Scan query = (Query.Scan) asked.get(position).query();
            assertThat(query.at(first.page())).as("all but the page").isEqualTo(first);
            assertThat(query.page().size()).isEqualTo(7);
            assertThat(query.page().token().position()).isEqualTo("/" + position);
        }
        assertThat(client.messages)
                .allSatisfy(message -> assertThat(message.getHeader().getZxid()).isEqualTo(ZXID))
                .allSatisfy(message -> assertThat(message.getNextPageToken()).isEmpty());
    }

    @Test
    void clientCancellationEndsTheScan() {
        Client client = scan(ScanRequest.newBuilder().setPath("/"));
        client.call.request(3);
        int before = asked.size();
        client.call.cancel("enough", null);
        await().atMost(Duration.ofSeconds(30)).until(() -> client.end != null);

        assertThat(asked).hasSize(before);
        assertThat(client.end.getCode()).isEqualTo(Status.Code.CANCELLED);
    }

    @Test
    void aPageWithoutAReaderIsDroppedAndTheNextNotRequested() {
        respondsImmediately = false;
        Client client = scan(ScanRequest.newBuilder().setPath("/"));
        client.call.request(3);
        client.call.cancel("enough", null);
        await().atMost(Duration.ofSeconds(30)).until(() -> client.end != null);
        responses.get(0).complete(page(1));

        assertThat(asked).hasSize(1);
        assertThat(client.messages).isEmpty();
    }

    @Test
    void concurrentScansAreLimited() {
        respondsImmediately = false;
        List<Client> clients = new ArrayList<>();
        for (int scan = 0; scan < SCANS_MAX; scan++) {
            clients.add(scan(ScanRequest.newBuilder().setPath("/")));
        }
        Client tooMany = scan(ScanRequest.newBuilder().setPath("/"));

        assertThat(asked).hasSize(SCANS_MAX);
        assertThat(tooMany.end.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(tooMany.reason()).startsWith("OVERLOADED").contains("retry_after_ms", "limited_by");
        assertThat(clients).allSatisfy(client -> assertThat(client.end).isNull());

        clients.get(0).call.cancel("enough", null);
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            scan(ScanRequest.newBuilder().setPath("/"));
            return asked.size() > SCANS_MAX;
        });
        assertThat(scan(ScanRequest.newBuilder().setPath("/")).reason()).startsWith("OVERLOADED");
    }

    @Test
    void unreadScanIsEvictedForANewScan() {
        List<Client> clients = new ArrayList<>();
        respondsImmediately = false;
        for (int scan = 0; scan < SCANS_MAX; scan++) {
            clients.add(scan(ScanRequest.newBuilder().setPath("/")));
        }
        responses.get(7).complete(page(1));
        time.advance(2_000);

        Client newcomer = scan(ScanRequest.newBuilder().setPath("/"));

        assertThat(newcomer.end).isNull();
        assertThat(asked).hasSize(SCANS_MAX + 1);
        clients.get(7).call.request(1);
        assertThat(clients.remove(7).reason()).startsWith("OVERLOADED");
        assertThat(clients).allSatisfy(client -> assertThat(client.end).isNull());
    }

    @Test
    void clientThatStopsReadingTimesOut() {
        Client client = scan(ScanRequest.newBuilder().setPath("/"));
        client.call.request(1);
        time.advance(ScanCalls.UNREAD_TIMEOUT_MS - 1);
        assertThat(client.end).isNull();

        time.advance(1);

        await().atMost(Duration.ofSeconds(30)).until(() -> client.end != null);
        assertThat(client.end.isOk()).isFalse();
    }

    @Test
    void finishedScansReleaseTheirSlots() {
        for (int scan = 0; scan < 2 * SCANS_MAX; scan++) {
            asked.clear();
            Client client = scan(ScanRequest.newBuilder().setPath("/"));
            client.call.request(PAGES);
            assertThat(client.end).isEqualTo(Status.OK);
        }
    }

    @Test
    void rejectedPageEndsTheScanWithATypedError() {
        respondsImmediately = false;
        Client client = scan(ScanRequest.newBuilder().setPath("/"));
        client.call.request(PAGES);
        responses.get(0).complete(page(1));
        responses.get(1).complete(ServerResponse.at(ZXID, Reply.Rejection.of(RejectionReason.COMPACTED, "too slow")));

        assertThat(client.messages).hasSize(1);
        assertThat(client.end.getCode()).isEqualTo(Status.Code.OUT_OF_RANGE);
        assertThat(client.reason()).isEqualTo("COMPACTED");
    }

    @Test
    void aMalformedScanIsRejectedUnread() {
        Client client = scan(ScanRequest.newBuilder().setPath("no slash"));

        assertThat(client.reason()).isEqualTo("BAD_ARGUMENTS path");
        assertThat(asked).isEmpty();
    }

    private Client scan(ScanRequest.Builder request) {
        Client client = new Client();
        TreeServiceGrpc.newStub(channel).scan(request.build(), client);
        return client;
    }

    /** A client that receives only the messages that the test requests. */
    private static final class Client implements ClientResponseObserver<ScanRequest, ScanResponse> {
        private final List<ScanResponse> messages = new ArrayList<>();
        private ClientCallStreamObserver<ScanRequest> call;
        private Status end;
        private Throwable error;

        @Override
        public void beforeStart(ClientCallStreamObserver<ScanRequest> started) {
            call = started;
            call.disableAutoRequestWithInitial(0);
        }

        @Override
        public void onNext(ScanResponse message) {
            messages.add(message);
        }

        @Override
        public void onError(Throwable cause) {
            error = cause;
            end = Status.fromThrowable(cause);
        }

        @Override
        public void onCompleted() {
            end = Status.OK;
        }

        /** The rejection reason, followed by the metadata keys. */
        String reason() {
            assertThat(error).isInstanceOf(StatusRuntimeException.class);
            try {
                ErrorInfo info = StatusProto.fromThrowable(error).getDetails(0).unpack(ErrorInfo.class);
                return (info.getReason() + " "
                                + String.join(" ", info.getMetadataMap().keySet()))
                        .strip();
            } catch (com.google.protobuf.InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
    }
}
