package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Internals;
import reproductions.support.PlayedFollowers;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-49: A leadership transfer that fails at once makes the leader reject all further writes.
 *
 * <p>Expected: writes continue after a failed transfer.
 *
 * <p>Actual: if the successor has no appender, or the request to it has already failed when
 * {@code TransferLeadership.start} looks, that method answers the caller. But it keeps the transfer pending, and starts
 * no timer. The leader rejects writes with {@code LeaderSteppingDownException} until there is another leader.
 */
class Rb49FailedTransferStopsWritesTest {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    @Test
    void writesContinueAfterATransferToAMemberThatHasJustDied(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2", "n3"))) {
            // Without metadata entries, the log ends with the last write.
            RaftServerConfigKeys.Log.setLogMetadataEnabled(cluster.properties(), false);
            PlayedFollowers.play(cluster);
            Server n1 = cluster.start("n1");
            n1.elect();
            long last = n1.write("a");
            Scenario.await(
                    "n2 has the whole log",
                    () -> n1.appender("n2").orElseThrow().getFollower().getMatchIndex() == last);
            cluster.network().drop(call -> call.to().equals("n2"));
            // Forces the schedule in which the request fails before the thread that has started it continues.
            Internals.set(n1.division(), "serverExecutor", sameThread());

            Scenario.require(
                    !Scenario.await(n1.transferLeadershipAsync("n2", TIMEOUT)).isSuccess(), "the transfer fails");

            expect(
                    Scenario.holdsWithin(
                            TIMEOUT.multipliedBy(4), () -> write(n1).isSuccess()),
                    "long after the failed transfer, a write gets " + write(n1).getException());
        }
    }

    private static RaftClientReply write(Server leader) throws IOException {
        return Scenario.await(leader.writeAsync("b"));
    }

    private static ExecutorService sameThread() {
        return new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()) {
            @Override
            public void execute(Runnable task) {
                task.run();
            }
        };
    }
}
