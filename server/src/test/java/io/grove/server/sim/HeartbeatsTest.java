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
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which requests renew a session at any member, and that a member that cannot serve a session rejects it
 * immediately.
 */
class HeartbeatsTest {
    private static final long TIMEOUT_MS = 1_000;
    private static final long TICK_MS = SimEnsemble.TICK_MS;

    private final SimEnsemble ensemble = new SimEnsemble(1, 100);
    private SimNode follower;
    private SimNode other;

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
        follower = ensemble.nodes().stream()
                .filter(node -> !ensemble.log.leads(node.id()))
                .findFirst()
                .orElseThrow();
        other = ensemble.nodes().stream()
                .filter(node -> node != follower)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void completedWriteRenewsSessionEvenIfMemberIsCutOffBeforeItsNextReport() {
        assertSessionRenewedBy(
                1, new Request.Write(new Command.SetData(new ZnodePath("/"), new byte[1], Expected.ANY), null));
    }

    @Test
    void linearizableReadRenewsSessionEvenIfMemberIsCutOffBeforeItsNextReport() {
        assertSessionRenewedBy(
                0,
                new Request.Read(new Query.Exists(new ZnodePath("/")), new ReadOptions(Consistency.LINEARIZABLE, 0)));
    }

    private void assertSessionRenewedBy(long writeNumber, Request request) {
        SessionStream stream = connect(follower);
        Credential session = open(stream);
        ensemble.time.advance(2 * TICK_MS + TICK_MS - ensemble.time.nowMs() % TICK_MS + 1);

        stream.submit(1, writeNumber, request);
        ensemble.time.advance(TICK_MS / 2);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.ResponseFrame.class);
        ensemble.log.cut(follower.id());

        ensemble.time.advance(TIMEOUT_MS - TICK_MS / 2);
        assertThat(isAlive(session)).isTrue();
        ensemble.time.advance(3 * TICK_MS);
        assertThat(isAlive(session)).isFalse();
    }

    @Test
    void attachRenewsSessionEvenAtAMemberThatDoesNotKnowTheSessionYet() {
        ensemble.log.stall(follower.id());
        open(connect(other)); // From here on the follower lags.
        ensemble.time.advance(2 * SimEnsemble.STALENESS_MAX_MS);
        SessionStream stream = connect(other);
        Credential session = open(stream);
        stream.disconnected();

        for (int i = 0; i < 10; i++) {
            assertRejectedAtOnce(session);
            ensemble.time.advance(TIMEOUT_MS / 2);
        }
        assertThat(isAlive(session)).isTrue();

        Credential guessed = new Credential(session.sessionId(), new byte[32]);
        for (int i = 0; i < 5; i++) {
            assertRejectedAtOnce(guessed);
            ensemble.time.advance(TIMEOUT_MS / 2);
        }
        assertThat(isAlive(session)).isFalse();
    }

    @Test
    void memberWithoutALeaderRejectsSessionsImmediately() {
        Credential session = open(connect(other));
        ensemble.log.dropLeader();
        ensemble.time.advance(10);

        assertRejectedAtOnce(session);
        SessionStream opening = connect(follower);
        opening.open(new OpenSessionParams(TIMEOUT_MS, "test", Map.of()));
        assertNoLeader(opening);
    }

    private void assertRejectedAtOnce(Credential session) {
        SessionStream attaching = connect(follower);
        attaching.attach(session, 0);
        assertNoLeader(attaching);
    }

    private static void assertNoLeader(SessionStream rejected) {
        assertThat(rejected.outbox().poll())
                .isInstanceOfSatisfying(
                        OutboundFrame.Ended.class,
                        ended -> assertThat(ended.rejection().reason()).isEqualTo(RejectionReason.NO_LEADER));
    }

    private SessionStream connect(SimNode to) {
        return to.core().pipeline().streams().connect(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
    }

    private Credential open(SessionStream stream) {
        stream.open(new OpenSessionParams(TIMEOUT_MS, "test", Map.of()));
        ensemble.time.advance(100);
        OutboundFrame.Opened opened = (OutboundFrame.Opened) stream.outbox().poll();
        return new Credential(opened.sessionId(), opened.secret());
    }

    private boolean isAlive(Credential session) {
        return ensemble.oracle.state().sessions().find(session.sessionId()) != null;
    }
}
