package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Network;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-38: A listener that restarts with an empty log receives nothing until the next write.
 *
 * <p>Expected: when the listener rejects a heartbeat, the leader continues at the index that the reply names, as it
 * does when the listener rejects entries.
 *
 * <p>Actual: after a heartbeat, {@code LogAppenderBase.getNextIndexForInconsistency} never returns less than the match
 * index plus one. An idle leader therefore repeats the same heartbeat, and the listener rejects it each time.
 */
class Rb38EmptyListenerNeverCatchesUpTest {
    private static final int REJECTIONS = 10;

    @Test
    void anEmptyListenerCatchesUpWithAnIdleLeader(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1").withListeners("n2"))) {
            // A metadata entry would have the effect of a new write.
            cluster.properties().setBoolean("raft.server.log.log-metadata.enabled", false);
            Network network = cluster.network();
            cluster.start("n2");
            Server n1 = cluster.start("n1");
            n1.elect();
            long last = n1.write("text");
            // A heartbeat that follows the last entry shows that the leader has recorded the match index.
            Gate heartbeat = network.holdRequests(call -> call.isAppend()
                    && !call.hasEntries()
                    && call.append().getPreviousLog().getIndex() == last);
            heartbeat.awaitArrival();

            cluster.stop("n2");
            FileUtils.deleteFully(cluster.directory("n2"));
            Server n2 = cluster.start("n2");
            AtomicInteger rejections = new AtomicInteger();
            network.intercept(Call::isAppend, call -> {
                AppendEntriesReplyProto reply = (AppendEntriesReplyProto) network.deliver(call);
                if (reply.getResult() == AppendResult.INCONSISTENCY) {
                    rejections.incrementAndGet();
                }
                return reply;
            });
            heartbeat.open();

            Scenario.await(
                    "n2 catches up, or has rejected many requests",
                    () -> n2.log().getNextIndex() > last || rejections.get() >= REJECTIONS);
            expect(n2.log().getNextIndex() > last, "n2 rejects one heartbeat after another, and receives no entries");
        }
    }
}
