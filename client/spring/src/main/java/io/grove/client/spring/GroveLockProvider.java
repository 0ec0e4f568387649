package io.grove.client.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.LastingClient;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * A ShedLock provider, so that a scheduled job runs in one instance at a time. If an instance dies, its lock is
 * released when its session expires, without waiting for {@code lockAtMostFor}. {@code lockAtLeastFor} applies only
 * while the instance runs.
 */
public final class GroveLockProvider implements LockProvider {
    private final LastingClient client;
    private final String path;
    private final ApplicationName name;

    /** @param path the parent znode of the locks */
    public GroveLockProvider(LastingClient client, String path) {
        this(client, path, new ApplicationName(""));
    }

    GroveLockProvider(LastingClient client, String path, ApplicationName name) {
        this.client = client;
        this.path = path;
        this.name = name;
    }

    /** Throws {@link LockException} if the ensemble rejects the attempt, or does not respond within 10 s. */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration job) {
        String znode = path + "/" + URLEncoder.encode(job.getName(), UTF_8);
        GroveClient session = client.client();
        Optional<Held> lock;
        try {
            lock = Locks.acquireIfFree(new DistributedLock(session, znode).withName(name.toString()));
        } catch (GroveException e) {
            throw new LockException("the job " + job.getName() + " is not run: " + e.getMessage(), e);
        }
        if (lock.isEmpty()) {
            var _ = name.inspect(session, znode);
        }
        return lock.map(held -> new JobLock(job, held));
    }

    private static final class JobLock extends AbstractSimpleLock {
        private final Held held;

        JobLock(LockConfiguration job, Held held) {
            super(job);
            this.held = held;
            release(job.getLockAtMostFor());
        }

        @Override
        protected void doUnlock() {
            release(Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil()));
        }

        private void release(Duration delay) {
            if (delay.isNegative() || delay.isZero()) {
                held.close();
            } else {
                Timers.unlessDone(held.ended(), delay, held::close);
            }
        }
    }
}
