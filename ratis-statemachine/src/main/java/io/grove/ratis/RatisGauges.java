package io.grove.ratis;

import io.grove.history.KeptHistory;
import io.grove.ratis.transport.SilenceRule;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.apache.ratis.server.RaftServer;

/**
 * Gauges that read the log and the role at any time. Ratis has such gauges, too, but removes some of them when its
 * first leadership ends.
 */
final class RatisGauges implements AutoCloseable {
    private final MeterRegistry meters;
    private final List<Meter> registered = new ArrayList<>();

    RatisGauges(
            MeterRegistry meters,
            RaftServer.Division division,
            RatisSnapshots snapshots,
            RatisLog log,
            DiskMonitor disk) {
        this.meters = meters;
        showRole(division);
        showLog(division);
        showSnapshots(snapshots);
        gauge("grove.raft.proposals.pending", "Proposals in flight on this member", log, RatisLog::pendingCount);
        showDisk(disk);
    }

    void showStalls(SilenceRule silence, StepDownMonitor stepDown) {
        gauge(
                "grove.raft.commit.stalled.seconds",
                "Time for which the leader has had writes without committing any",
                stepDown,
                monitor -> monitor.commitStalledMs() / 1_000.0);
        gauge(
                "grove.raft.progress.bound.seconds",
                "Time within which the leader should commit a write",
                stepDown,
                monitor -> monitor.progressBoundMs() / 1_000.0);
        gauge("grove.raft.peer.resets", "Peer reconnections", silence, SilenceRule::replacements);
        counter("grove.raft.peer.reconnections", "Peer reconnections", silence, SilenceRule::replacements);
    }

    void showTransfers(Handover handover) {
        counter(
                "grove.raft.leadership.transfers",
                "Leadership transfers by this member",
                handover,
                Handover::transfers);
    }

    private void showRole(RaftServer.Division division) {
        gauge("grove.raft.term", "The Raft term", division, d -> d.getInfo().getCurrentTerm());
        gauge(
                "grove.raft.leader",
                "1 on the leader, 0 elsewhere",
                division,
                d -> d.getInfo().isLeader() ? 1 : 0);
    }

    private void showLog(RaftServer.Division division) {
        gauge(
                "grove.raft.log.start.index",
                "First index in the log",
                division,
                d -> d.getRaftLog().getStartIndex());
        gauge(
                "grove.raft.log.last.index",
                "Last index in the log",
                division,
                d -> d.getRaftLog().getNextIndex() - 1);
        gauge(
                "grove.raft.log.flushed.index",
                "Highest log index synced to disk",
                division,
                d -> d.getRaftLog().getFlushIndex());
        gauge(
                "grove.raft.commit.index",
                "Highest log index known to be committed",
                division,
                d -> d.getRaftLog().getLastCommittedIndex());
        gauge(
                "grove.raft.applied.index",
                "Highest log index applied",
                division,
                d -> d.getInfo().getLastAppliedIndex());
    }

    private void showSnapshots(RatisSnapshots snapshots) {
        gauge(
                "grove.raft.snapshot.index",
                "Index of the newest snapshot, -1 if none",
                snapshots,
                RatisSnapshots::latestIndex);
        gauge(
                "grove.raft.snapshot.bytes",
                "Size of the last snapshot that this member wrote",
                snapshots,
                RatisSnapshots::lastBytes);
        gauge(
                "grove.raft.snapshot.write.seconds",
                "Time taken to write the last snapshot",
                snapshots,
                s -> s.lastWriteMs() / 1_000.0);
        registered.add(FunctionTimer.builder(
                        "grove.raft.snapshot.duration",
                        snapshots,
                        RatisSnapshots::writtenCount,
                        RatisSnapshots::writtenMs,
                        TimeUnit.MILLISECONDS)
                .description("Time to write snapshots")
                .register(meters));
        gauge(
                "grove.raft.snapshot.failures",
                "Snapshots that could not be written, or were found damaged",
                snapshots,
                RatisSnapshots::failures);
        counter(
                "grove.raft.snapshots.failed",
                "Snapshots that could not be written, or were found damaged",
                snapshots,
                RatisSnapshots::failures);
    }

    private void showDisk(DiskMonitor disk) {
        gauge("grove.disk.free.bytes", "Free space in the data directory", disk, DiskMonitor::freeBytes);
        gauge("grove.disk.stalls", "Writes to the data directory that stalled", disk, DiskMonitor::stalls);
        counter("grove.disk.writes.stalled", "Writes to the data directory that stalled", disk, DiskMonitor::stalls);
        gauge("grove.disk.stalled.seconds", "Duration of the current disk stall", disk, d -> d.stalledMs() / 1_000.0);
    }

    void showHistory(HistoryKeeper history, LongSupplier clock) {
        gauge(
                "grove.history.reach.seconds",
                "Age of the oldest state from which the history is complete",
                history,
                h -> h.reach()
                        .map(reach -> Math.max(0, clock.getAsLong() - reach.timeMs()) / 1_000.0)
                        .orElse(0.0));
        gauge(
                "grove.history.disk.bytes",
                "Size of the files that are kept only for the history",
                history,
                h -> h.reach().map(KeptHistory.Reach::bytes).orElse(0L));
        counter(
                "grove.history.failures",
                "Failures to retain or delete history files",
                history,
                HistoryKeeper::failures);
    }

    private <T> void gauge(String name, String meaning, T source, ToDoubleFunction<T> value) {
        registered.add(Gauge.builder(name, source, value)
                .description(meaning)
                .strongReference(true)
                .register(meters));
    }

    /**
     * Some counts are exported twice: as a gauge under the first release's name, and as the counter that alerts need.
     * The counter needs another name, because the suffix {@code _total} alone does not distinguish it from the gauge in
     * Prometheus.
     */
    private <T> void counter(String name, String meaning, T source, ToDoubleFunction<T> count) {
        registered.add(FunctionCounter.builder(name, source, count)
                .description(meaning)
                .register(meters));
    }

    @Override
    public void close() {
        registered.forEach(meters::remove);
    }
}
