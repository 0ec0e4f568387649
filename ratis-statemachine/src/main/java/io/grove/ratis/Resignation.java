package io.grove.ratis;

import io.grove.ratis.CommitStall.Cause;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Decides whether a leader that cannot commit steps down, and for whom (RB-21). A {@link CommitStall} suspects the
 * leader early if it knows the cause, and a {@link WriteStall} after the progress bound, whatever the cause. Either
 * way, a {@link SuccessorSearch} has to find a voter that would do better. One thread calls {@link #observe}; any
 * thread may call the other methods.
 */
final class Resignation {
    private final CommitStall commits = new CommitStall();
    private final WriteStall writes;
    private final SuccessorSearch search;
    private long overdueSinceMs = Long.MAX_VALUE;

    /**
     * The state of this member's disk.
     *
     * @param stalledMs see {@link DiskMonitor#stalledMs}, which also reveals an idle leader's stall
     * @param syncMs how long a sync has recently taken
     */
    record Disk(long stalledMs, long syncMs) {}

    /** The leader has to step down, because it has been stalled for this long. */
    record Decision(Cause cause, long stalledMs, RaftPeerId successor) {}

    Resignation(WriteStall writes, SuccessorSearch search) {
        this.writes = writes;
        this.search = search;
    }

    /** Takes a sample. {@code voters} are the possible successors; in a tie, the first is chosen. */
    Optional<Decision> observe(
            CommitStall.Sample log, Disk disk, List<RaftPeerId> voters, long nowMs, long electionTimeoutMs) {
        writes.observe(log.role(), nowMs, electionTimeoutMs, disk.syncMs());
        Cause cause = commits.observe(log, nowMs, electionTimeoutMs).orElse(null);
        long evidenceMs = Math.max(commits.stalledMs(), disk.stalledMs());
        boolean isOverdue = writes.isOverdue() && !log.isNextEntryInTransit();
        overdueSinceMs = isOverdue ? Math.min(overdueSinceMs, nowMs) : Long.MAX_VALUE;
        if (cause == null && log.isLeader() && disk.stalledMs() > 0) {
            cause = Cause.DISK;
        } else if (cause == null && isOverdue) {
            // Only the time since this suspicion counts, so the first trial election never suffices. It may have
            // succeeded because a stall of all disks is just ending.
            cause = Cause.UNKNOWN;
            evidenceMs = nowMs - overdueSinceMs;
        }
        List<RaftPeerId> winners =
                search.poll(cause == null ? List.of() : voters, evidenceMs, nowMs, electionTimeoutMs);
        return cause == null ? Optional.empty() : decide(log, cause, Math.max(stalledMs(), disk.stalledMs()), winners);
    }

    private static Optional<Decision> decide(
            CommitStall.Sample log, Cause cause, long stalledMs, List<RaftPeerId> winners) {
        return CommitStall.successor(log, cause, winners).map(successor -> new Decision(cause, stalledMs, successor));
    }

    /** How long this member has led without committing a waiting write; 0 unless it leads. */
    long stalledMs() {
        return Math.max(commits.stalledMs(), writes.stalledMs());
    }

    /** See {@link WriteStall#boundMs}. */
    long boundMs() {
        return writes.boundMs();
    }
}
