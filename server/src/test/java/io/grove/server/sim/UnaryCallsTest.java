package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.replication.MemberId;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnaryCallsTest {
    private static final long WAIT_MS = 500;

    private final SimEnsemble ensemble = new SimEnsemble(1, 100);

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
    }

    @Test
    void writeSucceedsAtAnyMember() {
        for (int member = 0; member < 3; member++) {
            ServerResponse response = done(submit(member, create("/m" + member, CreateMode.PERSISTENT, null)));
            assertThat(response.reply()).isInstanceOf(Reply.Written.class);
            assertThat(response.zxid()).isEqualTo(response.writeZxid());
        }
    }

    @Test
    void writeWithoutALeaderFailsWithNoLeaderAndIsNeverApplied() {
        ensemble.log.dropLeader();
        ensemble.time.advance(10);
        long zxid = ensemble.oracle.zxid();

        ServerResponse response = done(submit(0, create("/a", CreateMode.PERSISTENT, null)));

        assertThat(reason(response)).isEqualTo(RejectionReason.NO_LEADER);
        ensemble.log.elect();
        ensemble.time.advance(3_000);
        assertThat(ensemble.oracle.state().tree().find(new ZnodePath("/a"))).isNull();
        assertThat(ensemble.oracle.zxid()).isGreaterThanOrEqualTo(zxid);
    }

    @Test
    void withoutLeaderStaleReadsContinueAndOthersAreRejected() {
        ensemble.log.dropLeader();
        ensemble.time.advance(3_000);

        assertThat(done(submit(0, exists(Consistency.STALE, 0))).isRejected()).isFalse();
        assertThat(reason(done(submit(0, exists(Consistency.SESSION, 0)))))
                .isEqualTo(RejectionReason.STALE_READ_REFUSED);
        assertThat(reason(done(submit(0, exists(Consistency.LINEARIZABLE, 0))))).isEqualTo(RejectionReason.NO_LEADER);
    }

    @Test
    void aMemberThatCannotFollowItsLeaderDoesNotClaimToBeFresh() {
        int follower = ensemble.ids.indexOf(anyFollower());
        ensemble.log.stall(ensemble.ids.get(follower));
        done(submit(ensemble.ids.indexOf(leader()), create("/a", CreateMode.PERSISTENT, null)));
        ensemble.time.advance(SimEnsemble.STALENESS_MAX_MS);

        assertThat(reason(done(submit(follower, exists(Consistency.SESSION, 0)))))
                .isEqualTo(RejectionReason.STALE_READ_REFUSED);
        assertThat(done(submit(follower, exists(Consistency.STALE, 0))).isRejected())
                .isFalse();

        ensemble.log.heal(ensemble.ids.get(follower));
        ensemble.time.advance(1_000);
        assertThat(done(submit(follower, exists(Consistency.SESSION, 0))).isRejected())
                .isFalse();
    }

    /** If the member served stale reads during the replay, it would report long-acknowledged znodes as missing. */
    @Test
    void memberReplayingItsLogRejectsStaleReads() {
        ensemble.log.replay(ensemble.ids.get(0), true);
        assertThat(reason(done(submit(0, exists(Consistency.STALE, 0))))).isEqualTo(RejectionReason.STALE_READ_REFUSED);

        ensemble.log.replay(ensemble.ids.get(0), false);
        assertThat(done(submit(0, exists(Consistency.STALE, 0))).isRejected()).isFalse();
    }

    @Test
    void waitingForAZxidHasALimit() {
        ServerResponse response = done(submit(0, exists(Consistency.STALE, 1_000_000)));
        assertThat(reason(response)).isEqualTo(RejectionReason.STALE_READ_REFUSED);
        assertThat(ensemble.cores.get(0).counts().requestsInFlight()).isZero();
    }

    @Test
    void writeAtAPartitionedMemberFailsWithOutcomeUnknown() {
        MemberId follower = anyFollower();
        ensemble.log.cut(follower);

        ServerResponse response =
                done(submit(ensemble.ids.indexOf(follower), create("/a", CreateMode.PERSISTENT, null)));

        assertThat(reason(response)).isEqualTo(RejectionReason.OUTCOME_UNKNOWN);
    }

    private MemberId leader() {
        return ensemble.ids.stream().filter(ensemble.log::leads).findFirst().orElseThrow();
    }

    private MemberId anyFollower() {
        return ensemble.ids.stream()
                .filter(id -> !ensemble.log.leads(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anEphemeralNeedsASessionAndItsSecret() {
        assertThat(reason(done(submit(0, create("/e", CreateMode.EPHEMERAL, null)))))
                .isEqualTo(RejectionReason.BAD_ARGUMENTS);

        Reply.SessionOpened opened = (Reply.SessionOpened) done(ensemble.cores
                        .get(1)
                        .pipeline()
                        .unary()
                        .openSession(new OpenSessionParams(99_999, "test", Map.of()), Caller.ANONYMOUS, WAIT_MS))
                .reply();
        assertThat(opened.timeoutMs()).isEqualTo(SimEnsemble.SESSION_TIMEOUT_MS);
        Credential wrong = new Credential(opened.sessionId(), new byte[32]);
        Credential right = new Credential(opened.sessionId(), opened.secret());
        assertThat(reason(done(submit(0, create("/e", CreateMode.EPHEMERAL, wrong)))))
                .isEqualTo(RejectionReason.WRONG_SECRET);
        assertThat(done(submit(0, create("/e", CreateMode.EPHEMERAL, right))).reply())
                .isInstanceOf(Reply.Written.class);
        assertThat(done(ensemble.cores.get(2).pipeline().unary().keepAlive(right, WAIT_MS))
                        .reply())
                .isInstanceOf(Reply.KeptAlive.class);

        assertThat(done(ensemble.cores.get(0).pipeline().unary().closeSession(right, Caller.ANONYMOUS, WAIT_MS))
                        .reply())
                .isInstanceOf(Reply.SessionClosed.class);
        assertThat(ensemble.oracle.state().tree().find(new ZnodePath("/e"))).isNull();
        assertThat(reason(done(ensemble.cores.get(1).pipeline().unary().keepAlive(right, WAIT_MS))))
                .isEqualTo(RejectionReason.SESSION_EXPIRED);
    }

    @Test
    void aSessionThatIsKeptAliveByCallsLivesAndThenExpires() {
        Reply.SessionOpened opened = (Reply.SessionOpened) done(ensemble.cores
                        .get(0)
                        .pipeline()
                        .unary()
                        .openSession(new OpenSessionParams(10, "test", Map.of()), Caller.ANONYMOUS, WAIT_MS))
                .reply();
        Credential credential = new Credential(opened.sessionId(), opened.secret());
        for (int i = 0; i < 10; i++) {
            done(ensemble.cores.get(i % 3).pipeline().unary().keepAlive(credential, WAIT_MS));
        }
        assertThat(ensemble.oracle.state().sessions().find(opened.sessionId())).isNotNull();

        ensemble.time.advance(2_000);
        assertThat(ensemble.oracle.closeReason(opened.sessionId())).isEqualTo(Command.CloseReason.EXPIRED);
    }

    private CompletableFuture<ServerResponse> submit(int member, Request request) {
        return ensemble.cores.get(member).pipeline().unary().submitUnary(request, Caller.ANONYMOUS, WAIT_MS);
    }

    private ServerResponse done(CompletableFuture<ServerResponse> future) {
        ensemble.time.advance(WAIT_MS);
        assertThat(future).isCompleted();
        return future.join();
    }

    private static RejectionReason reason(ServerResponse response) {
        assertThat(response.reply()).isInstanceOf(Reply.Rejection.class);
        return ((Reply.Rejection) response.reply()).reason();
    }

    private static Request create(String path, CreateMode mode, Credential owner) {
        return new Request.Write(new Command.Create(path, null, mode, SessionId.NONE), owner);
    }

    private static Request exists(Consistency consistency, long minZxid) {
        return new Request.Read(new Query.Exists(ZnodePath.ROOT), new ReadOptions(consistency, minZxid));
    }
}
