package io.grove.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grove.api.internal.net.FreePorts;
import io.grove.peer.v1.Commands;
import io.grove.peer.v1.DescribeMembersRequest;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.peer.v1.Hello;
import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.replication.FixedSelf;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The memory that callers at the peer port can hold. */
class PeerPortMemoryTest {
    private final int port = FreePorts.next();
    private final CompletableFuture<Status.Code> end = new CompletableFuture<>();
    private final ManagedChannel channel = new PeerDialer(PeerTls.OFF, PeerRoute.NONE, () -> FixedSelf.anyOf("m2"))
            .open("127.0.0.1:" + port, options -> options);
    private PeerServer server;

    @BeforeEach
    void start() throws Exception {
        String members = "m1=127.0.0.1:" + FreePorts.next() + ":" + port + ":" + FreePorts.next();
        GroveConfig config = ConfigLoader.load(List.of(
                        "--cluster=test",
                        "--member=m1",
                        "--members=" + members,
                        "--data=unused",
                        "--listen.host=127.0.0.1"))
                .config();
        server = new PeerServer(config, PeerTls.OFF, FixedSelf.anyOf("m1"), new PeerServiceGrpc.PeerServiceImplBase() {
            @Override
            public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> responses) {
                CompletableFuture<Status.Code> requestsEnd = new CompletableFuture<>();
                CompletableFuture<?> _ = requestsEnd.thenRun(responses::onCompleted);
                return until(requestsEnd);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.close();
    }

    @Test
    void callsThatAreNeverFinishedCloseTheirConnection() {
        DescribeMembersRequest request = DescribeMembersRequest.newBuilder()
                .setCluster("x".repeat(1 << 20))
                .build();
        for (int i = 0; i < 40; i++) {
            ClientCalls.asyncClientStreamingCall(
                            channel.newCall(PeerServiceGrpc.getDescribeMembersMethod(), CallOptions.DEFAULT),
                            until(end))
                    .onNext(request);
        }

        assertThat(end).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void memberCanKeepForwardingMaximumSizeCommands() {
        StreamObserver<ForwardRequest> stream = PeerServiceGrpc.newStub(channel).forward(until(end));
        stream.onNext(
                ForwardRequest.newBuilder().setHello(Hello.getDefaultInstance()).build());
        ForwardRequest largest = ForwardRequest.newBuilder()
                .setCommands(Commands.newBuilder().addEnvelopes(ByteString.copyFrom(new byte[31 << 19])))
                .build();
        for (int i = 0; i < 3; i++) {
            stream.onNext(largest);
        }
        stream.onCompleted();

        assertThat(end).succeedsWithin(Duration.ofSeconds(60)).isEqualTo(Status.Code.OK);
    }

    private static <T> StreamObserver<T> until(CompletableFuture<Status.Code> end) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T message) {}

            @Override
            public void onError(Throwable cause) {
                end.complete(Status.fromThrowable(cause).getCode());
            }

            @Override
            public void onCompleted() {
                end.complete(Status.Code.OK);
            }
        };
    }
}
