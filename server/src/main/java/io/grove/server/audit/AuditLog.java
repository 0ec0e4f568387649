package io.grove.server.audit;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.shares.FairWork;
import io.grove.server.shares.Owner;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This member's audit log: who did what, stored in separate files.
 * <p><b>Which member writes a record:</b> the member that received the request, because it serves the client, so
 * nothing is written twice. All members record the ensemble's own actions, such as session expiry, so that these
 * records are not lost with the leader. The zxid orders the records of all members, and identifies duplicates.
 * <p><b>Auditing never delays the service.</b> {@link #add} puts a record into a bounded queue, and may be called under
 * the state lock. One thread writes the queued records, at most ten times a second. If the disk is slow or full, the
 * queue fills, and further records are dropped and counted; the next record in the file reports the count. Records are
 * not fsynced, so a power failure loses the last seconds.
 * <p>Thread-safe.
 */
public final class AuditLog implements AuditSink, AutoCloseable {
    private static final int SEARCHES_MAX = 16;
    static final int QUEUE_RECORDS = 50_000;
    private static final long QUEUE_CHARS = 16 << 20;
    private static final long WRITE_MS = 100;
    private static final long CHECK_MS = 1_000;
    private static final long CLOSE_MS = 1_000;

    private final boolean isEnabled;
    private final AuditWriter files;
    private final AuditSearch search;
    private final AuditQueue queue = new AuditQueue(QUEUE_RECORDS, QUEUE_CHARS);
    private final Executor writer;
    private final FairWork searches;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private final AtomicBoolean isWriteScheduled = new AtomicBoolean();
    private final AtomicLong missed = new AtomicLong();
    private volatile @Nullable Scheduler timer;

    /**
     * Creates the audit log from the configuration. Nothing is written yet.
     * @param writer runs the tasks that write the files, serially
     * @param searches runs the tasks that read the files
     */
    public AuditLog(GroveConfig config, Ticker ticker, Executor writer, Executor searches) {
        this(
                directory(config),
                config.get(Settings.AUDIT_ENABLED),
                new AuditAppender.Limits(
                        config.get(Settings.AUDIT_BYTES_MAX),
                        config.get(Settings.AUDIT_AGE_MAX),
                        config.get(Settings.DISK_FREE_MIN)),
                ticker,
                writer,
                searches);
    }

    /**
     * Creates the audit log with explicit settings.
     *
     * @param directory the directory, which is created when it is missing
     * @param isEnabled whether anything is recorded; existing files can be searched either way
     * @param limits the limits of all files together
     */
    AuditLog(
            Path directory,
            boolean isEnabled,
            AuditAppender.Limits limits,
            Ticker ticker,
            Executor writer,
            Executor searches) {
        this.writer = writer;
        this.searches = new FairWork(
                searches,
                1,
                SEARCHES_MAX,
                () -> new RejectedExecutionException(SEARCHES_MAX
                        + " audit searches are queued on this member, and this client has its share of them"));
        this.isEnabled = isEnabled;
        this.files = new AuditWriter(directory, limits, ticker, queue);
        this.search = new AuditSearch(directory);
    }

    static Path directory(GroveConfig config) {
        return config.get(Settings.AUDIT_DIRECTORY)
                .orElse(config.get(Settings.DATA).resolve(AuditSearch.DIRECTORY));
    }

    /**
     * Sets the source of the state, which shows whether tenants exist and so must share the space for old records
     * fairly. Until the state is loaded, tenants are assumed to exist.
     */
    public void follow(Supplier<MachineState> state) {
        files.appender()
                .thinOnlyIf(() -> state.get().zxid() == 0
                        || !state.get().access().tenants().isEmpty());
    }

    /** Whether anything is recorded. */
    public boolean isEnabled() {
        return isEnabled;
    }

    /** Starts writing. */
    public void start(Scheduler scheduler) {
        if (isEnabled) {
            timer = scheduler;
            scheduler.repeat(this::writeLater, CHECK_MS);
            scheduleWrite();
        }
    }

    /** Adds a record. Returns immediately, even if the queue is full. */
    @Override
    public void add(AuditRecord record) {
        if (isEnabled) {
            queue.add(record);
            scheduleWrite();
        }
    }

    @Override
    public AuditProgress storedProgress() {
        return files.storedProgress();
    }

    @Override
    public void advance(AuditProgress progress) {
        queue.advance(progress);
    }

    @Override
    public void countMissed(long records) {
        missed.addAndGet(records);
    }

    /** Schedules a write. Only new records start this timer, so that it does not wake an idle member. */
    private void scheduleWrite() {
        Scheduler started = timer;
        if (started != null && !isWriteScheduled.get() && isWriteScheduled.compareAndSet(false, true)) {
            started.schedule(
                    () -> {
                        isWriteScheduled.set(false);
                        writeLater();
                    },
                    WRITE_MS);
        }
    }

    /** Counts a record that was dropped because there are too many of its kind. */
    public void countDropped() {
        queue.countDropped();
    }

    /** How many records were lost. */
    public long lost() {
        return queue.lost() + missed.get();
    }

    private void writeLater() {
        if (files.isDue() && isBusy.compareAndSet(false, true)) {
            writer.execute(() -> {
                try {
                    files.writeOrPause();
                } finally {
                    isBusy.set(false);
                    if (!queue.isEmpty()) {
                        scheduleWrite();
                    }
                }
            });
        }
    }

    /**
     * Searches the records, including all those added before this call unless the disk is slow. Fails with
     * {@link UncheckedIOException} when the files cannot be read, and with {@link RejectedExecutionException} when too
     * many searches are queued.
     */
    public CompletableFuture<AuditPage> find(Owner owner, AuditQuery query) {
        return searches.submit(owner, () -> page(query));
    }

    private AuditPage page(AuditQuery query) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        writer.execute(() -> {
            files.write();
            written.complete(null);
        });
        written.completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS).join();
        try {
            return search.page(query);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the queued records, waiting at most a second. */
    @Override
    public void close() {
        CompletableFuture<Void> written = new CompletableFuture<>();
        writer.execute(() -> {
            files.close();
            written.complete(null);
        });
        written.completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS).join();
    }
}
