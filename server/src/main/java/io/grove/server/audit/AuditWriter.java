package io.grove.server.audit;

import io.grove.server.time.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the records of an {@link AuditLog} from its queue into the files. Used by the writer's thread. */
final class AuditWriter {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final int BATCH = 500;
    private static final long BATCH_CHARS = 256 << 10;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PRUNE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Path directory;
    private final Ticker ticker;
    private final AuditAppender appender;
    private final AuditQueue queue;
    private final ProgressFile progressFile;
    private final AuditLines lines = new AuditLines();

    private @Nullable AuditRecord newest;
    private long lostReported;
    private boolean isFailing;
    private long failedNanos;
    private volatile long prunedNanos;

    AuditWriter(Path directory, AuditAppender.Limits limits, Ticker ticker, AuditQueue queue) {
        this.directory = directory;
        this.ticker = ticker;
        this.queue = queue;
        this.progressFile = new ProgressFile(directory);
        this.appender = new AuditAppender(new AuditFiles(directory), limits, ticker);
        this.prunedNanos = ticker.nanos();
    }

    AuditAppender appender() {
        return appender;
    }

    AuditProgress storedProgress() {
        return progressFile.read();
    }

    /** Whether there is something to write or to prune. May be called from any thread. */
    boolean isDue() {
        return !queue.isEmpty() || queue.hasProgress() || ticker.nanos() - prunedNanos > PRUNE_NANOS;
    }

    /** Writes, unless a write failed within the last second. */
    void writeOrPause() {
        if (!isFailing || ticker.nanos() - failedNanos > RETRY_NANOS) {
            write();
        }
    }

    /** Writes all queued records. */
    void write() {
        try {
            if (ticker.nanos() - prunedNanos > PRUNE_NANOS) {
                prunedNanos = ticker.nanos();
                appender.prune();
            }
            // The loop is bounded, so that lost records are reported right after the records that filled the queue.
            for (int i = 0; i <= AuditLog.QUEUE_RECORDS / BATCH && !queue.isEmpty(); i++) {
                List<AuditRecord> batch = queue.oldest(BATCH, BATCH_CHARS);
                append(batch);
                queue.remove(batch.size());
                newest = batch.getLast();
                storeProgress();
            }
            storeProgress();
            reportLost(newest);
            if (isFailing) {
                isFailing = false;
                LOG.info("event=audit_written_again folder={} lost={}", directory, queue.lost());
            }
        } catch (IOException | UncheckedIOException e) {
            failedNanos = ticker.nanos();
            if (!isFailing) {
                isFailing = true;
                LOG.warn("event=audit_not_written folder={} cause=\"{}\"", directory, e.toString());
            }
        }
    }

    /** Stores the progress after its records, so that a crash in between repeats records instead of losing them. */
    private void storeProgress() throws IOException {
        AuditProgress progress = queue.takeProgress();
        if (progress != null) {
            progressFile.write(progress);
        }
    }

    private void reportLost(@Nullable AuditRecord before) throws IOException {
        long lost = queue.lost();
        if (before != null && lost > lostReported) {
            String detail = (lost - lostReported) + " records could not be written";
            append(List.of(before.notice(AuditRecord.RECORDS_LOST, detail)));
            lostReported = lost;
        }
    }

    private void append(List<AuditRecord> records) throws IOException {
        appender.append(lines.of(records), ticker.wallMillis());
    }

    /** Writes the queued records, and closes the file. */
    void close() {
        write();
        try {
            appender.close();
        } catch (IOException e) {
            LOG.debug("event=audit_not_closed", e);
        }
        if (!queue.isEmpty()) {
            LOG.warn("event=audit_not_written folder={} cause=\"the member is stopping\"", directory);
        }
    }
}
