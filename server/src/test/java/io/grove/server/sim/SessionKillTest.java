package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.FeatureLevel;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.ZnodePath;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A killed session is over for its client at once, but keeps its ephemerals while the client may have a lease. */
class SessionKillTest {
    private static final long TIMEOUT_MS = 10_000;
    private static final long SOON_MS = 300;
    private static final String LOCK = "/lock";

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(1, FeatureLevel.BASELINE, config -> config);
    private Credential session;

    @BeforeEach
    void openASession() {
        ensemble.time.advance(2_000);
        reply(pipeline().unary().raiseFeatureLevel(FeatureLevel.ACCESS, Caller.ENSEMBLE, 1_000));
        Reply.SessionOpened opened = (Reply.SessionOpened) reply(pipeline()
                .unary()
                .openSession(new OpenSessionParams(TIMEOUT_MS, "", Map.of()), Caller.ANONYMOUS, 1_000));
        session = new Credential(opened.sessionId(), opened.secret());
    }

    @Test
    void theEphemeralsLastAsLongAsTheLeaseAlthoughTheClientKeepsTrying() {
        lock();
        SessionStream stream = attach();
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);

        assertThat(kill(false)).isInstanceOf(Reply.SessionClosed.class);

        assertEnded(stream, RejectionReason.SESSION_EXPIRED);
        assertRejected(create("/late"), RejectionReason.SESSION_EXPIRED);
        for (long ms = 3 * SOON_MS; ms < TIMEOUT_MS - 2 * SOON_MS; ms += 2 * SOON_MS) {
            assertEnded(attach(), RejectionReason.NO_LEADER);
            assertThat(kill(false)).isInstanceOf(Reply.SessionClosed.class);
        }
        assertThat(isLocked()).isTrue();
        ensemble.time.advance(3 * SOON_MS);
        assertThat(isLocked()).isFalse();
        assertEnded(attach(), RejectionReason.SESSION_EXPIRED);
    }

    @Test
    void aNewLeaderWaitsForTheLeaseAndRenewsNothing() {
        lock();
        kill(false);

        ensemble.log.dropLeader();
        ensemble.nodes().forEach(node -> {
            node.crash();
            node.restart();
        });
        ensemble.heal();
        ensemble.time.advance(TIMEOUT_MS - 1_000);

        assertThat(isLocked()).isTrue();
        assertEnded(attach(), RejectionReason.NO_LEADER);
        ensemble.time.advance(3_000);
        assertThat(isLocked()).isFalse();
    }

    @Test
    void onlyTheClientCanConfirm() {
        lock();
        kill(false);

        Credential guessed = new Credential(session.sessionId(), new byte[16]);
        assertRejected(
                reply(pipeline().unary().closeSession(guessed, Caller.ANONYMOUS, 1_000)), RejectionReason.WRONG_SECRET);
        assertThat(isLocked()).isTrue();
        reply(pipeline().unary().closeSession(session, Caller.ANONYMOUS, 1_000));
        assertThat(isLocked()).isFalse();
    }

    @Test
    void anImmediateKillEndsTheWait() {
        lock();
        kill(false);

        kill(true);

        assertThat(isLocked()).isFalse();
    }

    @Test
    void aSessionWithoutEphemeralsIsClosedAtOnce() {
        finishUpgrade();

        kill(false);

        assertThat(ensemble.oracle.state().sessions().find(session.sessionId())).isNull();
    }

    @Test
    void onlyAnImmediateKillWorksBeforeTheUpgradeIsFinished() {
        assertRejected(kill(false), RejectionReason.UPGRADE_NOT_FINISHED);
        assertThat(kill(true)).isInstanceOf(Reply.SessionClosed.class);
    }

    private void finishUpgrade() {
        reply(pipeline().unary().raiseFeatureLevel(FeatureLevel.ONE_HOLDER, Caller.ENSEMBLE, 1_000));
    }

    private void lock() {
        finishUpgrade();
        assertThat(create(LOCK)).isInstanceOf(Reply.Written.class);
    }

    private Reply create(String path) {
        Request write = new Request.Write(UnaryScene.create(path, CreateMode.EPHEMERAL), session);
        return reply(pipeline().unary().submitUnary(write, Caller.ANONYMOUS, 1_000));
    }

    private boolean isLocked() {
        return ensemble.oracle.state().tree().find(new ZnodePath(LOCK)) != null;
    }

    private Reply kill(boolean isNow) {
        return reply(pipeline().unary().killSession(session.sessionId(), isNow, Caller.ENSEMBLE, 1_000));
    }

    /** Attaches as a ZooKeeper client, which learns of the expiry only when its ephemerals are gone. */
    private SessionStream attach() {
        SessionStream stream =
                pipeline().streams().connectUnnumbered(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
        stream.attach(session, 0);
        ensemble.time.advance(SOON_MS);
        return stream;
    }

    private static void assertEnded(SessionStream stream, RejectionReason reason) {
        assertThat(stream.outbox().poll())
                .isInstanceOfSatisfying(OutboundFrame.Ended.class, ended -> assertRejected(ended.rejection(), reason));
    }

    private static void assertRejected(Reply reply, RejectionReason reason) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(reason));
    }

    private RequestPipeline pipeline() {
        return ensemble.nodes().stream()
                .filter(node -> !ensemble.leads(node))
                .findFirst()
                .orElseThrow()
                .core()
                .pipeline();
    }

    private Reply reply(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(SOON_MS);
        assertThat(call).isDone();
        return call.join().reply();
    }
}
