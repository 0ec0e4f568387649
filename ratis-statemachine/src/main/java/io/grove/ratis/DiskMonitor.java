package io.grove.ratis;

import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.RatisSettings;
import io.grove.thread.Daemons;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically writes and fsyncs the {@link MemberMemory}, to detect a failed, read-only, full or stalled volume before
 * Ratis does. Ratis would block all writes or continue with a dead log. A stall is only reported: the other
 * members may have the same stall, so the {@link StepDownMonitor} decides whether a leader steps down.
 */
final class DiskMonitor implements AutoCloseable {
    // The logger keeps the name that operators already know, instead of the class name.
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);
    private static final long PROBE_MS_MAX = 1_000;
    private static final long CHECK_MS_MAX = 500;

    /** A probe has two syncs. From 0.1 s each, the alerts also call a disk slow. */
    private static final long SLOW_PROBE_MS = 200;

    private final RatisSettings.Disk settings;
    private final Path directory;
    private final Member member;
    private final DiskProbe probe;
    private final ScheduledExecutorService prober;
    private final ScheduledExecutorService checker;
    private final long checkMs;

    private volatile boolean isStarted;
    private volatile long stalledMs;
    private final AtomicLong stalls = new AtomicLong();

    /** The result of the requested probe write that has not begun yet. */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> requestedProbe = new AtomicReference<>();

    // The number of finished probe writes at the last check. Used only by the checker thread.
    private long probesSeen;
    private Timestamp checkedAt = Timestamp.currentTime();
    private boolean isStallReported;

    /** How the disk monitor acts on the member. */
    interface Member {
        /**
         * The current term, vote, commit index and member list, for writing to disk. This reads no file except the
         * member list file.
         */
        MemberMemory memory() throws IOException;

        /** Whether the member leads an ensemble of several members. */
        boolean leadsOthers();

        /** Tries to transfer leadership, within a time limit. */
        void handOver();
    }

    /** How the disk monitor frees space. */
    interface Space {
        /**
         * Whether this much free space is so low that optional files, such as history and old snapshots, must be
         * deleted.
         */
        boolean isLow(long freeBytes);

        /** Waits while the log would take the space that a running snapshot still needs. */
        void awaitSpace(long freeBytes) throws IOException;

        /** Deletes optional files, such as history and old snapshots, until enough space is free. */
        void release(FileStore volume);
    }

    DiskMonitor(RatisSettings.Disk settings, Path directory, Member member, Space space, FailStop failStop) {
        this.settings = settings;
        this.directory = directory;
        this.member = member;
        this.probe = new DiskProbe(settings, directory, member, space, failStop);
        this.prober = Daemons.timer("grove-disk-probe");
        this.checker = Daemons.timer("grove-disk-watch");
        this.checkMs = Math.min(CHECK_MS_MAX, settings.stallMaxMs() / 4);
    }

    void start() {
        isStarted = true;
        long probeMs = Math.min(PROBE_MS_MAX, settings.stallMaxMs() / 4);
        ScheduledFuture<?> probing = prober.scheduleWithFixedDelay(probe::run, 0, probeMs, TimeUnit.MILLISECONDS);
        ScheduledFuture<?> checking =
                checker.scheduleWithFixedDelay(this::checkAgain, checkMs, checkMs, TimeUnit.MILLISECONDS);
        LOG.debug("event=disk_watched by={},{}", probing, checking);
    }

    /** Runs on the thread that writes the log, because large writes can fill the volume between two periodic probes. */
    void beforeFlush() {
        if (isStarted) {
            probe.beforeFlush(prober);
        }
    }

    /** Catches all failures, so that the next check still runs. */
    private void checkAgain() {
        try {
            check();
        } catch (RuntimeException | Error e) {
            LOG.error("event=disk_not_watched", e);
        }
    }

    /** Counts only time during which this process ran, so that a process pause is not mistaken for a disk stall. */
    private void check() {
        long sinceMs = Math.min(checkedAt.elapsedTimeMs(), 2 * checkMs);
        checkedAt = Timestamp.currentTime();
        boolean isSameProbe = probe.isProbing() && probe.count() == probesSeen;
        probesSeen = probe.count();
        long stalled = isSameProbe ? stalledMs + sinceMs : 0;
        stalledMs = stalled;
        if (stalled >= settings.stallMaxMs()) {
            stalled(stalled);
        } else if (isStallReported && stalled == 0) {
            LOG.info("event=disk_recovered folder={}", directory);
            isStallReported = false;
        }
    }

    private void stalled(long forMs) {
        if (!isStallReported) {
            isStallReported = true;
            stalls.incrementAndGet();
            LOG.warn("event=disk_stalled folder={} for_ms={} leads={}", directory, forMs, member.leadsOthers());
        }
    }

    /**
     * Completes with whether a probe write that begins after this call was synced. Concurrent callers share a write.
     */
    CompletableFuture<Boolean> probeNow() {
        CompletableFuture<Boolean> fresh = new CompletableFuture<>();
        CompletableFuture<Boolean> queued = requestedProbe.compareAndExchange(null, fresh);
        if (queued != null) {
            return queued;
        }
        try {
            prober.execute(() -> {
                requestedProbe.set(null);
                fresh.complete(probe.run());
            });
        } catch (RejectedExecutionException closed) {
            fresh.complete(false);
        }
        return fresh;
    }

    /** Free bytes at the last check; -1 before the first. */
    long freeBytes() {
        return probe.freeBytes();
    }

    /** How long the current probe write has taken, once that reaches the stall limit; otherwise 0. */
    long stalledMs() {
        return stalledMs >= settings.stallMaxMs() ? stalledMs : 0;
    }

    /** How long the current probe write has taken, if it has outlasted a check; otherwise 0. */
    long blockedMs() {
        return stalledMs;
    }

    /** How long a sync took in the last finished probe write, which has two. */
    long syncMs() {
        return probe.lastProbeMs() / 2;
    }

    /** Whether the disk is so slow that another member would be a better leader. */
    boolean isSlow() {
        return Math.max(stalledMs, probe.lastProbeMs()) >= SLOW_PROBE_MS;
    }

    long stalls() {
        return stalls.get();
    }

    /** Writes the {@link MemberMemory} one last time, if the disk allows it. */
    @Override
    public void close() {
        checker.shutdownNow();
        if (isStarted) {
            prober.execute(probe::run);
        }
        Daemons.stop("grove-disk-probe", prober);
    }
}
