package io.grove.ratis;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.HistoryFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.Restore;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.transport.SnapshotSource;
import io.grove.thread.Daemons;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots without blocking the apply. Ratis calls {@link #take} on its apply thread, twice for each snapshot:
 * in the first call the immutable root is captured and a thread begins to write it; in the second call the written file
 * is published, and Ratis purges the log before it. In between Ratis gets the previous snapshot's index, because it
 * relies on that index to purge the log and to respond to other members.
 *
 * <p>Threads: Ratis's threads open the store and call {@code take} and {@code reload}, one at a time; the member's
 * maintenance thread calls {@link #tick}; the writer has its own thread; any thread may call the rest.
 */
final class RatisSnapshots implements StateMachineStorage, SnapshotSource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RatisSnapshots.class);

    /**
     * How often a snapshot request is sent to Ratis if it times out. Ratis never cancels a request's timer, so a
     * timeout may belong to an earlier request (RB-26).
     */
    private static final int ATTEMPTS = 4;

    private final SnapshotStore store;
    private final SnapshotSchedule schedule;
    private final LogPurge purge;
    private final HistoryDirectory history;
    private final AtomicLong failures = new AtomicLong();
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(work -> Daemons.create("grove-snapshot-writer", work));

    private volatile @Nullable SnapshotInfo damaged;
    private volatile Supplier<CompletableFuture<?>> ratisSnapshot =
            () -> CompletableFuture.failedFuture(new IOException("not started"));
    private volatile CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    /** The estimated size of the most recently started snapshot; 0 once it is written. */
    private volatile long capturedBytes;

    private volatile long lastBytes;
    private volatile long lastWriteMs;
    private final LongAdder written = new LongAdder();
    private final LongAdder writtenMs = new LongAdder();

    /** The snapshot in progress. This field and the job's fields are guarded by {@code this}. */
    private @Nullable Job job;

    RatisSnapshots(RatisSettings settings, HistoryFiles files, int knownFeatureLevel, @Nullable Restore restore) {
        this.history = new HistoryDirectory(settings.storage(), files);
        this.purge = new LogPurge(settings.storage(), history);
        this.store = new SnapshotStore(settings.storage(), knownFeatureLevel, restore, purge, history);
        this.schedule = new SnapshotSchedule(settings);
    }

    private static final class Job {
        private final CompletableFuture<Long> published = new CompletableFuture<>();
        private boolean isCaptured;
        private WeakReference<MachineState> state = new WeakReference<>(null);
        private volatile boolean isCancelled;
        private volatile @Nullable SingleFileSnapshotInfo written;
    }

    /** The newest published snapshot. Ratis calls this for each request from the leader. */
    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        return store.latest();
    }

    long latestIndex() {
        SingleFileSnapshotInfo info = store.latest();
        return info == null ? RaftLog.INVALID_LOG_INDEX : info.getIndex();
    }

    /**
     * Estimates the size of this state's snapshot, which has grown by at most the log written since the last snapshot.
     */
    long expectedBytes(MachineState state) {
        SingleFileSnapshotInfo info = store.latest();
        long last = Math.max(capturedBytes, info == null ? 0 : info.getFile().getFileSize());
        return Math.min(last + schedule.bytesSinceCapture(), state.footprint().bytes());
    }

    /** Whether the last snapshot failed too recently for another attempt. */
    boolean isPaused() {
        return schedule.isPaused();
    }

    long lastBytes() {
        return lastBytes;
    }

    long lastWriteMs() {
        return lastWriteMs;
    }

    long writtenCount() {
        return written.sum();
    }

    long writtenMs() {
        return writtenMs.sum();
    }

    long failures() {
        return failures.get();
    }

    /** Sets the function that makes Ratis call {@link #take}. */
    void connect(Supplier<CompletableFuture<?>> ratisSnapshot) {
        this.ratisSnapshot = ratisSnapshot;
    }

    SnapshotStore store() {
        return store;
    }

    HistoryDirectory history() {
        return history;
    }

    LogPurge purge() {
        return purge;
    }

    /** Cancels any snapshot in progress, and loads the leader's snapshot that Ratis has installed. */
    SnapshotFiles.Loaded reload() throws IOException {
        abandon(new IOException("a snapshot of the leader was installed"));
        SnapshotFiles.Loaded loaded = store.reload();
        schedule.captured();
        return loaded;
    }

    /**
     * Completes when no snapshot file is being written, whatever the result. It does not depend on any Ratis thread.
     */
    CompletableFuture<Void> writing() {
        return writing;
    }

    /** Counts an applied log entry. */
    void applied(int entryBytes) {
        schedule.applied(entryBytes);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A replacement can have the same index as the damaged snapshot.
    public synchronized void replace(SnapshotInfo snapshot, String reason) {
        if (snapshot == store.latest() && !isDamaged(snapshot)) {
            LOG.error("event=snapshot_damaged index={} reason=\"{}\"", snapshot.getIndex(), reason);
            // Backs off after repeated damage, in case the disk damages every snapshot.
            schedule.setFailed(damaged != null);
            damaged = snapshot;
            failures.incrementAndGet();
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A replacement can have the same index as the damaged snapshot.
    public boolean isDamaged(SnapshotInfo snapshot) {
        return snapshot == damaged;
    }

    /** Requests a snapshot when enough entries were applied since the last one, or the last one is damaged. */
    @SuppressWarnings("ReferenceEquality") // A replacement can have the same index as the damaged snapshot.
    void tick(long appliedIndex, MachineState state) {
        long latest = Math.max(latestIndex(), 0);
        boolean isDue = schedule.isDue(
                latest,
                appliedIndex,
                state.tree().znodeCount(),
                state.footprint().bytes());
        boolean isDamaged = damaged != null && damaged == store.latest();
        if (schedule.isPaused()) {
            return;
        }
        if (isDamaged && appliedIndex <= latest) {
            writeAgain();
        } else if (isDamaged || isDue) {
            var _ = request();
        }
    }

    /** Rewrites the newest snapshot directly, because Ratis takes no snapshot while there are no new entries. */
    private synchronized void writeAgain() {
        SingleFileSnapshotInfo last = store.latest();
        MachineState state = store.latestState();
        if (job == null && last != null && state != null) {
            Job mine = new Job();
            mine.isCaptured = true;
            job = mine;
            schedule.attempted();
            startWriter(mine, last.getTermIndex(), state);
        }
    }

    @Override
    public CompletableFuture<Long> request() {
        Job mine;
        synchronized (this) {
            if (job != null) {
                return job.published.copy();
            }
            mine = new Job();
            job = mine;
            schedule.attempted();
        }
        callRatis(mine, ATTEMPTS);
        return mine.published.copy();
    }

    private void callRatis(Job mine, int attempts) {
        CompletableFuture<?> _ = ratisSnapshot.get().whenComplete((reply, failure) -> {
            if (failure == null) {
                replied(mine);
            } else if (failure.getCause() instanceof TimeoutIOException && attempts > 1) {
                callRatis(mine, attempts - 1);
            } else {
                fail(mine, failure);
            }
        });
    }

    /**
     * Handles Ratis's reply to a snapshot request. Ratis replies without calling {@link #take} when there are no new
     * entries, or when it merged the request with the previous one.
     */
    private void replied(Job mine) {
        synchronized (this) {
            if (job != mine || (mine.isCaptured && mine.written == null)) {
                return;
            }
            if (!mine.isCaptured) {
                job = null;
            }
        }
        if (mine.written == null) {
            mine.published.complete(latestIndex());
        } else {
            callRatis(mine, ATTEMPTS);
        }
    }

    /**
     * Called by Ratis on its apply thread, see the class comment. Returns the index up to which Ratis may purge the
     * log, or a negative number for none; Ratis treats it as the newest snapshot's index, but uses it for nothing else.
     */
    long take(TermIndex at, MachineState state) throws IOException {
        Job current;
        boolean isFirstCall;
        SingleFileSnapshotInfo written;
        synchronized (this) {
            current = job;
            if (current == null) {
                return purge.purgeableIndex(latestIndex());
            }
            isFirstCall = !current.isCaptured;
            current.isCaptured = true;
            written = current.written;
            if (written != null) {
                publish(current, written);
            }
        }
        if (written != null) {
            current.published.complete(written.getIndex());
        } else if (isFirstCall) {
            begin(current, at, state);
        }
        return purge.purgeableIndex(latestIndex());
    }

    private synchronized void publish(Job mine, SingleFileSnapshotInfo written) {
        if (job == mine) {
            store.publish(written, mine.state);
            job = null;
        }
    }

    private void begin(Job mine, TermIndex at, MachineState state) {
        if (!store.isOpen() || at.getIndex() <= latestIndex()) {
            synchronized (this) {
                job = null;
            }
            mine.published.complete(latestIndex());
            return;
        }
        capturedBytes = expectedBytes(state);
        schedule.captured();
        startWriter(mine, at, state);
    }

    private void startWriter(Job mine, TermIndex at, MachineState state) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        writer.execute(() -> write(mine, at, state, ended));
        writing = ended;
    }

    private void write(Job mine, TermIndex at, MachineState state, CompletableFuture<Void> ended) {
        Timestamp begun = Timestamp.currentTime();
        try {
            SingleFileSnapshotInfo info;
            try {
                info = store.write(at, state, () -> mine.isCancelled);
            } finally {
                // Wakes the log writer, which may be waiting for this snapshot to be written, and must continue before
                // Ratis is called.
                ended.complete(null);
            }
            // Saves the log files for the history now, so that the purge, which repeats this on the apply thread, finds
            // them in the page cache.
            history.keepLog(at.getIndex());
            capturedBytes = 0;
            lastBytes = info.getFile().getFileSize();
            lastWriteMs = begun.elapsedTimeMs();
            written.increment();
            writtenMs.add(lastWriteMs);
            schedule.setFailed(false);
            LOG.info("event=snapshot_written index={} bytes={} ms={}", at.getIndex(), lastBytes, lastWriteMs);
            synchronized (this) {
                mine.written = info;
                mine.state = new WeakReference<>(state);
            }
            if (at.getIndex() == latestIndex()) {
                publish(mine, info);
                mine.published.complete(at.getIndex());
            } else {
                callRatis(mine, ATTEMPTS);
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(mine, e);
        }
    }

    private void fail(Job mine, Throwable cause) {
        synchronized (this) {
            if (job == mine) {
                job = null;
            }
        }
        if (mine.published.completeExceptionally(cause) && !mine.isCancelled) {
            schedule.setFailed(true);
            failures.incrementAndGet();
            LOG.error("event=snapshot_failed reason=\"{}\"", cause.toString());
        }
        // Cancels the snapshot writer: it may still be running after the request to Ratis failed, and would delay the
        // next snapshot.
        mine.isCancelled = true;
    }

    /** Cancels the snapshot in progress. */
    void abandon(IOException cause) {
        Job mine;
        synchronized (this) {
            mine = job;
            job = null;
        }
        if (mine != null) {
            mine.isCancelled = true;
            mine.published.completeExceptionally(cause);
        }
    }

    @Override
    public void init(RaftStorage raftStorage) {
        // Nothing to do: the state machine opens the snapshot store itself.
    }

    @Override
    public void format() {
        // Nothing to do: a new snapshot directory needs no formatting.
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        store.removeOld();
    }

    /** Cancels the writer and waits for it. Ratis must be closed first, because it may start another snapshot. */
    @Override
    public void close() {
        abandon(new IOException("closing"));
        Daemons.stop("grove-snapshot-writer", writer);
    }
}
