package io.grove.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.health.Diagnosis;
import io.grove.peer.v1.CompareDigestsRequest;
import io.grove.peer.v1.CompareDigestsResponse;
import io.grove.peer.v1.DigestServiceGrpc;
import io.grove.replication.Baseline;
import io.grove.replication.FixedSelf;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.Recognition;
import io.grove.server.digest.DigestExchange;
import io.grove.server.digest.DigestMarks;
import io.grove.server.digest.MemberFacts;
import io.grove.server.sim.SimTime;
import io.grove.server.testing.AloneInTheLog;
import io.grove.server.time.ClockReading;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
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
    private final Recognition own = FixedSelf.anyOf("m1");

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
                var _ = digests.ask(PEER, List.of(), false);
                return connections.get() > 1;
            });
        } finally {
            silent.shutdownNow();
        }
    }

    @Test
    void aResponseCarriesTheClockOfItsMember() throws Exception {
        MemberFacts facts = new MemberFacts(1, 0, 0, "", true, Map.of());

        assertThat(ask(new DigestGrpcService(
                                () -> GROUP, new DigestMarks(), () -> facts, Optional::empty, () -> {}, time))
                        .clock())
                .contains(new ClockReading(time.wallMillis(), time.nanos(), time.nanos()));
    }

    @Test
    void memberWithoutAHandshakeIsRejected() throws Exception {
        assertThat(failure(responding(true).bindService()))
                .hasMessageContaining("sent no identity handshake")
                .hasMessageContaining(Baseline.UPGRADE_STEP);
    }

    @Test
    void memberOfRelease02IsRejectedUntilItRuns030() throws Exception {
        assertThat(failure(greeting(responding(false))))
                .hasMessageContaining("member m2 runs a release before 0.3: " + Baseline.UPGRADE_STEP);
        assertThat(callAs(FixedSelf.handshakeOf030("m2"))).contains(Baseline.UPGRADE_STEP);

        assertThat(ask(responding(true)).facts().knownFeatureLevel()).isEqualTo(2);
        assertThat(callAs(FixedSelf.handshakeOf030("m2"))).isEmpty();
    }

    @Test
    void memberOf030IsAcceptedWithoutAWarning() throws Exception {
        assertThat(callAs(FixedSelf.handshakeOf030("m2"))).isEmpty();
        assertThat(ask(responding(true)).facts().knownFeatureLevel()).isEqualTo(2);

        assertThat(own.mismatches()).isZero();
    }

    @Test
    void callerWithoutAHandshakeIsRejected() throws Exception {
        assertThat(callWith(new Metadata())).contains("sent no identity handshake", Baseline.UPGRADE_STEP);
    }

    /** The modules of the two constants cannot see each other. */
    @Test
    void membersAndCommandsNameTheSameUpgradeStep() {
        assertThat(Baseline.UPGRADE_STEP).isEqualTo(Diagnosis.UPGRADE_STEP);
    }

    /** A member that responds as 0.3.0 does, or as 0.2 does. */
    private static BindableService responding(boolean hasPlainLockValues) {
        return new DigestServiceGrpc.DigestServiceImplBase() {
            @Override
            public void compareDigests(CompareDigestsRequest request, StreamObserver<CompareDigestsResponse> out) {
                out.onNext(CompareDigestsResponse.newBuilder()
                        .setGroup(GROUP)
                        .setKnownFeatureLevel(2)
                        .setPlainLockValues(hasPlainLockValues)
                        .build());
                out.onCompleted();
            }
        };
    }

    private static ServerServiceDefinition greeting(BindableService service) {
        return ServerInterceptors.intercept(service, new PeerHandshakeInterceptor(FixedSelf.anyOf("m2")));
    }

    private String callAs(IdentityHandshake caller) throws IOException {
        Metadata headers = new Metadata();
        headers.put(PeerHandshakeInterceptor.HANDSHAKE, caller.encode());
        return callWith(headers);
    }

    /** Calls m1, and returns why the call was rejected; empty if it succeeded. */
    private String callWith(Metadata headers) throws IOException {
        Server server = serve(ServerInterceptors.intercept(responding(true), new PeerHandshakeInterceptor(own)));
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
        try {
            var _ = DigestServiceGrpc.newBlockingStub(channel)
                    .compareDigests(CompareDigestsRequest.getDefaultInstance());
            return "";
        } catch (StatusRuntimeException rejected) {
            return rejected.getMessage();
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static Server serve(ServerServiceDefinition service) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service)
                .build()
                .start();
    }

    /** The first failure that is not a timeout, to which the first call of a cold JVM is prone. */
    private Throwable failure(ServerServiceDefinition service) throws IOException {
        Server server = serve(service);
        try (PeerDigests digests = digestsAt(server.getPort())) {
            return await().atMost(LONG)
                    .until(
                            () -> catchThrowable(
                                    () -> digests.ask(PEER, List.of(), false).get()),
                            failure -> failure == null
                                    || Status.fromThrowable(failure).getCode() != Status.Code.DEADLINE_EXCEEDED);
        } finally {
            server.shutdownNow();
        }
    }

    private DigestExchange.Response ask(BindableService service) throws IOException {
        Server server = serve(greeting(service));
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
        PeerDialer dialer = new PeerDialer(PeerTls.OFF, PeerRoute.NONE, () -> own);
        return new PeerDigests(new AloneInTheLog(peer), dialer, time);
    }
}
