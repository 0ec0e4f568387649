package io.grove.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.codec.LogCodec;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.peer.v1.Commands;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.peer.v1.Hello;
import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.RatisSettings;
import io.grove.replication.AppliedListener;
import io.grove.replication.FixedSelf;
import io.grove.replication.Leadership;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.MemberStreams;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.StalledException;
import io.grove.replication.TermAck;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.MemberAddress;
import io.grove.server.members.MemberAdministration;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.server.sim.SimTime;
import io.grove.server.testing.AloneInTheLog;
import io.grove.server.testing.NoPeerCalls;
import io.grove.server.testing.SilentLog;
import io.grove.server.testing.TestEnsemble;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.ThreadScheduler;
import io.grove.server.write.PeerInbox;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import io.grove.server.write.WritePause;
import io.grove.testing.Storages;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both ends of the stream between members, over a real connection to the Raft port, without a log. */
class PeerStreamTest {
    static final MemberId LEADER = new MemberId("m2");

    private final Inbox leaderInbox = new Inbox();
    private final Inbox senderInbox = new Inbox();
    private final ThreadScheduler scheduler = new ThreadScheduler("test-ticker");
    private final String members = member(1) + "," + member(2) + "," + member(3);
    private final AtomicInteger rejections = new AtomicInteger();

    @TempDir
    Path directory;

    private RatisNode sender;
    private RatisNode leader;
    private PeerGrpcService service;
    private PeerForwarder forwarder;

    @BeforeEach
    void start() throws Exception {
        startServer("test");
        forwarder = new PeerForwarder(
                config("m1", "test"),
                id -> config("m1", "test").ensemble().address(id).member(),
                new PeerDialer(PeerTls.OFF, PeerRoute.NONE, () -> FixedSelf.anyOf("m1")),
                scheduler,
                new SystemTicker());
        forwarder.onLoss(senderInbox);
        forwarder.onRejection(rejections::incrementAndGet);
        sender = startLog(config("m1", "test"));
        forwarder.openWith(sender.streams());
    }

    @AfterEach
    void stop() {
        forwarder.close();
        sender.close();
        stopServer();
        scheduler.close();
    }

    @Test
    void commandsArriveWholeAndInOrder() {
        List<CommandEnvelope> sent = LongStream.rangeClosed(1, 20_000)
                .mapToObj(PeerStreamTest::envelope)
                .toList();
        for (int i = 0; i < sent.size(); i += 100) {
            assertThat(forwarder.sendCommands(LEADER, sent.subList(i, i + 100))).isTrue();
        }

        await().atMost(TestEnsemble.LONG).until(() -> leaderInbox.commands.size() == sent.size());
        assertThat(leaderInbox.commands).isEqualTo(sent);
    }

    @Test
    void aPauseReachesTheLeader() {
        WritePause pause = new WritePause(new SessionId(3), 120);

        assertThat(forwarder.sendPause(LEADER, pause)).isTrue();

        await().atMost(TestEnsemble.LONG).until(() -> leaderInbox.pauses.contains(pause));
    }

