package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.server.config.Settings;
import io.grove.server.leader.SessionExpirer;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.sim.Nemesis.Fault;
import io.grove.testing.States;
import io.grove.tree.Caller;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** DEAD_SESSIONS_EXPIRE: no retry or delay at a member keeps a dead client's session alive beyond the expiry bound. */
class ExpiryBoundTest {
    private static final long TIMEOUT_MS = 10_000;
    private static final long BOUND_MS = 17_000;
    private static final long SOON_MS = 100;
    private static final int SEEDS = 12;

    private SimEnsemble ensemble = ensemble(1);
    private SimNode follower;

    private static SimEnsemble ensemble(long seed) {
        return SimEnsemble.withDefaultTiming(
                seed, config -> config.with(Settings.REQUEST_TIMEOUT, 9_000L).with(Settings.SESSIONS_MAX, 2_000));
    }

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
        follower = node(false);
    }

    /**
     * The leader rejects every read index request of the round, and the follower cannot apply the barrier that would
     * end the round.
     */
    @Test
    void readRoundWithAClosedSessionAtAStalledMemberDoesNotDelayExpiry() {
        SessionStream holder = connect(follower);
        SessionStream job = connect(follower);
        Credential dead = open(holder);
        Credential closed = open(job);
        ensemble.log.stall(follower.id());
        var _ = node(true).core().pipeline().unary().closeSession(closed, Caller.ANONYMOUS, TIMEOUT_MS);
        ensemble.time.advance(SOON_MS);

        holder.submit(1, 0, new Request.Sync());
        job.submit(1, 0, new Request.Sync());

        expiresInTime(dead, 0);
    }

    @Test
    void readRoundWithLostResponsesDoesNotDelayExpiry() {
        SessionStream holder = connect(follower);
        Credential dead = open(holder);
        ensemble.peers.deaf().add(follower.id());

        holder.submit(1, 0, new Request.Sync());
        holder.disconnected();

        expiresInTime(dead, 0);
    }

    @Test
    void writeResentByAStalledMemberDoesNotDelayExpiry() {
        SessionStream holder = connect(follower);
        Credential dead = open(holder);
        ensemble.log.stall(follower.id());

        holder.submit(1, 1, create());

        expiresInTime(dead, 0);
    }

    @Test
    void aWriteThatWaitedBehindAReadIsSentOnlyAfterTheNextFrame() {
        SessionStream holder = connect(follower);
        open(holder);
        ensemble.log.stall(follower.id());
        var _ = node(true).core().pipeline().unary().markTime(TIMEOUT_MS);
        ensemble.time.advance(SOON_MS);
        long znodes = ensemble.oracle.state().tree().znodeCount();
        holder.submit(1, 0, new Request.Sync());
        holder.submit(2, 1, create());
        ensemble.time.advance(7_000);
        ensemble.heal();
        ensemble.time.advance(1_000);
        assertThat(ensemble.oracle.state().tree().znodeCount()).isEqualTo(znodes);

        holder.heartbeat();
        ensemble.time.advance(1_000);

        assertThat(ensemble.oracle.state().tree().znodeCount()).isEqualTo(znodes + 1);
    }

    @Test
    void unreportedHeartbeatDoesNotDelayExpiry() {
        SessionStream holder = connect(follower);
        Credential dead = open(holder);
        ensemble.peers.unsendable().add(follower.id());

        holder.heartbeat();
        ensemble.time.advance(9_000);
        ensemble.heal();

        expiresInTime(dead, 9_000);
    }

    /** A request may wait longer for its confirmation than a heartbeat, and is reported again meanwhile. */
    @Test
    void unconfirmedRequestDoesNotDelayExpiry() {
        SessionStream holder = connect(follower);
        Credential dead = open(holder);
        ensemble.time.advance(1_000);
        holder.alive();
        ensemble.time.advance(500);
        ensemble.peers.deaf().add(follower.id());

        holder.alive();

        ensemble.time.advance(TIMEOUT_MS / 2 + 500);
        assertThat(ConfirmationsTest.frames(holder)).last().isInstanceOf(OutboundFrame.Ended.class);
        expiresInTime(dead, TIMEOUT_MS / 2 + 500);
    }

    @Test
    void attachResentAfterItsClientLeftDoesNotDelayExpiry() {
        Credential dead = open(connect(node(true)));
        ensemble.peers.mute().add(follower.id());
        SessionStream again = connect(follower);

        again.attach(dead, 0);
        again.disconnected();
        ensemble.time.advance(7_500);
        ensemble.heal();

        expiresInTime(dead, 7_500);
    }

    @Test
    void keepAliveWaitingAtALaggingMemberDoesNotDelayExpiry() {
        ensemble.log.stall(follower.id());
        Credential dead = open(connect(node(true)));

        var _ = follower.core().pipeline().unary().keepAlive(dead, TIMEOUT_MS);
        ensemble.time.advance(8_000);
        ensemble.heal();

        expiresInTime(dead, 8_000);
    }

    /** The ZooKeeper port keeps resubmitting a throttled request, and reads no pings meanwhile. */
    @Test
    void aThrottledRequestRenewsItsSessionForHalfTheTimeout() {
        SessionStream holder = connectZooKeeper();
        Credential dead = open(holder);
        CheckedRequest request = holder.check(new Request.WhoAmI());
        ensemble.time.repeat(
                () -> {
                    holder.submit(1, 0, request);
                    holder.throttled();
                    ConfirmationsTest.frames(holder);
                },
                SOON_MS);

        ensemble.time.advance(TIMEOUT_MS * 3 / 2);
        assertThat(ensemble.oracle.closeReason(dead.sessionId())).isNull();
        expiresInTime(dead, TIMEOUT_MS * 3 / 2);
    }

    /** The client treats the response as proof that its session is alive, although the response renewed nothing. */
    @Test
    void silentZooKeeperClientIsDisconnectedAfterALateResponse() {
        ensemble = SimEnsemble.withDefaultTiming(1, config -> config.with(Settings.STALENESS_MAX, 9_000L));
        settle();
        SessionStream holder = connectZooKeeper();
        open(holder);
        ensemble.log.stall(follower.id());
        var _ = node(true).core().pipeline().unary().markTime(TIMEOUT_MS);
        ensemble.time.advance(SOON_MS);
        holder.submit(1, 0, new Request.Sync());
        ensemble.time.advance(6_000);
        ensemble.heal();
        ensemble.time.advance(SOON_MS);
        assertThat(ConfirmationsTest.frames(holder)).anyMatch(OutboundFrame.ResponseFrame.class::isInstance);

        ensemble.time.advance(1_500);

        assertThat(ConfirmationsTest.frames(holder)).last().isInstanceOf(OutboundFrame.Ended.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASH", "CUT_OFF", "DISK_STALL"})
    void massReconnectsDelayExpiryOnlyAfterAMemberHasFailed(Fault fault) {
        SimNode leader = node(true);
        List<SessionStream> streams =
                Stream.generate(() -> connect(follower)).limit(500).toList();
        streams.forEach(stream -> stream.open(new OpenSessionParams(TIMEOUT_MS, "test", Map.of())));
        List<Credential> crowd = streams.stream().map(this::opened).toList();
        crowd.forEach(session -> connect(leader).attach(session, 0));
        ensemble.time.advance(4_000);
        assertThat(leader.core().isExpiryDelayed()).isFalse();

        new Nemesis(ensemble).inflict(fault, follower, 60_000);
        var _ = leader.core().pipeline().unary().markTime(TIMEOUT_MS);
        ensemble.time.advance(5_000);
        crowd.forEach(session -> connect(leader).attach(session, 0));
        ensemble.time.advance(SessionExpirer.MEMBER_SILENCE_MS + 1_000);

        assertThat(leader.core().isExpiryDelayed()).isTrue();
    }

    /**
     * Clients die at random moments during a follower's fault, which ends either before the expiry bound or long after
     * it.
     */
    @ParameterizedTest
    @EnumSource(names = {"CUT_OFF", "MUTE", "DEAF", "DISK_STALL"})
    void sessionsOfClientsThatDieDuringALongFaultExpireInTime(Fault fault) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            ensemble = SimEnsemble.withDefaultTiming(seed);
            settle();
            ensemble.expiries.enforceBound(ensemble.oracle);
            for (int i = 0; i < 6; i++) {
                SimClient client = new SimClient(ensemble);
                Runnable death = ensemble.random.nextBoolean() ? client::kill : client::vanish;
                ensemble.time.schedule(death, 300 + ensemble.random.nextInt(700));
            }
            ensemble.time.advance(300);
            new Nemesis(ensemble).inflict(fault, follower, 1_000 + ensemble.random.nextInt(15_000));
            ensemble.time.advance(20_000);

            assertThat(ensemble.expiries.expiries()).as("seed %d", seed).isPositive();
        }
    }

    private void expiresInTime(Credential session, long passedMs) {
        ensemble.time.advance(BOUND_MS - passedMs);
        assertThat(ensemble.oracle.closeReason(session.sessionId())).isEqualTo(Command.CloseReason.EXPIRED);
    }

    private static Request create() {
        return new Request.Write(States.create("/a", null), null);
    }

    private SimNode node(boolean leads) {
        return ensemble.nodes().stream()
                .filter(node -> ensemble.leads(node) == leads)
                .findFirst()
                .orElseThrow();
    }

    private SessionStream connect(SimNode to) {
        return to.core().pipeline().streams().connect(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
    }

    private SessionStream connectZooKeeper() {
        return follower.core()
                .pipeline()
                .streams()
                .connectUnnumbered(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
    }

    private Credential open(SessionStream stream) {
        stream.open(new OpenSessionParams(TIMEOUT_MS, "test", Map.of()));
        return opened(stream);
    }

    private Credential opened(SessionStream stream) {
        for (int ms = 0; ms < 1_000 && stream.outbox().size() == 0; ms++) {
            ensemble.time.advance(1);
        }
        OutboundFrame.Opened opened = (OutboundFrame.Opened) stream.outbox().poll();
        return new Credential(opened.sessionId(), opened.secret());
    }
}
