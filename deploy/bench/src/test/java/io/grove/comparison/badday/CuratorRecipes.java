package io.grove.comparison.badday;

import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/**
 * A lock, an election and a cache on one client. The lock and the election have no other contender, so that each member
 * has a client with something to lose.
 */
final class CuratorRecipes implements AutoCloseable {
    private final InterProcessMutex mutex;
    private final LeaderLatch latch;
    private final CuratorCache cache;
    private volatile boolean hasLostLeadership;

    CuratorRecipes(CuratorFramework client, String ownPath, String cachedPath) {
        mutex = new InterProcessMutex(client, ownPath + "/lock");
        latch = new LeaderLatch(client, ownPath + "/latch");
        cache = CuratorCache.build(client, cachedPath);
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {}

            @Override
            public void notLeader() {
                hasLostLeadership = true;
            }
        });
    }

    /** Returns when this client holds its lock and leads its election. */
    void start(Deadline deadline) throws Exception {
        latch.start();
        cache.start();
        if (!mutex.acquire(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS)) {
            throw new TimeoutException("Curator's lock was not acquired");
        }
        deadline.await("Curator's leadership", latch::hasLeadership);
    }

    boolean hasLostLeadership() {
        return hasLostLeadership;
    }

    boolean caches(String path, byte[] value) {
        return cache.get(path)
                .filter(node -> Arrays.equals(node.getData(), value))
                .isPresent();
    }

    /** The lock ends with the session. */
    @Override
    public void close() throws IOException {
        cache.close();
        if (latch.getState() == LeaderLatch.State.STARTED) {
            latch.close();
        }
    }
}
