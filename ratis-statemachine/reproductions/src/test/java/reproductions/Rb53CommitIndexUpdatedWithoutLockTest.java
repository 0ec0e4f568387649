package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Internals;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-53: While the log's lock is busy, concurrent updates of the commit index fail and move it backward.
 *
 * <p>Expected: two appends that complete at the same time both succeed, and the higher commit index remains.
 *
 * <p>Actual: {@code RaftLogBase.updateCommitIndex} waits one second for the write lock, and then continues without it.
 * An append holds that lock while the log worker's queue is full. If one update overtakes another,
 * {@code RaftLogIndex.updateIncreasingly} stores the lower index and throws, which fails the reply to that append.
 */
class Rb53CommitIndexUpdatedWithoutLockTest {
    @Test
    void anOvertakenUpdateIsIgnored(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, entry(1, 0), entry(1, 1), entry(1, 2)));
            RaftLogBase log = (RaftLogBase) n1.log();
            Gate descheduled = cluster.newGate();
            Internals.set(log, "commitIndex", new DelayedIndex(1, descheduled));

            AutoCloseableLock busy = log.writeLock();
            CompletableFuture<Boolean> earlier = Scenario.inBackground(() -> log.updateCommitIndex(1, 1, false));
            descheduled.awaitArrival();
            Scenario.await(Scenario.inBackground(() -> log.updateCommitIndex(2, 1, false)));
            descheduled.open();
            Throwable failure = Scenario.await(earlier.handle((isUpdated, e) -> e));
            busy.close();

            long committed = log.getLastCommittedIndex();
            expect(failure == null && committed == 2, "the commit index is " + committed + " after " + failure);
        }
    }

    /** Holds the thread that is about to store one particular value. */
    private static final class DelayedIndex extends RaftLogIndex {
        private final long delayed;
        private final Gate gate;

        DelayedIndex(long delayed, Gate gate) {
            super("commitIndex", -1);
            this.delayed = delayed;
            this.gate = gate;
        }

        @Override
        public boolean updateIncreasingly(long index, Consumer<Object> log) {
            delay(index);
            return super.updateIncreasingly(index, log);
        }

        @Override
        public boolean updateToMax(long index, Consumer<Object> log) {
            delay(index);
            return super.updateToMax(index, log);
        }

        private void delay(long index) {
            if (index == delayed) {
                gate.pass();
            }
        }
    }
}