    @Test
    void readIndexRequestsGetResponses() {
        TermAck sender = new TermAck(new MemberId("m1"), 9, 4);
        ReadIndexRequest first = new ReadIndexRequest(1, Set.of(new SessionId(3), new SessionId(5)), sender);
        ReadIndexRequest second = new ReadIndexRequest(2, Set.of(), null);
        forwarder.sendReadIndexRequest(LEADER, first);
        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.points.size() == 1);
        forwarder.sendReadIndexRequest(LEADER, second);
        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.points.size() == 2);

        assertThat(leaderInbox.requests).containsExactly(first, second);
        assertThat(senderInbox.points)
                .containsExactly(
                        new ReadIndexResponse(1, OptionalLong.of(0)), new ReadIndexResponse(2, OptionalLong.empty()));
    }

    @Test
    void activityReportsGetResponses() {
        Set<SessionId> sessions = Set.of(new SessionId(3), new SessionId(5));
        ActivityReport first = new ActivityReport(0, sessions, false, new TermAck(new MemberId("m1"), 9, 4));
        forwarder.sendReport(LEADER, first);
        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.responses.size() == 1);
        ActivityReport second = new ActivityReport(-7, Set.of(), true, null);
        forwarder.sendReport(LEADER, second);
        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.responses.size() == 2);

        assertThat(leaderInbox.reports).containsExactly(first, second);
        assertThat(senderInbox.responses)
                .containsExactly(new Confirmation.Granted(0, sessions), new Confirmation.NotLeading());
    }

    @Test
    void aLossAtTheLeaderIsReportedToTheSender() {
        leaderInbox.isRejecting = true;
        forwarder.sendCommands(LEADER, List.of(envelope(1)));

        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.losses.get() > 0);
        assertThat(leaderInbox.commands).isEmpty();
    }

    @Test
    void aBreakIsReportedAndTheStreamIsReplaced() throws Exception {
        forwarder.sendCommands(LEADER, List.of(envelope(1)));
        await().atMost(TestEnsemble.LONG).until(() -> leaderInbox.commands.size() == 1);

        stopServer();
        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.losses.get() > 0);
        startServer("test");

        await().atMost(TestEnsemble.LONG).until(() -> {
            forwarder.sendCommands(LEADER, List.of(envelope(2)));
            return leaderInbox.commands.size() > 1;
        });
        assertThat(leaderInbox.commands.get(1)).isEqualTo(envelope(2));
    }

    @Test
    void commandsFromAnotherEnsembleAreRejected() throws Exception {
        stopServer();
        startServer("other");

        forwarder.sendCommands(LEADER, List.of(envelope(1)));

        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.losses.get() > 0);
        assertThat(leaderInbox.commands).isEmpty();
    }

    @Test
    void commandsBeyondTheQueueLimitAreRejected() {
        List<CommandEnvelope> many = LongStream.rangeClosed(1, 60_000)
                .mapToObj(PeerStreamTest::envelope)
                .toList();

        assertThat(forwarder.sendCommands(LEADER, many)).isFalse();
    }

    @Test
    void leaderThatDoesNotKnowTheSenderRejectsItsStream() throws Exception {
        leader.streams().accept(serviceKnowing("m3", "test")::serviceFor);

        forwarder.sendCommands(LEADER, List.of(envelope(1)));

        await().atMost(TestEnsemble.LONG).until(() -> senderInbox.losses.get() > 0);
        assertThat(rejections).hasValue(1);
        assertThat(leaderInbox.commands).isEmpty();
        assertThatThrownBy(() -> sender.streams().open(LEADER, hello("m2").toByteArray()))
                .hasMessageContaining("which does not know member m1");
    }

    @Test
    void aStreamForAnotherMemberIsRejected() {
        assertThatThrownBy(() -> sender.streams().open(LEADER, hello("m3").toByteArray()))
                .hasMessageContaining("this is member m2, not m3");
    }

    /** A member of 0.3.0 falls back to the peer port. */
    @Test
    void leaderAlsoAcceptsCommandsAtItsPeerPort() throws Exception {
        GroveConfig config = config("m2", "test");
        ManagedChannel channel = new PeerDialer(PeerTls.OFF, PeerRoute.NONE, () -> FixedSelf.anyOf("m1"))
                .open(config.ensemble().selfAddress().member().peerAddress(), options -> options);
        try (PeerServer server = new PeerServer(config, PeerTls.OFF, FixedSelf.anyOf("m2"), service)) {
            server.start();
            StreamObserver<ForwardRequest> call =
                    PeerServiceGrpc.newStub(channel).forward(new Unread());
            call.onNext(ForwardRequest.newBuilder().setHello(hello("")).build());
            call.onNext(ForwardRequest.newBuilder()
                    .setCommands(Commands.newBuilder().addEnvelopes(LogCodec.encodeEnvelope(envelope(1))))
                    .build());

            await().atMost(TestEnsemble.LONG).until(() -> !leaderInbox.commands.isEmpty());
            assertThat(leaderInbox.commands).containsExactly(envelope(1));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aNetworkFaultIsNotTakenForARejection() {
        List<IOException> faults = List.of(
                new SocketException("Connection reset"),
                new EOFException(),
                new IOException("TLS failed", new SocketTimeoutException()));
        AtomicInteger attempts = failAtFirst(faults, CompletableFuture.completedFuture(null));

        await().atMost(TestEnsemble.LONG).until(() -> {
            forwarder.sendCommands(LEADER, List.of(envelope(1)));
            return !leaderInbox.commands.isEmpty();
        });

        assertThat(attempts).hasValueGreaterThan(faults.size());
        assertThat(rejections).hasValue(0);
    }

    @Test
    void reportsWaitWhileOneStreamAfterTheOtherStalls() {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        AtomicInteger opened = failAtFirst(List.of(new StalledException(800), new StalledException(800)), connected);
        await().atMost(TestEnsemble.LONG).until(() -> {
            forwarder.sendCommands(LEADER, List.of());
            return opened.get() > 2;
        });
        ActivityReport report = new ActivityReport(0, Set.of(), false, null);

        assertThat(forwarder.sendReport(LEADER, report)).isFalse();
        connected.complete(null);
        await().atMost(TestEnsemble.LONG).until(() -> forwarder.sendReport(LEADER, report));
    }

    /**
     * Makes the first attempts to open a stream fail, and later attempts wait for {@code connected}. Returns the
     * attempt counter.
     */
    private AtomicInteger failAtFirst(List<IOException> failures, CompletableFuture<Void> connected) {
        AtomicInteger attempts = new AtomicInteger();
        forwarder.openWith(new MemberStreams() {
            @Override
            public MemberStream open(MemberId member, byte[] handshake) throws IOException {
                int attempt = attempts.getAndIncrement();
                if (attempt < failures.size()) {
                    throw failures.get(attempt);
                }
                connected.join();
                return sender.streams().open(member, handshake);
            }

            @Override
            public void accept(Acceptor acceptor) {}
        });
        return attempts;
    }

    private static Hello hello(String receiver) {
        return Hello.newBuilder()
                .setCluster("test")
                .setMember("m1")
                .setReceiver(receiver)
                .build();
    }

    private void startServer(String cluster) throws Exception {
        service = serviceKnowing("m1", cluster);
        leader = startLog(config("m2", cluster));
        leader.streams().accept(service::serviceFor);
    }

    private PeerGrpcService serviceKnowing(String member, String cluster) {
        return new PeerGrpcService(
                config("m2", cluster).ensemble(),
                leaderInbox,
                new SilentLog(Leadership.UNKNOWN),
                new KnownSuccession(),
                knowing(config(member, cluster).ensemble().selfAddress().member()));
    }

    private void stopServer() {
        leader.close();
    }

    private RatisNode startLog(GroveConfig config) throws Exception {
        GroveConfig.Ensemble ensemble = config.ensemble();
        RatisSettings settings = new RatisSettings(
                ensemble.cluster(),
                ensemble.self(),
                ensemble.members().stream().map(MemberAddress::member).toList(),
                "127.0.0.1",
                Storages.in(directory.resolve(ensemble.cluster() + ensemble.self())),
                // Only the ports are needed, so no election begins.
                RatisSettings.Timing.ofElections(50_000, 60_000),
                PeerTls.OFF,
                PeerRoute.NONE);
        RatisNode node = new RatisNode(
                settings, new Unused(), leadership -> {}, new SimpleMeterRegistry(), why -> {}, FeatureLevel.KNOWN);
        node.start();
        return node;
    }

    static MemberAdministration knowing(Member other) {
        AloneInTheLog known = new AloneInTheLog(other);
        return new MemberAdministration(
                other,
                new SilentLog(Leadership.UNKNOWN),
                known,
                new NoPeerCalls(),
                new SystemTicker(),
                new SimTime(),
                Runnable::run,
                1_000);
    }

    private GroveConfig config(String member, String cluster) {
        try {
            return ConfigLoader.load(List.of(
                            "--cluster=" + cluster,
                            "--member=" + member,
                            "--members=" + members,
                            "--data=unused",
                            "--listen.host=127.0.0.1"))
                    .config();
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    private static String member(int number) {
        return "m" + number + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":" + FreePorts.next();
    }

    static CommandEnvelope envelope(long number) {
        return new CommandEnvelope(new SessionId(7), 1, number, number - 1, Caller.ANONYMOUS, new Command.Barrier());
    }

    private static final class Unused implements AppliedListener {
        @Override
        public void applied(Applied command) {}

        @Override
        public void restored(MachineState state) {}
    }

    private static final class Unread implements StreamObserver<ForwardResponse> {
        @Override
        public void onNext(ForwardResponse response) {}

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }

    static final class Inbox implements PeerInbox {
        final List<CommandEnvelope> commands = java.util.Collections.synchronizedList(new ArrayList<>());
        private final List<ReadIndexRequest> requests = new CopyOnWriteArrayList<>();
        private final List<ActivityReport> reports = new CopyOnWriteArrayList<>();
        private final List<ReadIndexResponse> points = new CopyOnWriteArrayList<>();
        private final List<WritePause> pauses = new CopyOnWriteArrayList<>();
        private final AtomicInteger losses = new AtomicInteger();
        final List<Confirmation> responses = new CopyOnWriteArrayList<>();
        private volatile boolean isRejecting;

        @Override
        public void commandsReceived(List<CommandEnvelope> received, Runnable onLost) {
            if (isRejecting) {
                onLost.run();
            } else {
                commands.addAll(received);
            }
        }

        @Override
        public void pauseReceived(WritePause pause) {
            pauses.add(pause);
        }

        @Override
        public void readIndexRequestReceived(ReadIndexRequest request, Consumer<ReadIndexResponse> response) {
            requests.add(request);
            response.accept(new ReadIndexResponse(
                    request.round(), request.termAck() == null ? OptionalLong.empty() : OptionalLong.of(0)));
        }

        @Override
        public void readIndexResponseReceived(ReadIndexResponse response) {
            points.add(response);
        }

        @Override
        public void reportReceived(ActivityReport report, Consumer<Confirmation> response) {
            reports.add(report);
            response.accept(
                    report.isUrgent()
                            ? new Confirmation.NotLeading()
                            : new Confirmation.Granted(report.stamp(), report.alive()));
        }

        @Override
        public void confirmationReceived(Confirmation response) {
            responses.add(response);
        }

        @Override
        public void commandsLost() {
            losses.incrementAndGet();
        }
    }
}
