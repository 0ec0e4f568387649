package io.grove.ratis;

import io.grove.ratis.transport.SocketRpcType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower answer an append on the thread that has completed it: the one that has forced the entries, or the one
 * that has received a request without any. Ratis passes each answer to a pool, so that a write would wait for one more
 * thread to wake, and a write at a follower for two.
 *
 * <p>Those two threads give the pool nothing else, and an answer is short. Tasks of other threads stay with the pool,
 * because the transfer of leadership waits there for another member. Thread-safe.
 */
final class InlineAnswers extends AbstractExecutorService {
    private static final String POOL = "serverExecutor";

    private final ExecutorService pool;
    private volatile @Nullable Thread logWriter;

    InlineAnswers(ExecutorService pool) {
        this.pool = pool;
    }

    /** Takes the place of the pool of a division that has not started; empty if that cannot be found. */
    static Optional<InlineAnswers> installedIn(RaftServer.Division division) {
        return RatisFields.read(division, POOL) instanceof ExecutorService pool
                ? Optional.of(new InlineAnswers(pool)).filter(answers -> RatisFields.replace(division, POOL, answers))
                : Optional.empty();
    }

    /** Must be called on the thread that writes the log. */
    void logIsWrittenHere() {
        logWriter = Thread.currentThread();
    }

    @Override
    public void execute(Runnable task) {
        Thread thread = Thread.currentThread();
        if (thread.equals(logWriter) || thread.getName().equals(SocketRpcType.RECEIVING_THREAD)) {
            task.run();
        } else {
            pool.execute(task);
        }
    }

    @Override
    public void shutdown() {
        pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(timeout, unit);
    }
}
