package io.grove.client.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.GroveException;
import io.grove.client.SessionState;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.LastingClient;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.ExpirableLockRegistry;

/**
 * A Spring Integration lock registry whose locks exclude the threads of all instances. As usual in Spring Integration,
 * a lock belongs to a thread and is reentrant. {@code unlock} throws {@link ConcurrentModificationException} if the
 * session has ended meanwhile, because another instance may have held the lock. {@code tryLock} returns false only if
 * the lock is taken; it throws {@link GroveException} if the ensemble does not answer.
 *
 * <p>A key uses memory only while a thread holds its lock or waits for it.
 */
public final class GroveLockRegistry implements ExpirableLockRegistry<Lock> {
    private final LastingClient client;
    private final String path;
    private final ApplicationName application;
    private final Map<String, ThreadLock> locks = new ConcurrentHashMap<>();

    /** @param path the parent znode of the locks */
    public GroveLockRegistry(LastingClient client, String path) {
        this(client, path, new ApplicationName(""));
    }

    GroveLockRegistry(LastingClient client, String path, ApplicationName application) {
        this.client = client;
        this.path = path;
        this.application = application;
    }

    @Override
    public Lock obtain(Object key) {
        if (key.toString().isEmpty()) {
            throw new IllegalArgumentException("the key is empty, so the lock would have no path");
        }
        return new KeyLock(this, path + "/" + URLEncoder.encode(key.toString(), UTF_8));
    }

    /** Does nothing, because the registry keeps no unused keys. */
    @Override
    public void expireUnusedOlderThan(long ageMs) {}

    /** The number of keys that use memory. */
    int size() {
        return locks.size();
    }

    private interface Acquisition<E extends Exception> {
        boolean make(ThreadLock lock) throws E;
    }

    /** Keeps the key's entry during the acquisition and, if that succeeds, until the matching {@link #release}. */
    private <E extends Exception> boolean acquire(String znode, Acquisition<E> acquisition) throws E {
        ThreadLock lock = locks.compute(znode, (_, known) -> {
            ThreadLock used = known == null ? new ThreadLock(znode) : known;
            used.uses++;
            return used;
        });
        boolean isHeld = false;
        try {
            isHeld = acquisition.make(lock);
        } finally {
            if (!isHeld) {
                endUse(znode);
            }
        }
        return isHeld;
    }

    private void release(String znode) {
        ThreadLock lock = locks.get(znode);
        if (lock == null || !lock.threads.isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("the lock " + znode + " is not held by this thread");
        }
        try {
            lock.release();
        } finally {
            endUse(znode);
        }
    }

    private void endUse(String znode) {
        locks.computeIfPresent(znode, (_, lock) -> --lock.uses == 0 ? null : lock);
    }

    /** It has no state, so all objects for one key are the same lock, however long the application keeps them. */
    private record KeyLock(GroveLockRegistry registry, String znode) implements Lock {
        @Override
        public void lock() {
            registry.acquire(znode, ThreadLock::acquire);
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            registry.acquire(znode, ThreadLock::acquireInterruptibly);
        }

        @Override
        public boolean tryLock() {
            return registry.acquire(znode, ThreadLock::tryAcquire);
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            return registry.acquire(znode, lock -> lock.acquireWithin(time, unit));
        }

        @Override
        public void unlock() {
            registry.release(znode);
        }

        @Override
        public Condition newCondition() {
            throw new UnsupportedOperationException("locks of several instances have no conditions");
        }
    }

    /** Lets only one thread of this instance at a time compete with the other instances. */
    private final class ThreadLock {
        private final String znode;
        private final ReentrantLock threads = new ReentrantLock();
        private volatile @Nullable Held held;

        /** The holds and the pending acquisitions. Only the map's atomic updates of this entry access it. */
        private int uses;

        ThreadLock(String znode) {
            this.znode = znode;
        }

        private DistributedLock lockOfAll() {
            return new DistributedLock(client.client(), znode).withName(application.toString());
        }

        private interface Attempt<E extends Exception> {
            Optional<Held> make() throws E;
        }

        /**
         * Acquires the distributed lock while the caller holds the local lock. Releases the local lock if the attempt
         * fails.
         */
        private <E extends Exception> boolean complete(Attempt<E> attempt) throws E {
            if (threads.getHoldCount() > 1) {
                return true;
            }
            boolean isHeld = false;
            try {
                held = attempt.make().orElse(null);
                isHeld = held != null;
            } finally {
                if (!isHeld) {
                    threads.unlock();
                }
            }
            return isHeld;
        }

        boolean acquire() {
            threads.lock();
            return complete(() -> Optional.of(lockOfAll().acquireAsync().join()));
        }

        boolean acquireInterruptibly() throws InterruptedException {
            threads.lockInterruptibly();
            return complete(() -> lockOfAll().tryAcquire(Duration.ofNanos(Long.MAX_VALUE)));
        }

        boolean tryAcquire() {
            return threads.tryLock() ? complete(this::acquireIfFree) : lostToAnotherThread();
        }

        private Optional<Held> acquireIfFree() {
            return Locks.acquireIfFree(lockOfAll());
        }

        boolean acquireWithin(long time, TimeUnit unit) throws InterruptedException {
            long end = System.nanoTime() + unit.toNanos(time);
            return threads.tryLock(time, unit)
                    ? complete(() -> lockOfAll().tryAcquire(Duration.ofNanos(Math.max(0, end - System.nanoTime()))))
                    : lostToAnotherThread();
        }

        /** Returns false, unless the other thread only waits for a connection: then nobody may hold the lock. */
        private boolean lostToAnotherThread() {
            if (held == null && client.client().state() != SessionState.CONNECTED) {
                // Waits for the connection, and throws its problem if there is none in time.
                acquireIfFree().ifPresent(Held::close);
            }
            return false;
        }

        void release() {
            Held last = held;
            boolean isLost = false;
            if (threads.getHoldCount() == 1 && last != null) {
                isLost = last.ended().isDone();
                held = null;
                last.close();
            }
            threads.unlock();
            if (isLost) {
                throw new ConcurrentModificationException("the lock " + znode + " was lost before it was released");
            }
        }
    }
}
