package io.grove.ratis;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** Fault injection: stalls the next append, sync or truncation of a running member's log. Thread-safe. */
final class LogStalls implements AutoCloseable {
    private final RaftServer.Division division;
    private final List<Stall> stalls = new CopyOnWriteArrayList<>();
    private final AtomicReference<Stall> append = new AtomicReference<>();
    private final AtomicReference<Stall> sync = new AtomicReference<>();
    private final AtomicReference<Stall> truncation = new AtomicReference<>();

    LogStalls(RaftServer.Division division) throws ReflectiveOperationException {
        this.division = division;
        RaftLog log = division.getRaftLog();
        Field lock = field(RaftLogBase.class, "lock");
        lock.set(log, new StallingLock((ReentrantReadWriteLock) lock.get(log)));
        Object writer = field(log.getClass(), "fileLogWorker").get(log);
        field(writer.getClass(), "stateMachine").set(writer, new StallingData());
    }

    /** Stalls the next append after Ratis has checked the leader's term, and before the entries are in the log. */
    Stall nextAppend() {
        return arm(append);
    }

    /** Stalls the log's writer before its next sync. */
    Stall nextSync() {
        return arm(sync);
    }

    /** Stalls the log's writer at the end of its next truncation, before it resets the flush index. */
    Stall nextTruncation() {
        return arm(truncation);
    }

    /** Ends all stalls. */
    @Override
    public void close() {
        stalls.forEach(Stall::end);
    }

    /** One stalled step. */
    final class Stall {
        private final CompletableFuture<Thread> begun = new CompletableFuture<>();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        void awaitBegun() {
            await().atMost(TestGroup.LIMIT).pollInterval(Duration.ofMillis(5)).until(begun::isDone);
        }

        /** Waits until a request has been answered, or cannot be answered because the stall holds the server lock. */
        void awaitAnsweredOrBlocked(Future<?> request) {
            await().atMost(TestGroup.LIMIT)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> request.isDone() || blocksRequest(begun.get()));
        }

        void end() {
            ended.complete(null);
        }

        /** Ends a stalled sync or truncation with an I/O error. */
        void fail() {
            ended.completeExceptionally(new IOException("Input/output error"));
        }
    }

    private boolean blocksRequest(Thread stalled) {
        return stalled.getState() == Thread.State.WAITING
                && Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                        .filter(thread -> thread.getLockOwnerId() == stalled.threadId())
                        .filter(thread ->
                                thread.getLockInfo().getIdentityHashCode() == System.identityHashCode(division))
                        .map(ThreadInfo::getStackTrace)
                        .flatMap(Arrays::stream)
                        .anyMatch(frame -> frame.getClassName().endsWith(".RaftRequestHandler"));
    }

    private Stall arm(AtomicReference<Stall> step) {
        Stall stall = new Stall();
        stalls.add(stall);
        step.set(stall);
        return stall;
    }

    /** Completes when the step may continue. */
    private static CompletableFuture<Void> reach(AtomicReference<Stall> step) {
        Stall stall = step.getAndSet(null);
        if (stall == null) {
            return CompletableFuture.completedFuture(null);
        }
        stall.begun.complete(Thread.currentThread());
        return stall.ended;
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** An append asks for the log's write lock before it changes anything. */
    @SuppressWarnings("serial")
    private final class StallingLock extends ReentrantReadWriteLock {
        private final ReentrantReadWriteLock real;

        StallingLock(ReentrantReadWriteLock real) {
            this.real = real;
        }

        @Override
        public WriteLock writeLock() {
            if (StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getMethodName().equals("appendImpl")))) {
                reach(append).join();
            }
            return real.writeLock();
        }

        @Override
        public ReadLock readLock() {
            return real.readLock();
        }

        @Override
        public boolean isWriteLockedByCurrentThread() {
            return real.isWriteLockedByCurrentThread();
        }

        @Override
        public int getReadHoldCount() {
            return real.getReadHoldCount();
        }
    }

    /** The log's writer waits for a state machine's own data in each sync and truncation. Grove's has none. */
    private final class StallingData extends BaseStateMachine {
        @Override
        public CompletableFuture<Void> flush(long index) {
            return reach(sync);
        }

        @Override
        public CompletableFuture<Void> truncate(long index) {
            return reach(truncation);
        }
    }
}
