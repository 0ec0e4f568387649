package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.Renewal;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.sim.Nemesis.Fault;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A member needs the leader's confirmation to respond to heartbeats, and to consider itself in contact with the
 * ensemble.
 */
class ConfirmationsTest {
    private static final long TIMEOUT_MS = 10_000;
    private static final long LIMIT_MS = 3_000;
    private static final long TICK_MS = 250;
    private static final long STALENESS_MAX_MS = 5_000;
    private static final int FOREVER_MS = 600_000;
    private static final OutboundFrame SENT_AWAY = new OutboundFrame.Ended(Renewal.UNCONFIRMED);

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(1);

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void eachHeartbeatGetsOneResponseAndIsNotLogged(boolean atLeader) {
        SessionStream stream = connect(node(atLeader));
        open(stream, TIMEOUT_MS);
        long zxid = ensemble.oracle.zxid();

        for (int i = 0; i < 30; i++) {
            stream.heartbeat();
            ensemble.time.advance(100);
        }
        ensemble.time.advance(2 * TICK_MS);

        assertThat(frames(stream)).hasSize(30).containsOnly(new OutboundFrame.Progress(zxid));
        assertThat(ensemble.oracle.zxid()).isEqualTo(zxid);
    }

    @Test
    void aFollowersReportDoesNotWaitForTheLeadersHeartbeats() {
        SessionStream stream = connect(node(false));
        open(stream, TIMEOUT_MS);

        for (int i = 0; i < 30; i++) {
            stream.heartbeat();
            ensemble.time.advance(TICK_MS + 30);
            assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Progress.class);
        }
    }

    @Test
    void theHeartbeatOfAShortSessionDoesNotWaitForATick() {
        SessionStream stream = connect(node(false));
        open(stream, 2_000);

        for (int i = 0; i < 10; i++) {
            stream.heartbeat();
            ensemble.time.advance(60);
            assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Progress.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"CUT_OFF,true", "CUT_OFF,false", "MUTE,false", "DEAF,false"})
    void memberWithoutConfirmationsDisconnectsItsClientsAndLosesContact(Fault fault, boolean atLeader) {
        SimNode node = node(atLeader);
        SessionStream stream = connect(node);
        Credential session = open(stream, TIMEOUT_MS);
        new Nemesis(ensemble).inflict(fault, node, FOREVER_MS);

        stream.heartbeat();
        CompletableFuture<ServerResponse> call = node.core().pipeline().unary().keepAlive(session, FOREVER_MS);
        ensemble.time.advance(LIMIT_MS - 1);
        assertThat(frames(stream)).isEmpty();
        assertThat(call).isNotDone();

        ensemble.time.advance(TICK_MS + 1);
        assertThat(frames(stream)).containsExactly(SENT_AWAY);
        assertThat(call)
                .isCompletedWithValueMatching(response -> response.reply().equals(Renewal.UNCONFIRMED));
        SessionStream again = connect(node);
        again.attach(session, 0);
        assertThat(frames(again)).containsExactly(SENT_AWAY);

        ensemble.time.advance(STALENESS_MAX_MS - LIMIT_MS);
        assertThat(node.core().isInContact()).isFalse();
        assertThat(node.core().staleMs()).isGreaterThan(STALENESS_MAX_MS);

        ensemble.heal();
        ensemble.time.advance(3 * TICK_MS);
        assertThat(node.core().isInContact()).isTrue();
    }

    @Test
    void aStreamStaysThroughAnElection() {
        SessionStream stream = connect(node(false));
        open(stream, TIMEOUT_MS);

        stream.heartbeat();
        ensemble.log.dropLeader();
        ensemble.time.advance(1_000);
        assertThat(frames(stream)).isEmpty();
        ensemble.log.elect();
        ensemble.time.advance(TIMEOUT_MS / 3);

        assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Progress.class);
    }

    /**
     * A ZooKeeper client treats a watch event as proof that its session is alive, and would wait two thirds of the
     * timeout from then.
     */
    @Test
    void silentZooKeeperClientThatReceivesEventsIsDisconnectedInTime() {
        SessionStream stream = node(false)
                .core()
                .pipeline()
                .streams()
                .connectUnnumbered(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
        open(stream, TIMEOUT_MS);
        ZnodePath root = new ZnodePath("/");
        stream.submit(1, 0, new Request.Read(new Query.Exists(root), new ReadOptions(Consistency.SESSION, 0), 1));
        ensemble.time.advance(TIMEOUT_MS / 2);
        Request write = new Request.Write(new Command.SetData(root, new byte[1], Expected.ANY), null);
        var _ = node(true).core().pipeline().unary().submitUnary(write, Caller.ANONYMOUS, FOREVER_MS);
        ensemble.time.advance(TICK_MS);
        assertThat(frames(stream)).last().isInstanceOf(OutboundFrame.Events.class);

        ensemble.time.advance(TIMEOUT_MS / 4);

        assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Ended.class);
    }

    @Test
    void pendingHeartbeatFailsWithSessionExpiredWhenTheSessionCloses() {
        SimNode follower = node(false);
        Credential session = open(connect(follower), TIMEOUT_MS);
        ensemble.peers.lossProbability(1); // The leader cannot confirm the heartbeat before the close.

        CompletableFuture<ServerResponse> call =
                follower.core().pipeline().unary().keepAlive(session, FOREVER_MS);
        CompletableFuture<ServerResponse> closing =
                node(true).core().pipeline().unary().closeSession(session, Caller.ANONYMOUS, FOREVER_MS);
        ensemble.time.advance(TICK_MS);
        ensemble.peers.lossProbability(0);
        ensemble.time.advance(2 * TICK_MS);

        assertThat(closing).isCompletedWithValueMatching(response -> !response.isRejected());
        assertThat(call)
                .isCompletedWithValueMatching(response -> response.reply() instanceof Reply.Rejection rejection
                        && rejection.reason() == RejectionReason.SESSION_EXPIRED);
    }

    /** A copy would occupy the slow disk or link that the next write needs. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aSlowWriteKeepsItsClientAndIsLoggedOnce(boolean atLeader) {
        SessionStream stream = connect(node(atLeader));
        open(stream, TIMEOUT_MS);
        long zxid = ensemble.oracle.zxid();
        ensemble.log.commitDelayMs(3_000);

        stream.submit(1, 1, new Request.Write(new Command.SetData(ZnodePath.ROOT, new byte[1], Expected.ANY), null));
        ensemble.time.advance(8_000);

        assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.ResponseFrame.class);
        assertThat(ensemble.oracle.zxid()).isEqualTo(zxid + 1);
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

    private Credential open(SessionStream stream, long timeoutMs) {
        stream.open(new OpenSessionParams(timeoutMs, "test", Map.of()));
        ensemble.time.advance(100);
        OutboundFrame.Opened opened = (OutboundFrame.Opened) stream.outbox().poll();
        return new Credential(opened.sessionId(), opened.secret());
    }

    static List<OutboundFrame> frames(SessionStream stream) {
        List<OutboundFrame> frames = new ArrayList<>();
        for (OutboundFrame frame = stream.outbox().poll();
                frame != null;
                frame = stream.outbox().poll()) {
            frames.add(frame);
        }
        return frames;
    }
}
