package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expect;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Internals;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-32: A listener deadlocks if its timer expires while it is promoted.
 *
 * <p>Expected: the listener becomes a follower, and acknowledges the new configuration.
 *
 * <p>Actual: {@code ServerState.updateConfiguration} holds the server lock while it waits for the listener's
 * {@code FollowerState} thread to exit. That thread takes the same lock after each election timeout. If it is already
 * waiting for the lock, it ignores the interrupt, and neither thread ever continues.
 */
class Rb32PromotionDeadlockTest {
    @Test
    void aListenerIsPromotedWhileItsTimerWaitsForTheServerLock(@TempDir Path directory) throws Exception {
        Members before = voters("n2", "n3").withListeners("n1");
        Members after = voters("n1", "n2", "n3");
        try (Cluster cluster = new Cluster(directory, before)) {
            cluster.setElectionTimeout(Duration.ofMillis(200), Duration.ofMillis(400));
            Gate underServerLock = cluster.newGate();
            Server n1 = cluster.start("n1", new TextStateMachine() {
                @Override
                public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
                    underServerLock.pass();
                }
            });
            Thread timer = (Thread) ((AtomicReference<?>) Internals.get(n1.division(), "role", "followerState")).get();
            AppendEntriesRequestProto promotion = new Requests("n2", "n1", 1)
                    .append(
                            null,
                            configuration(1, 0, before),
                            jointConfiguration(1, 1, before, after),
                            configuration(1, 2, after));

            CompletableFuture<AppendEntriesReplyProto> reply =
                    Scenario.inBackground(() -> n1.raft().appendEntries(promotion));
            Thread appender = underServerLock.awaitArrival();
            Scenario.await("the timer waits for the server lock", () -> waitsForLockOf(timer, appender));
            underServerLock.open();

            boolean isStuck = !Scenario.holdsWithin(Duration.ofSeconds(3), reply::isDone)
                    && appender.getState() == Thread.State.WAITING
                    && waitsForLockOf(timer, appender);
            if (!isStuck) {
                Scenario.require(Scenario.await(reply).getServerReply().getSuccess(), "the append succeeds");
            }
            expect(!isStuck, "the promotion holds the server lock and waits for the timer, which waits for that lock");
        }
    }

    private static boolean waitsForLockOf(Thread waiter, Thread owner) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(waiter.getId());
        return info != null && info.getLockOwnerId() == owner.getId();
    }
}
