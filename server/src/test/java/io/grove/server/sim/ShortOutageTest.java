package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.config.Settings;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.read.ContactMonitor;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.Renewal;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.sim.Nemesis.Fault;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client stays at its member through an outage for as long as its session timeout allows, and no longer. */
class ShortOutageTest {
    private static final long LONG_TIMEOUT_MS = 30_000;
    private static final long TICK_MS = 250;
    private static final Request READ =
            new Request.Read(new Query.Exists(ZnodePath.ROOT), new ReadOptions(Consistency.SESSION, 0));

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(
            1,
            config ->
                    config.with(Settings.SESSION_TIMEOUT_MAX, LONG_TIMEOUT_MS).with(Settings.REQUEST_TIMEOUT, 4_000L));
    private SimNode follower;
    private long lastXid;

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
        follower = node(false);
    }

    @ParameterizedTest
    @CsvSource({"10000,2500", "30000,8000"})
    void idleClientStaysThroughAnOutageThatBeginsWithItsHeartbeat(long timeoutMs, long outageMs) {
        SessionStream stream = open(ClientKind.GROVE, timeoutMs);

        ensemble.log.dropLeader();
        stream.heartbeat();
        ensemble.time.advance(outageMs);
        assertThat(frames(stream)).isEmpty();
        recover();

        assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Progress.class);
    }

    @ParameterizedTest
    @CsvSource({"GROVE,10000,5", "ZOOKEEPER,10000,5", "GROVE,30000,8", "ZOOKEEPER,30000,8"})
    void busyClientStaysAndAllItsReadsSucceed(ClientKind kind, long timeoutMs, int outageSeconds) {
        SessionStream stream = open(kind, timeoutMs);
        readEverySecond(stream, 1);

        ensemble.log.dropLeader();
        readEverySecond(stream, outageSeconds);
        recover();

        assertThat(frames(stream))
                .hasSize(1 + outageSeconds)
                .allMatch(frame -> frame instanceof OutboundFrame.ResponseFrame responded
                        && !responded.response().isRejected());
    }

    @Test
    void readWithoutContactWaitsForCurrentData() {
        SessionStream stream = open(ClientKind.ZOOKEEPER, LONG_TIMEOUT_MS);
        ensemble.log.cut(follower.id());
        var _ = node(true).core().pipeline().unary().markTime(1_000);
        ensemble.time.advance(6_000);
        long zxid = ensemble.oracle.zxid();

        readEverySecond(stream, 1);
        assertThat(frames(stream)).isEmpty();
        recover();

        assertThat(frames(stream))
                .singleElement()
                .isInstanceOfSatisfying(
                        OutboundFrame.ResponseFrame.class,
                        frame -> assertThat(frame.response().zxid()).isGreaterThanOrEqualTo(zxid));
    }

    @Test
    void partitionedMemberDisconnectsAnIdleZooKeeperClientWithinTenSeconds() {
        SessionStream zooKeeper = open(ClientKind.ZOOKEEPER, LONG_TIMEOUT_MS);
        SessionStream grove = open(ClientKind.GROVE, LONG_TIMEOUT_MS);
        ensemble.time.advance(12_000);

        ensemble.log.cut(follower.id());
        ensemble.time.advance(8_000);
        assertThat(frames(zooKeeper)).isEmpty();
        ensemble.time.advance(2_000);

        assertThat(frames(zooKeeper)).containsExactly(new OutboundFrame.Ended(Renewal.UNCONFIRMED));
        assertThat(frames(grove)).isEmpty();
    }

    /** Responses hide the partition from the client, so its member has to disconnect it. */
    @ParameterizedTest
    @CsvSource({"4000", "10000", "30000"})
    void busyClientOfAPartitionedMemberLeavesWithAThirdOfItsTimeout(long timeoutMs) {
        SessionStream stream = open(ClientKind.ZOOKEEPER, timeoutMs);
        ensemble.time.repeat(stream::alive, 100);
        ensemble.time.advance(1_000);

        ensemble.log.cut(follower.id());
        ensemble.time.advance(timeoutMs * 2 / 3);

        assertThat(frames(stream)).containsExactly(new OutboundFrame.Ended(Renewal.UNCONFIRMED));
    }

    /** Such a member cannot store its successor's term, so it learns of no leader. */
    @Test
    void leaderWhoseDiskStallsDisconnectsItsClientsWhenItLosesContact() {
        SimNode leader = node(true);
        SessionStream stream = connect(leader, ClientKind.ZOOKEEPER);
        credential(stream, LONG_TIMEOUT_MS);

        new Nemesis(ensemble).inflict(Fault.DISK_STALL, leader, 60_000);
        ensemble.time.advance(7_000);

        assertThat(frames(stream)).containsExactly(new OutboundFrame.Ended(ContactMonitor.BEHIND));
    }

    /** A rejected client would go on to the leader, which is ready first. */
    @Test
    void followerThatIsAboutToRegainContactKeepsAReconnectingClient() {
        Credential session = credential(connect(node(true), ClientKind.GROVE), LONG_TIMEOUT_MS);
        ensemble.log.dropLeader();
        ensemble.time.advance(6_000);
        ensemble.log.elect();
        ensemble.time.advance(1);
        assertThat(node(false).core().isInContact()).isFalse();

        SessionStream stream = connect(node(false), ClientKind.GROVE);
        stream.attach(session, 0);
        ensemble.time.advance(2 * TICK_MS);

        assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Opened.class);
    }

    @Test
    void followerThatFailsToRegainContactRejectsAReconnectingClientSoon() {
        Credential session = credential(connect(node(true), ClientKind.GROVE), LONG_TIMEOUT_MS);
        SimNode former = node(true);
        ensemble.log.dropLeader();
        ensemble.time.advance(6_000);
        // The fault elects a leader at random, and has no effect on the streams that are open to the former one.
        do {
            new Nemesis(ensemble).inflict(Fault.UNDIALABLE, follower, 60_000);
        } while (ensemble.leads(former));
        ensemble.time.advance(1);

        SessionStream stream = connect(node(false), ClientKind.GROVE);
        stream.attach(session, 0);
        ensemble.time.advance(4 * TICK_MS);

        assertThat(frames(stream)).containsExactly(new OutboundFrame.Ended(ContactMonitor.BEHIND));
    }

    /** The attach of a client that has given up would take the session away from its next connection. */
    @Test
    void waitingAttachIsDroppedWithItsConnection() {
        SessionStream current = connect(node(true), ClientKind.GROVE);
        Credential session = credential(current, LONG_TIMEOUT_MS);
        follower.stop();
        ensemble.time.advance(6_000);
        follower.resume();

        SessionStream abandoned = connect(follower, ClientKind.GROVE);
        abandoned.attach(session, 0);
        assertThat(frames(abandoned)).isEmpty();
        abandoned.disconnected();
        ensemble.time.advance(4 * TICK_MS);

        assertThat(frames(current)).isEmpty();
    }

    private void readEverySecond(SessionStream stream, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(stream.submit(++lastXid, 0, READ)).isNull();
            ensemble.time.advance(1_000);
        }
    }

    private void recover() {
        ensemble.heal();
        ensemble.time.advance(4 * TICK_MS);
    }

    private SimNode node(boolean leads) {
        return ensemble.nodes().stream()
                .filter(node -> ensemble.leads(node) == leads)
                .findFirst()
                .orElseThrow();
    }

    private SessionStream connect(SimNode to, ClientKind kind) {
        RequestPipeline pipeline = to.core().pipeline();
        return kind == ClientKind.GROVE
                ? pipeline.streams().connect(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE)
                : pipeline.streams().connectUnnumbered(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
    }

    private SessionStream open(ClientKind kind, long timeoutMs) {
        SessionStream stream = connect(follower, kind);
        credential(stream, timeoutMs);
        return stream;
    }

    private Credential credential(SessionStream stream, long timeoutMs) {
        stream.open(new OpenSessionParams(timeoutMs, "test", Map.of()));
        ensemble.time.advance(2 * TICK_MS);
        OutboundFrame.Opened opened = (OutboundFrame.Opened) stream.outbox().poll();
        return new Credential(opened.sessionId(), opened.secret());
    }

    private static List<OutboundFrame> frames(SessionStream stream) {
        return ConfirmationsTest.frames(stream);
    }
}
