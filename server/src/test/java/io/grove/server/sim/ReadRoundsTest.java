package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.write.ReadIndexResponse;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Linearizable reads wait for a read index round that began after they arrived, and write a barrier only when
 * necessary.
 */
class ReadRoundsTest {
    /** Enough time for a write or a few read index rounds, and less than a tick. */
    private static final long SOON_MS = 100;

    private static final long TICK_MS = 250;
    private static final long TIMEOUT_MS = 60_000;

    private final SimEnsemble ensemble = SimEnsemble.withDefaultTiming(1);

    @BeforeEach
    void settle() {
        ensemble.time.advance(2_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readsWriteNothingAndShareTheirRounds(boolean atLeader) {
        long zxid = ensemble.oracle.zxid();
        SimNode node = node(atLeader);

        List<CompletableFuture<ServerResponse>> reads =
                Stream.generate(() -> sync(node)).limit(80).toList();
        ensemble.time.advance(SOON_MS);

        reads.forEach(read -> assertThat(zxidOf(read)).isEqualTo(zxid));
        assertThat(ensemble.oracle.zxid()).isEqualTo(zxid);
    }

    @Test
    void deposedLeaderRespondsOnlyAfterCatchingUp() {
        SimNode old = node(true);
        long written = deposeAndWrite(old);

        CompletableFuture<ServerResponse> read = sync(old);
        ensemble.time.advance(10 * TICK_MS);
        assertThat(read).isNotDone();

        ensemble.heal();
        ensemble.time.advance(TICK_MS);
        assertThat(zxidOf(read)).isGreaterThanOrEqualTo(written);
    }

    @Test
    void deposedLeaderThatTrustsItsRoleWouldReturnStaleData() {
        SimNode old = node(true);
        long written = deposeAndWrite(old);
        ensemble.letLeadersTrustTheirRole();

        CompletableFuture<ServerResponse> read = sync(old);
        ensemble.time.advance(SOON_MS);

        assertThat(zxidOf(read)).isLessThan(written);
    }

    @Test
    void lateReadIndexResponseServesOnlyReadsThatPrecedeItsRequest() {
        SimNode follower = node(false);
        long before = ensemble.oracle.zxid();
        ensemble.peers.deaf().add(follower.id());
        CompletableFuture<ServerResponse> early = sync(follower);
        ensemble.time.advance(SOON_MS);
        CompletableFuture<ServerResponse> late = sync(follower);

        for (int i = 0; i < 2; i++) {
            follower.core().peerInbox().readIndexResponseReceived(new ReadIndexResponse(1, OptionalLong.of(before)));
            ensemble.time.advance(SOON_MS);
        }

        assertThat(zxidOf(early)).isEqualTo(before);
        assertThat(late).isNotDone();
    }

    @Test
    void aReadDoesNotWaitForAnEarlierRoundWhenMembersAreApart() {
        SimNode follower = node(false);
        CompletableFuture<ServerResponse> measured = sync(follower);
        ensemble.time.advance(SOON_MS);
        assertThat(measured).isDone();
        ensemble.peers.deaf().add(follower.id());
        CompletableFuture<ServerResponse> early = sync(follower);
        ensemble.time.advance(20);
        ensemble.peers.heal();

        CompletableFuture<ServerResponse> late = sync(follower);
        ensemble.time.advance(20);

        assertThat(late).isDone();
        assertThat(early).isNotDone();
    }

    @Test
    void followerWaitsUntilItHasAppliedTheReadIndex() {
        SimNode follower = node(false);
        ensemble.log.stall(follower.id());
        long written = write();

        CompletableFuture<ServerResponse> read = sync(follower);
        ensemble.time.advance(SOON_MS);
        assertThat(read).isNotDone();

        ensemble.heal();
        ensemble.time.advance(SOON_MS);
        assertThat(zxidOf(read)).isGreaterThanOrEqualTo(written);
    }

    @Test
    void readIndexRequestIsResentWhenItsResponseIsSilentlyLost() {
        SimNode follower = node(false);
        long zxid = ensemble.oracle.zxid();
        ensemble.peers.deaf().add(follower.id());
        CompletableFuture<ServerResponse> read = sync(follower);
        ensemble.time.advance(SOON_MS);

        ensemble.peers.heal();
        ensemble.time.advance(2 * TICK_MS);

        assertThat(zxidOf(read)).isEqualTo(zxid);
    }

    @Test
    void readsWaitingForALeaderAreServedImmediatelyAfterTheElection() {
        ensemble.log.dropLeader();
        ensemble.time.advance(SOON_MS);
        List<CompletableFuture<ServerResponse>> reads =
                ensemble.nodes().stream().map(ReadRoundsTest::sync).toList();
        ensemble.time.advance(4 * TICK_MS - ensemble.time.nowMs() % TICK_MS + 1);
        assertThat(reads).noneMatch(CompletableFuture::isDone);

        ensemble.log.elect();
        ensemble.time.advance(SOON_MS);

        reads.forEach(read -> assertThat(zxidOf(read)).isPositive());
    }

    @Test
    void firstReadUnderANewLeaderWritesNothing() {
        changeLeader();
        long zxid = ensemble.oracle.zxid();
        CompletableFuture<ServerResponse> read = sync(node(false));
        ensemble.time.advance(SOON_MS);

        assertThat(zxidOf(read)).isEqualTo(zxid);
        assertThat(ensemble.oracle.zxid()).isEqualTo(zxid);
    }

    /** ZooKeeper clients treat any response as a session renewal. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readDoesNotSucceedOnceTheSessionsExpiryIsProposed(boolean atLeader) {
        SessionStream stream = node(atLeader)
                .core()
                .pipeline()
                .streams()
                .connect(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(1_000, "test", Map.of()));
        ensemble.time.advance(SOON_MS);
        SessionId session = ((OutboundFrame.Opened) stream.outbox().poll()).sessionId();
        ensemble.log.commitDelayMs(TICK_MS);
        for (int ms = 0; ms < 2_000 && node(true).core().counts().batchesInFlight() == 0; ms++) {
            ensemble.time.advance(1);
        }
        assertThat(ensemble.oracle.state().sessions().find(session)).isNotNull();

        stream.submit(1, 0, new Request.Sync());
        ensemble.time.advance(2_000);

        assertThat(ensemble.oracle.closeReason(session)).isEqualTo(Command.CloseReason.EXPIRED);
        assertThat(ConfirmationsTest.frames(stream))
                .noneMatch(frame -> frame instanceof OutboundFrame.ResponseFrame responded
                        && !responded.response().isRejected());
    }

    private long deposeAndWrite(SimNode leader) {
        ensemble.log.cut(leader.id());
        changeLeader();
        return write();
    }

    private void changeLeader() {
        ensemble.log.dropLeader();
        ensemble.log.elect();
        ensemble.time.advance(SOON_MS);
    }

    private long write() {
        Request create = new Request.Write(new Command.Create("/a", null, CreateMode.PERSISTENT, SessionId.NONE), null);
        CompletableFuture<ServerResponse> written =
                node(true).core().pipeline().unary().submitUnary(create, Caller.ANONYMOUS, TIMEOUT_MS);
        ensemble.time.advance(SOON_MS);
        return zxidOf(written);
    }

    private static CompletableFuture<ServerResponse> sync(SimNode node) {
        return node.core().pipeline().unary().submitUnary(new Request.Sync(), Caller.ANONYMOUS, TIMEOUT_MS);
    }

    private static long zxidOf(CompletableFuture<ServerResponse> call) {
        assertThat(call).isCompletedWithValueMatching(response -> !response.isRejected());
        return call.join().zxid();
    }

    private SimNode node(boolean leads) {
        return ensemble.nodes().stream()
                .filter(node -> ensemble.leads(node) == leads)
                .findFirst()
                .orElseThrow();
    }
}
