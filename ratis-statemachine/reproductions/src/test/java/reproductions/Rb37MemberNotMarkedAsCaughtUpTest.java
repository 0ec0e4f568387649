package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Replies;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-37: A leader treats established members as if they were still catching up.
 *
 * <p>Expected: a member is caught up once it has been added. A listener that is down does not affect later changes,
 * and a voter's higher term makes the leader step down.
 *
 * <p>Actual: {@code LeaderStateImpl.checkStaging} calls {@code catchUp} only for new voters, not for new listeners, and
 * {@code LeaderStateImpl.restart} replaces a failed appender with one that lacks the mark. Every later addition waits
 * for all members without the mark, and {@code onFollowerTerm} ignores their terms.
 */
class Rb37MemberNotMarkedAsCaughtUpTest {
    @Test
    void aListenerThatIsDownDoesNotBlockAnAddition(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1"))) {
            // The leader checks the progress of an addition after each maximum election timeout without events.
            cluster.setElectionTimeout(Duration.ofMillis(500), Duration.ofSeconds(1));
            RaftServerConfigKeys.setStagingTimeout(cluster.properties(), TimeDuration.valueOf(5, TimeUnit.SECONDS));
            PlayedFollowers.play(cluster, "n2", "n3");
            Server n1 = cluster.start("n1");
            Scenario.await("n1 leads", () -> n1.info().isLeaderReady());
            // The listener n2 fails as soon as it has caught up, and the leader has appended the joint configuration.
            cluster.network()
                    .drop(call -> call.to().equals("n2")
                            && n1.division().getRaftConf().getLogEntryIndex() > 0);
            Server.awaitSuccess(n1.setConfigurationAsync(voters("n1").withListeners("n2")));

            Members withN3 = voters("n1").withListeners("n2", "n3");
            Throwable failure = Scenario.await(
                    n1.setConfigurationAsync(withN3).handle((reply, e) -> e != null ? e : reply.getException()));

            expect(failure == null, "n3 could not be added while n2 was down: " + failure);
        }
    }

    @Test
    void aHigherTermDeposesTheLeaderAfterAnAppenderHasRestarted(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2"))) {
            PlayedFollowers.play(cluster, "n2");
            Server n1 = cluster.start("n1");
            n1.elect();
            n1.failAppender("n2");

            CompletableFuture<Void> rejected = new CompletableFuture<>();
            cluster.network().intercept(Call::isAppend, call -> {
                rejected.complete(null);
                return AppendEntriesReplyProto.newBuilder()
                        .setServerReply(Replies.header(call, false))
                        .setResult(AppendResult.NOT_LEADER)
                        .setTerm(9)
                        .build();
            });
            Scenario.await(rejected);

            boolean stepsDown =
                    Scenario.holdsWithin(Duration.ofSeconds(3), () -> !n1.info().isLeader());
            expect(stepsDown, "n1 still leads in term 1, although the voter n2 has replied with term 9");
        }
    }
}
