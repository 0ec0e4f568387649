package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Internals;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-54: Closing a server deadlocks if a cache eviction begins at the same time.
 *
 * <p>Expected: {@code close} returns.
 *
 * <p>Actual: {@code SegmentedRaftLog.close} takes the log's write lock, and then waits for the eviction thread, which
 * waits for that lock.
 */
class Rb54CloseDeadlocksWithCacheEvictionTest {
    @Test
    void closeReturnsDuringAnEviction(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            RaftServerConfigKeys.Log.setSegmentCacheSizeMax(cluster.properties(), SizeInBytes.valueOf(1));
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, entry(1, 0)));
            ReentrantReadWriteLock lock = (ReentrantReadWriteLock) Internals.get(n1.log(), "lock");

            // The lock is fair, so the threads get it in the order in which they queue here.
            lock.writeLock().lock();
            CompletableFuture<Void> closed = cluster.stopAsync("n1");
            Scenario.await("close waits for the lock", () -> lock.getQueueLength() == 1);
            ((AwaitToRun) Internals.get(n1.log(), "cacheEviction")).signal();
            // A correct close has already ended the eviction thread, so this wait may time out.
            Scenario.holdsWithin(Duration.ofSeconds(2), () -> lock.getQueueLength() == 2);
            lock.writeLock().unlock();

            expect(Scenario.holdsWithin(Duration.ofSeconds(3), closed::isDone), "n1 is still closing after 3 seconds");
        }
    }
}
