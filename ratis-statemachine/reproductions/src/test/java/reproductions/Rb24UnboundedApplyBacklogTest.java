package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-24: A follower keeps all entries that it has not applied in the heap.
 *
 * <p>Expected: the limits of the log cache bound the heap that entries occupy, or the follower applies backpressure.
 *
 * <p>Actual: {@code SegmentedRaftLog.appendImpl} creates a {@code TransactionContext} for each entry, and
 * {@code TransactionManager} keeps it, with the entry, until the entry is applied. A follower whose state machine is
 * slow, or is loading a snapshot, accepts entries until it runs out of memory.
 */
class Rb24UnboundedApplyBacklogTest {
    private static final int ENTRIES = 128;
    private static final int ENTRY_BYTES = 256 << 10;

    @Test
    void unappliedEntriesLeaveTheHeap(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            // With these limits, the cache holds about 10 entries.
            RaftServerConfigKeys.Log.setSegmentSizeMax(cluster.properties(), SizeInBytes.ONE_MB);
            RaftServerConfigKeys.Log.setSegmentCacheNumMax(cluster.properties(), 2);
            Gate applying = cluster.newGate();
            Server n1 = cluster.start("n1", new TextStateMachine() {
                @Override
                public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
                    applying.pass();
                    return super.applyTransaction(transaction);
                }
            });
            Requests leader = new Requests("n2", "n1", 1);
            n1.append(leader.append(null, 0, entry(1, 0)));
            applying.awaitArrival();

            List<WeakReference<ByteString>> sent = new ArrayList<>();
            for (int index = 1; index <= ENTRIES; index++) {
                ByteString data = ByteString.copyFromUtf8("x".repeat(ENTRY_BYTES));
                sent.add(new WeakReference<>(data));
                LogEntryProto.Builder large = entry(1, index).toBuilder();
                large.getStateMachineLogEntryBuilder().setLogData(data);
                CompletableFuture<AppendEntriesReplyProto> reply = n1.raft()
                        .appendEntriesAsync(leader.append(TermIndex.valueOf(1, index - 1), index, large.build()));
                // A late reply or a rejection is backpressure, which stops the leader.
                if (!Scenario.holdsWithin(Duration.ofSeconds(10), reply::isDone)
                        || !Scenario.await(reply).getServerReply().getSuccess()) {
                    break;
                }
            }

            WeakReference<Object> garbage = new WeakReference<>(new Object());
            System.gc();
            Scenario.require(garbage.get() == null, "System.gc() collects garbage");
            long retained = sent.stream().filter(data -> data.get() != null).count();
            expect(retained <= ENTRIES / 2, "n1 keeps " + retained + " of " + sent.size() + " entries in the heap");
        }
    }
}
