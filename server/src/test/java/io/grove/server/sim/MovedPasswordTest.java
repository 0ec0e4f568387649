package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.machine.StateDigest;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.read.ContactMonitor;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.MovedPassword;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.session.SecretHash;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A session from ZooKeeper loses the password that follows from its id, and its client never loses the session. */
class MovedPasswordTest {
    private static final SessionId MOVED = new SessionId(0x0100_0000_0001_0000L);
    private static final byte[] DERIVED = MovedPassword.derived(MOVED);
    private static final long TIMEOUT_MS = 20_000;
    private static final long SOON_MS = 300;

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(1, FeatureLevel.BASELINE, config -> config);
    private SimNode leader;
    private SimNode follower;

    @BeforeEach
    void moveASession() {
        ensemble.time.advance(2_000);
        for (SimNode node : ensemble.nodes()) {
            if (ensemble.leads(node)) {
                leader = node;
            } else {
                follower = node;
            }
        }
        raiseLevel(FeatureLevel.ACCESS);
        MoveEdit.PutSession session = new MoveEdit.PutSession(MOVED, TIMEOUT_MS, SecretHash.of(DERIVED));
        MoveEdit.PutZnode root = untouched("/");
        MoveEdit.PutZnode quotas = untouched("/zookeeper/quota");
        long digest = StateDigest.moved(session) + StateDigest.moved(root, 1) + StateDigest.moved(quotas, 0);
        Command move = new Command.Move(
                new MoveProgress(1, 1, 1, true), List.of(session, root, quotas), OptionalLong.of(digest));
        succeed(pipeline().unary().move(move, Caller.ENSEMBLE, 1_000));
    }

    private static MoveEdit.PutZnode untouched(String path) {
        Stat stat = new Stat(0, 0, 0, 0, 0, 0, 0, 0, SessionId.NONE, 0, 0, NodeKind.PERSISTENT, 0);
        return new MoveEdit.PutZnode(new ZnodePath(path), stat, Acl.OPEN, new byte[0]);
    }

    @Test
    void aPingEndsTheOldPasswordOnEveryMemberAndAfterARestart() {
        raiseLevel(FeatureLevel.SESSION_SECRETS);
        SessionStream stream = attach(leader, DERIVED);
        byte[] offered = opened(stream).secret();

        stream.heartbeat();
        ensemble.time.advance(SOON_MS);
        follower.crash();
        follower.restart();
        ensemble.time.advance(2_000);

        assertThat(offered).hasSameSizeAs(DERIVED).isNotEqualTo(DERIVED);
        ensemble.nodes().forEach(node -> assertWrong(attach(node, DERIVED)));
        assertThat(opened(attach(follower, offered)).secret()).isNull();
    }

    @Test
    void aBusyClientThatNeverPingsEndsTheOldPasswordAfterItsTimeout() {
        raiseLevel(FeatureLevel.SESSION_SECRETS);
        SessionStream stream = attach(follower, DERIVED);
        byte[] offered = opened(stream).secret();

        for (int number = 1; number <= 4; number++) {
            assertThat(hasPassword(DERIVED)).isTrue();
            assertThat(stream.submit(number, number, new Request.Write(States.create("/n" + number, null), null)))
                    .isNull();
            ensemble.time.advance(TIMEOUT_MS / 3);
        }

        assertThat(hasPassword(offered)).isTrue();
    }

    @Test
    void aClientKeepsItsSessionWhicheverResponseItHasReceived() {
        raiseLevel(FeatureLevel.SESSION_SECRETS);
        byte[] lost = opened(attach(leader, DERIVED)).secret();
        byte[] received = opened(attach(follower, DERIVED)).secret();
        byte[] late = opened(attach(leader, DERIVED)).secret();

        assertThat(opened(attach(follower, received)).secret()).isNull();

        List.of(DERIVED, lost, late).forEach(password -> assertWrong(attach(leader, password)));
        assertThat(hasPassword(received)).isTrue();
    }

