package io.grove.ratis;

import io.grove.file.Retention;
import io.grove.history.HistorySink;
import io.grove.history.KeptHistory;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.HistoryFiles.Base;
import io.grove.ratis.directory.HistoryWalk;
import io.grove.ratis.directory.RatisSettings;
import io.grove.thread.Daemons;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/** Reads the history of a running member, and prunes it to its limits on a dedicated thread. */
final class HistoryKeeper implements KeptHistory, AutoCloseable {
    private static final long PRUNE_MS = 2_000;
    /** Without new entries or snapshots, only the age limit and the free space can require pruning. */
    private static final int IDLE_PERIODS = 5;

    private final MemberDisk member;
    private final RatisStateMachine machine;
    private final HistoryDirectory directory;
    private final Retention retention;
    private final IdleBackoff backoff = new IdleBackoff(IDLE_PERIODS);
    private final ScheduledExecutorService thread = Daemons.timer("grove-history");
    private volatile @Nullable Reach reach;

    /** The time of the ensemble's first command; 0 while unknown. Used only by the history thread. */
    private long firstTimeMs;

    HistoryKeeper(MemberDisk member, RatisStateMachine machine, RatisSettings.History limits) {
        this.member = member;
        this.machine = machine;
        this.directory = member.snapshots().history();
        this.retention = new Retention(limits.ageMs(), limits.clock(), Timestamp::currentTimeNanos);
    }

    void start() {
        ScheduledFuture<?> _ = thread.scheduleWithFixedDelay(this::pruneIfDue, 0, PRUNE_MS, TimeUnit.MILLISECONDS);
    }

    private void pruneIfDue() {
        if (backoff.isDue(List.of(machine.mark().index(), member.snapshots().latestIndex()))) {
            prune();
        }
    }

    private void prune() {
        try {
            long bytes = directory.prune(retention.cutoffMs(), machine.state());
            Base oldest = directory.files().list().oldestConnected();
            long timeMs = oldest == null ? 0 : timeOf(oldest.mark());
            reach = oldest == null || timeMs == 0
                    ? null
                    : new Reach(oldest.mark().zxid(), timeMs, bytes);
        } catch (IOException | RuntimeException e) {
            if (!thread.isShutdown()) {
                directory.failed(e);
            }
        }
    }

    private long timeOf(Mark base) throws IOException {
        if (HistoryWalk.isInitial(base) && firstTimeMs == 0) {
            firstTimeMs =
                    HistoryWalk.firstTimeMs(directory.files(), machine.mark().index(), this::entry, base);
        }
        return HistoryWalk.isInitial(base) ? firstTimeMs : base.timeMs();
    }

    @Override
    public Optional<Reach> reach() {
        return Optional.ofNullable(reach);
    }

    long failures() {
        return directory.failures();
    }

    @Override
    public void read(Moment from, HistorySink sink) throws IOException {
        Mark end = machine.mark();
        if (new HistoryWalk(directory.files(), end.index(), this::entry, sink).from(from)) {
            sink.mark(end);
        }
    }

    @Override
    public void readAfter(long index, HistorySink sink) throws IOException {
        Mark end = machine.mark();
        // Sends nothing if this member has not yet applied the requested index.
        if (end.index() >= index && new HistoryWalk(directory.files(), end.index(), this::entry, sink).after(index)) {
            sink.mark(end);
        }
    }

    private @Nullable LogEntryProto entry(long index) {
        try {
            return member.division().getRaftLog().get(index);
        } catch (RaftLogIOException purgedMeanwhile) {
            return null;
        }
    }

    @Override
    public CompletableFuture<Void> purge(long term, long limitMs) {
        try {
            return new HistoryPurge(member, term, machine.mark().index())
                    .runOn(thread, limitMs)
                    .thenRunAsync(this::prune, thread);
        } catch (RejectedExecutionException closed) {
            return KeptHistory.NONE.purge(term, limitMs);
        }
    }

    @Override
    public void close() {
        // Stops without an interrupt, which would close a log file that Ratis is reading on this thread.
        Daemons.stop("grove-history", thread);
    }
}
