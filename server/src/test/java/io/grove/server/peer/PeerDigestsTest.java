package io.grove.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.peer.v1.CompareDigestsRequest;
import io.grove.peer.v1.CompareDigestsResponse;
import io.grove.peer.v1.DigestServiceGrpc;
import io.grove.replication.FixedSelf;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.server.digest.DigestExchange;
import io.grove.server.digest.DigestMarks;
import io.grove.server.digest.MemberFacts;
import io.grove.server.sim.SimTime;
import io.grove.server.testing.AloneInTheLog;
import io.grove.server.time.ClockReading;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeerDigestsTest {
    private static final MemberId PEER = new MemberId("m2");
    private static final String GROUP = new UUID(0, 1).toString();
    private static final Duration LONG = Duration.ofSeconds(20);

    private final SimTime time = new SimTime();

    @Test
    void aTimeoutReplacesTheConnection() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        Server silent = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new DigestServiceGrpc.DigestServiceImplBase() {
                    @Override
                    public void compareDigests(
                            CompareDigestsRequest request, StreamObserver<CompareDigestsResponse> out) {
                        // Stays silent, as a member behind a dead connection does.
                    }
                })
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        connections.incrementAndGet();
                        return attributes;
                    }
                })
                .build()
                .start();
        try (PeerDigests digests = digestsAt(silent.getPort())) {
            await().atMost(LONG).until(() -> {
                var unused = digests.ask(PEER, List.of(), false);
                return connections.get() > 1;
            });
        } finally {
            silent.shutdownNow();
        }
    }

    @Test
    void aResponseCarriesTheClockOfItsMember() throws Exception {
        MemberFacts facts = new MemberFacts(1, 0, 0, "", true, Map.of(), true);

        assertThat(ask(new DigestGrpcService(
                                () -> GROUP, new DigestMarks(), () -> facts, Optional::empty, () -> {}, time))
                        .clock())
                .contains(new ClockReading(time.wallMillis(), time.nanos(), time.nanos()));
    }

    @Test
    void anEarlierReleaseSendsNoClock() throws Exception {
        BindableService earlier = new DigestServiceGrpc.DigestServiceImplBase() {
            @Override
            public void compareDigests(CompareDigestsRequest request, StreamObserver<CompareDigestsResponse> out) {
                out.onNext(CompareDigestsResponse.newBuilder().setGroup(GROUP).build());
                out.onCompleted();
            }
        };

        assertThat(ask(earlier).clock()).isEmpty();
    }

    private DigestExchange.Response ask(BindableService service) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service)
                .build()
                .start();
        try (PeerDigests digests = digestsAt(server.getPort())) {
            // The first call of a cold JVM can exceed the deadline.
            return await().ignoreExceptions()
                    .until(() -> digests.ask(PEER, List.of(), false).get(), Objects::nonNull);
        } finally {
            server.shutdownNow();
        }
    }

    private PeerDigests digestsAt(int port) {
        Member peer = new Member(PEER, "127.0.0.1:1", "127.0.0.1:" + port, "127.0.0.1:2");
        PeerDialer dialer = new PeerDialer(PeerTls.OFF, PeerRoute.NONE, () -> FixedSelf.anyOf("m1"));
        return new PeerDigests(new AloneInTheLog(peer), dialer, time);
    }
}
