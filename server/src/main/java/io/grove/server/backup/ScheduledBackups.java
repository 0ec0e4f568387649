package io.grove.server.backup;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.metrics.ServerMeter;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import io.grove.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a backup when the newest backup in the directory is too old. Members that share a directory therefore share the
 * work, without exchanging messages. The leader waits longest, so that a follower makes the backup if possible. A
 * failed backup is logged and retried, and never harms the member.
 * <p>Only this ensemble's backups count, and none from before a migration from ZooKeeper or before the first write. A
 * backup dated in the future has no known age.
 */
public final class ScheduledBackups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final long CHECK_MS_MAX = 60_000;
    private static final long PLAN_READ_MS = 5_000;
    private static final long FIRST_CHECK_MS = 500;
    private static final String UNTRIED = "no scheduled backup has completed since the member started";
    private static final String EMPTY = "there is no backup yet, because the ensemble has no data or policy";

    private final @Nullable BackupDirectory directory;
    private final Optional<OutsideBackups> outside;
    private final long intervalMs;
    private final int kept;
    private final Ticker ticker;
    private final Source source;
    private final Workers writer = Workers.inBackground("grove-backup", 1);
    private final AtomicBoolean isBusy = new AtomicBoolean();
    /** The time of the newest backup, on the monotonic clock; the member's start time while no backup is known. */
    private volatile long newestMs;

    private volatile boolean hasFoundOne;
    private volatile boolean hasMadeOne;
    private volatile String problem = UNTRIED;

    /**
     * The member whose state is backed up.
     * @param state the member's state
     * @param ensemble the ensemble's id, if it has one
     * @param isCurrent whether the member is in contact with the ensemble
     * @param leads whether the member is a leader with followers
     */
    public record Source(
            Supplier<MachineState> state,
            Supplier<Optional<UUID>> ensemble,
            BooleanSupplier isCurrent,
            BooleanSupplier leads) {}

    public ScheduledBackups(GroveConfig config, Ticker ticker, Source source) {
        this.directory = config.get(Settings.BACKUP_DIRECTORY)
                .map(path -> new BackupDirectory(
                        path,
                        config.ensemble().cluster(),
                        config.ensemble().self().value(),
                        2L * config.get(Settings.DISK_FREE_MIN)))
                .orElse(null);
        this.intervalMs = config.get(Settings.BACKUP_INTERVAL);
        this.outside = config.get(Settings.BACKUP_PLAN_FILE).map(file -> new OutsideBackups(file, intervalMs));
        this.kept = config.get(Settings.BACKUPS_KEPT);
        this.ticker = ticker;
        this.source = source;
        this.newestMs = tickerMs();
    }

    public void register(ServerMeters meters) {
        meters.gauge(ServerMeter.BACKUP_AGE, () -> age().seconds());
        meters.gauge(ServerMeter.BACKUP_INTERVAL, () -> age().intervalSeconds());
    }

    /** The backup age of this member's schedule or of the external job; if both exist, the more overdue of the two. */
    BackupAge age() {
        Optional<BackupAge> other = outside.flatMap(it -> it.age(source.state().get(), ticker.wallMillis()));
        if (directory == null) {
            return other.orElse(BackupAge.NOT_PLANNED);
        }
        BackupAge own = BackupAge.ofMs(reportedAgeMs(), intervalMs);
        return other.filter(age -> Double.isNaN(own.seconds()) || age.intervals() > own.intervals())
                .orElse(own);
    }

    /** A missing backup is overdue only after a failure, so that a new or restarted member raises no alarm. */
    private double reportedAgeMs() {
        boolean isUntried = problem.equals(UNTRIED);
        if (hasFoundOne || hasMadeOne) {
            return (double) ageMs();
        }
        return isUntried ? Double.NaN : Double.POSITIVE_INFINITY;
    }

    /**
     * Why this member's backups do not work; empty if the last check succeeded, or if scheduled backups are disabled.
     */
    public String problem() {
        if (directory == null) {
            return "";
        }
        return problem.equals(UNTRIED) && EmptyState.matches(source.state().get()) ? EMPTY : problem;
    }

    long ageMs() {
        return tickerMs() - newestMs;
    }

    private long tickerMs() {
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
    }

    public void start(Scheduler scheduler) {
        if (directory != null) {
            scheduler.repeat(this::checkLater, Math.min(CHECK_MS_MAX, intervalMs / 10));
            checkSoon(scheduler);
        } else if (outside.isPresent()) {
            scheduler.repeat(this::checkLater, PLAN_READ_MS);
        }
    }

    /**
     * Makes the first backup, or reveals a wrong setting, right after startup or the ensemble's first write. Waits for
     * the ensemble's id, because a backup without it would not count.
     */
    private void checkSoon(Scheduler scheduler) {
        if (problem.equals(UNTRIED)) {
            source.ensemble().get().ifPresent(id -> checkLater());
            scheduler.schedule(() -> checkSoon(scheduler), FIRST_CHECK_MS);
        }
    }

    /** Runs one check at a time, because a backup may take longer than the check interval. */
    private void checkLater() {
        if (isBusy.compareAndSet(false, true)) {
            writer.execute(() -> {
                try {
                    check();
                } finally {
                    isBusy.set(false);
                }
            });
        }
    }

    /** Reads the schedule of the external backup job, and makes a backup if one is due. */
    void check() {
        outside.ifPresent(OutsideBackups::readPlan);
        MachineState state = source.state().get();
        boolean isTooEarly = state.move().isRunning() || EmptyState.matches(state);
        if (directory == null || isTooEarly || !source.isCurrent().getAsBoolean()) {
            return;
        }
        try {
            if (isDue(directory)) {
                directory.keep(kept, make(directory, Instant.ofEpochMilli(ticker.wallMillis())));
            }
            problem = "";
        } catch (IOException | UncheckedIOException e) { // Listing a directory may throw UncheckedIOException.
            problem = "the last scheduled backup failed: " + e.getClass().getSimpleName() + ": " + e.getMessage();
            LOG.warn("event=backup_failed age_s={} cause=\"{}\"", ageMs() / 1_000, e.toString());
        }
    }

    private boolean isDue(BackupDirectory in) throws IOException {
        Instant now = Instant.ofEpochMilli(ticker.wallMillis());
        // The clocks of members that share the directory differ a little.
        Instant latest = now.plusMillis(intervalMs / 20);
        MachineState state = source.state().get();
        SnapshotOrigin current = new SnapshotOrigin(source.ensemble().get(), state.zxid());
        List<BackupDirectory.Backup> backups = in.backups(current, latest).stream()
                .filter(backup -> !backup.isEmpty())
                .filter(backup -> backup.origin().zxid() >= state.move().sourceZxid())
                .toList();
        Optional<Instant> newest = backups.stream()
                .map(BackupDirectory.Backup::time)
                .filter(time -> !time.isAfter(latest))
                .findFirst();
        if (newest.isPresent()) {
            long ageMs = Math.max(0, newest.get().until(now, ChronoUnit.MILLIS));
            newestMs = tickerMs() - ageMs;
            hasFoundOne = true;
        } else if (backups.isEmpty() || !hasMadeOne) {
            return true;
        }
        // If all backups are dated in the future, use the age of this member's last backup, which a member with a
        // faster clock has replaced.
        return ageMs() >= intervalMs + (source.leads().getAsBoolean() ? intervalMs / 20 : 0);
    }

    private BackupDirectory.Backup make(BackupDirectory into, Instant now) throws IOException {
        long startMs = tickerMs();
        MachineState state = source.state().get();
        BackupDirectory.Backup made = into.write(state, source.ensemble().get(), now);
        newestMs = startMs;
        hasMadeOne = true;
        LOG.info("event=backup_made file={} zxid={} took_ms={}", made.file(), state.zxid(), tickerMs() - startMs);
        return made;
    }

    /** Makes a backup, and then deletes all those of earlier states. Does nothing if no backups are scheduled. */
    public CompletableFuture<Void> replaceAll() {
        BackupDirectory in = directory;
        return in == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> replaceAll(in), writer);
    }

    private void replaceAll(BackupDirectory in) {
        try {
            if (source.state().get().move().isRunning()) {
                throw new IOException("no backup can be made during a move from ZooKeeper");
            }
            in.deleteBefore(make(in, in.unusedTime(Instant.ofEpochMilli(ticker.wallMillis()))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        writer.closeAndWait();
    }
}
