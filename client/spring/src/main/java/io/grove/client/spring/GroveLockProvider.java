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
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * A ShedLock provider, so that a scheduled job runs in one instance at a time. If an instance dies, its lock is
 * released when its session expires, without waiting for {@code lockAtMostFor}. {@code lockAtLeastFor} is stored in the
 * ensemble, so it also applies after the instance has exited or died.
 */
public final class GroveLockProvider implements ExtensibleLockProvider {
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
        try {
            Optional<Held> lock = Locks.acquireIfFree(new DistributedLock(session, znode).withName(name.toString()));
            if (lock.isEmpty()) {
                var _ = name.inspect(session, znode);
                return Optional.empty();
            }
            JobRun run = new JobRun(session, znode, lock.get(), name);
            return run.start(remainingMinimum(job)) ? Optional.of(new JobLock(job, run)) : Optional.empty();
        } catch (GroveException e) {
            throw new LockException("the job " + job.getName() + " is not run: " + e.getMessage(), e);
        }
    }

    private static Duration remainingMinimum(LockConfiguration job) {
        return Duration.between(ClockProvider.now(), job.getLockAtLeastUntil());
    }

    private static final class JobLock extends AbstractSimpleLock {
        private final JobRun run;

        /** Completed by the first of unlocking, extension and expiry, which then decides what happens to the run. */
        private final CompletableFuture<Void> over = new CompletableFuture<>();

        JobLock(LockConfiguration job, JobRun run) {
            super(job);
            this.run = run;
            Timers.unlessDone(over, job.getLockAtMostFor(), () -> {
                if (over.complete(null)) {
                    run.release();
                }
            });
        }

        @Override
        protected void doUnlock() {
            if (over.complete(null)) {
                run.releaseAfter(remainingMinimum(lockConfiguration));
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration job) {
            try {
                return run.extend(remainingMinimum(job)) && over.complete(null)
                        ? Optional.of(new JobLock(job, run))
                        : Optional.empty();
            } catch (GroveException e) {
                throw new LockException("the lock of " + job.getName() + " is not extended: " + e.getMessage(), e);
            }
        }
    }
}
