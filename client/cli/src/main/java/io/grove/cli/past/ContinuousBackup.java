package io.grove.cli.past;

import io.grove.cli.file.OwnerOnly;
import io.grove.cli.past.ReplayedBackups.Plan;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.codec.FormatException;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.FileFault;
import io.grove.snapshot.HeapTooSmallException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A continuous backup. It polls the members for their log and replays it, so that it verifies each file before giving
 * it its final name, and makes later full backups without the members. Most failures are transient, so it reports them
 * and retries.
 */
final class ContinuousBackup {
    private static final String LOCK = "follow.lock";

    /** A snapshot is expensive for a member, so after a failure the backup does not request another at each poll. */
    private static final long SNAPSHOT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ClientConfig config;
    private final Plan plan;
    private final Consumer<String> lines;
    private final ContinuousBackupMetrics metrics;

    private @Nullable Chain chain;
    private @Nullable String trouble;
    private boolean wasAdmitted;
    private long snapshotAtNanos = System.nanoTime();

    private @Nullable Break broken;

    /**
     * Records that an ensemble's log does not continue the backup's files. {@code isSameTimeline} tests whether a later
     * state is still on the files' timeline.
     */
    private record Break(UUID ensemble, Predicate<MachineState> isSameTimeline) {}

    private record Chain(MemberHistory members, UUID ensemble, ChainWriter writer, Replay replay) {}

    ContinuousBackup(ClientConfig config, Plan plan, Consumer<String> lines) {
        this.config = config;
        this.plan = plan;
        this.lines = line -> lines.accept(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line);
        this.metrics = new ContinuousBackupMetrics(plan.copied());
    }

    /** Polls until it is stopped, and then one last time. */
    void run(Future<?> stop) throws IOException {
        Files.createDirectories(plan.folder(), OwnerOnly.directory());
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try (FileChannel lock = FileChannel.open(plan.folder().resolve(LOCK), options, OwnerOnly.file());
                metrics) {
            if (!isLocked(lock)) {
                throw new PastException("IN_USE", "another 'grove backup --follow' writes into " + plan.folder());
            }
            if (plan.metrics() != null) {
                lines.accept("the metrics are at port " + metrics.serve(plan.metrics()) + ", path /metrics");
            }
            try {
                long begin;
                do {
                    begin = System.nanoTime();
                    poll();
                } while (!isStopped(stop, begin + plan.every().toNanos()));
                poll();
            } finally {
                drop();
            }
        }
    }

    private static boolean isLocked(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException ofThisProcess) {
            return false;
        }
    }

    private static boolean isStopped(Future<?> stop, long untilNanos) {
        try {
            stop.get(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException | InterruptedException e) {
            // Do not restore the interrupt flag: it would close the files of the last poll.
            return true;
        }
    }

    private void poll() throws HeapTooSmallException {
        long begin = System.nanoTime();
        try {
            if (chain != null && !chain.writer().hasDirectory()) {
                drop();
            }
            for (int tries = 0; !read(); tries++) {
                drop();
                if (tries > 1) {
                    throw new IOException("members of several ensembles answer in turn");
                }
            }
            ChainWriter writer = Objects.requireNonNull(chain).writer();
            broken = null;
            writer.restorable().ifPresent(end -> metrics.reached(end, begin));
            if (trouble != null) {
                lines.accept("the backup continues");
                trouble = null;
            }
        } catch (HeapTooSmallException e) {
            throw e;
        } catch (IOException | GroveException e) {
            if (!wasAdmitted && e instanceof GroveException rejected && isAboutRights(rejected)) {
                throw rejected;
            }
            String why =
                    e instanceof GroveException failure ? failure.reason() + ": " + e.getMessage() : FileFault.text(e);
            if (!why.equals(trouble)) {
                lines.accept("the backup in " + plan.folder() + " is lagging, and will retry: " + why);
            }
            trouble = why;
        }
    }

    private static boolean isAboutRights(GroveException failure) {
        return failure.reason() == GroveException.Reason.NO_AUTH
                || failure.reason() == GroveException.Reason.AUTH_FAILED;
    }

    /** Reads the new log entries. Returns false if the members' logs do not continue the backup's files. */
    private boolean read() throws IOException {
        if (chain == null) {
            chain = open();
        }
        Chain now = chain;
        Optional<Mark> before = now.replay().proven();
        if (before.isEmpty() && System.nanoTime() - snapshotAtNanos < 0) {
            throw new IOException(trouble);
        }
        try {
            readNew(now);
            return true;
        } catch (IOException e) {
            now.replay().rewind();
            if (before.isEmpty()) {
                snapshotAtNanos = System.nanoTime() + SNAPSHOT_PAUSE_NANOS;
            } else if (e instanceof HistoryException || e instanceof FormatException) {
                lines.accept("there is a gap after " + now.replay().proven().orElseThrow()
                        + ", so a full backup follows: " + e.getMessage());
                metrics.gap();
                // After a gap, the next state decides the timeline. A log that contradicts the files is another
                // timeline.
                broken = new Break(
                        now.ensemble(),
                        e instanceof HistoryException ? now.writer().sameTimeline() : state -> false);
                return false;
            }
            throw e;
        } finally {
            if (now.replay().proven().isEmpty()) {
                // Nothing is verified yet, so start over: a different ensemble may respond next time.
                drop();
            }
        }
    }

    /**
     * A member may be behind the files because it lags. Only a linearizable read shows that the whole ensemble is
     * behind them.
     */
    private static void readNew(Chain now) throws IOException {
        if (now.replay().proven().isPresent()) {
            now.members().read(Moment.LATEST, now.replay());
            if (now.writer().takeProof()) {
                return;
            }
        }
        now.members().read(Moment.LATEST, now.replay(), MemberHistory.Freshness.LINEARIZABLE);
        if (!now.writer().takeProof()) {
            throw new FormatException("the ensemble's log ends before the files do");
        }
    }

    /** Finds out which ensemble is running, and reads that ensemble's files. */
    private Chain open() throws IOException {
        MemberHistory members = new MemberHistory(config, MemberHistory.Freshness.IN_CONTACT, lines);
        try {
            // Ask only for the ensemble's identity: a member sends nothing else to a reader that claims to be ahead of
            // it.
            Replay ahead = new Replay((mark, state) -> true, Replay.Progress.NONE);
            ahead.trust(Long.MAX_VALUE);
            members.read(Moment.LATEST, ahead);
            wasAdmitted = true;
            UUID ensemble = members.ensemble()
                    .orElseThrow(() -> new IOException("the ensemble has no ID yet; it gets one during the upgrade"));
            members.expect(ensemble);
            ChainWriter writer = new ChainWriter(plan, ensemble, lines);
            Replay replay = broken != null && broken.ensemble().equals(ensemble)
                    ? writer.restart(broken.isSameTimeline())
                    : writer.resume();
            return new Chain(members, ensemble, writer, replay);
        } catch (IOException | RuntimeException e) {
            members.close();
            throw e;
        }
    }

    /**
     * Closes the connections and the writer, and releases the replayed znode tree, because the heap may fit only one
     * tree.
     */
    private void drop() {
        if (chain != null) {
            chain.members().close();
            chain.writer().close();
            chain = null;
        }
    }
}