    @Test
    void aWrongPasswordReplacesNothing() {
        raiseLevel(FeatureLevel.SESSION_SECRETS);

        assertWrong(attach(leader, new byte[16]));
        assertWrong(attach(leader, new byte[0]));
        assertWrong(attach(leader, MovedPassword.replacement(new SessionId(7), new byte[16])));
        assertThat(hasPassword(DERIVED)).isTrue();
    }

    @Test
    void aSessionThatGroveOpenedKeepsItsPassword() {
        raiseLevel(FeatureLevel.SESSION_SECRETS);
        SessionStream stream = connect(leader);
        stream.open(new OpenSessionParams(TIMEOUT_MS, "test", Map.of()));
        ensemble.time.advance(SOON_MS);
        OutboundFrame.Opened own = opened(stream);

        byte[] madeUp = MovedPassword.replacement(own.sessionId(), new byte[16]);
        assertWrong(attach(leader, new Credential(own.sessionId(), madeUp)));
        assertThat(opened(attach(leader, new Credential(own.sessionId(), own.secret())))
                        .secret())
                .isNull();
    }

    @Test
    void nothingIsOfferedOrReplacedUntilTheUpgradeIsFinished() {
        assertThat(opened(attach(leader, DERIVED)).secret()).isNull();
        assertWrong(attach(leader, MovedPassword.replacement(MOVED, new byte[16])));

        raiseLevel(FeatureLevel.SESSION_SECRETS);

        assertThat(opened(attach(leader, DERIVED)).secret()).isNotNull();
    }

    @Test
    void aMemberThatLagsBehindTheUpgradeLetsTheClientTryAgain() {
        ensemble.log.cut(follower.id());
        raiseLevel(FeatureLevel.SESSION_SECRETS);
        byte[] offered = opened(attach(leader, DERIVED)).secret();

        SessionStream early = attach(follower, offered);
        ensemble.heal();
        ensemble.time.advance(2_000);

        assertThat(early.outbox().poll()).isEqualTo(new OutboundFrame.Ended(ContactMonitor.BEHIND));
        assertThat(opened(attach(follower, offered)).sessionId()).isEqualTo(MOVED);
    }

    private boolean hasPassword(byte[] password) {
        return ensemble.oracle.state().sessions().find(MOVED).hasSecretHash(SecretHash.of(password));
    }

    private SessionStream connect(SimNode node) {
        return node.core()
                .pipeline()
                .streams()
                .connectUnnumbered(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
    }

    private SessionStream attach(SimNode node, byte[] password) {
        return attach(node, new Credential(MOVED, password));
    }

    private SessionStream attach(SimNode node, Credential credential) {
        SessionStream stream = connect(node);
        stream.attach(credential, 0);
        ensemble.time.advance(SOON_MS);
        return stream;
    }

    private static OutboundFrame.Opened opened(SessionStream stream) {
        OutboundFrame first = stream.outbox().poll();
        assertThat(first).isInstanceOf(OutboundFrame.Opened.class);
        return (OutboundFrame.Opened) first;
    }

    private static void assertWrong(SessionStream stream) {
        assertThat(stream.outbox().poll())
                .isInstanceOfSatisfying(
                        OutboundFrame.Ended.class,
                        ended -> assertThat(ended.rejection().reason()).isEqualTo(RejectionReason.WRONG_SECRET));
    }

    private void raiseLevel(int level) {
        succeed(pipeline().unary().raiseFeatureLevel(level, Caller.ENSEMBLE, 1_000));
    }

    private RequestPipeline pipeline() {
        return leader.core().pipeline();
    }

    private void succeed(CompletableFuture<ServerResponse> call) {
        ensemble.time.advance(SOON_MS);
        assertThat(call).isCompletedWithValueMatching(response -> !response.isRejected());
    }
}
