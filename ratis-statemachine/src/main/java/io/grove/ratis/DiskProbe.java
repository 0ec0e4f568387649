package io.grove.ratis;

import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.RatisSettings;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the {@link MemberMemory} and checks the free space, on the probing thread of the {@link DiskMonitor}. */
final class DiskProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);
    /** The member stops when only 1/n of the minimum free space is left. That is enough for Ratis's preallocation. */
    private static final int STOP_DIVISOR = 4;

    private static final long CHANGE_BYTES = 1 << 20;

    private final RatisSettings.Disk settings;
    private final Path directory;
    private final DiskMonitor.Member member;
    private final DiskMonitor.Space space;
    private final FailStop failStop;

    private volatile boolean isProbing;
    private volatile long lastProbeMs;
    private final AtomicLong probes = new AtomicLong();
    private volatile long freeBytes = -1;
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private volatile @Nullable FileStore store;

    // Whether low disk space has been logged. Used by the probing thread only.
    private boolean isSpaceReported;

    // The free bytes when an early probe was last requested. Used by the log's thread only.
    private long freeAtRequest;

    DiskProbe(
            RatisSettings.Disk settings,
            Path directory,
            DiskMonitor.Member member,
            DiskMonitor.Space space,
            FailStop failStop) {
        this.settings = settings;
        this.directory = directory;
        this.member = member;
        this.space = space;
        this.failStop = failStop;
    }

    /** Returns whether the write was synced. */
    boolean run() {
        Timestamp begun = Timestamp.currentTime();
        isProbing = true;
        isRequested.set(false);
        try {
            space.release(store());
            member.memory().write(directory);
            freeBytes = store().getUsableSpace();
            checkSpace();
            return true;
        } catch (IOException e) {
            if (isOutOfDescriptors(e)) {
                LOG.warn("event=disk_not_probed reason=\"too many open files and connections\"", e);
                return false;
            }
            failStop.stop(
                    "data directory " + directory + " cannot be written: the disk is full, read-only or broken", e);
        } catch (RuntimeException | Error e) {
            LOG.error("event=disk_not_probed", e);
        } finally {
            lastProbeMs = begun.elapsedTimeMs();
            probes.incrementAndGet();
            isProbing = false;
        }
        return false;
    }

    /**
     * Requests an early probe if free space is low and has changed since the last request. May block the log writer.
     */
    void beforeFlush(Executor prober) {
        try {
            long free = store().getUsableSpace();
            if (!space.isLow(free)) {
                return;
            }
            if (Math.abs(freeAtRequest - free) >= CHANGE_BYTES && isRequested.compareAndSet(false, true)) {
                freeAtRequest = free;
                prober.execute(this::run);
            }
            space.awaitSpace(free);
        } catch (IOException | RejectedExecutionException e) {
            LOG.debug("event=disk_not_probed", e); // The next periodic probe will report a failed disk.
        }
    }

    /** Cached, because the JDK reads the list of all mounts to find the file store. */
    private FileStore store() throws IOException {
        if (store == null) {
            store = Files.getFileStore(directory);
        }
        return store;
    }

    /** Whether the process ran out of file descriptors. The JDK reports this only in the exception's message. */
    private static boolean isOutOfDescriptors(IOException failure) {
        return String.valueOf(failure.getMessage()).contains("Too many open files");
    }

    private void checkSpace() {
        boolean isLow = freeBytes < settings.freeBytesMin();
        if (freeBytes < settings.freeBytesMin() / STOP_DIVISOR) {
            member.handOver();
            failStop.stop("disk full: data directory " + directory + " has " + (freeBytes >> 20) + " MiB free", null);
        } else if (isLow && !isSpaceReported) {
            LOG.warn(
                    "event=disk_nearly_full folder={} free_mib={} min_mib={}",
                    directory,
                    freeBytes >> 20,
                    settings.freeBytesMin() >> 20);
        }
        isSpaceReported = isLow;
    }

    boolean isProbing() {
        return isProbing;
    }

    /** How long the last finished probe has taken. */
    long lastProbeMs() {
        return lastProbeMs;
    }

    /** The number of finished probes. */
    long count() {
        return probes.get();
    }

    long freeBytes() {
        return freeBytes;
    }
}
