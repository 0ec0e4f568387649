package io.grove.ratis.transport;

import java.io.IOException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Catches up a far-lagging follower with a snapshot, and keeps the log after the snapshot until the follower has it.
 * Used by the leader's thread for that follower, except for {@link #isNearEnd}.
 */
final class CatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    /**
     * The largest number of unsent entries that any thread may send to the follower. With more, only the leader's
     * thread for that follower sends entries.
     */
    private static final int SENT_AT_ONCE_MAX = 8;

    private final LogAppender appender;
    private final Function<SnapshotInfo, SnapshotTransfer> transfers;
    private final @Nullable SnapshotPartner partner;
    private final LongSupplier nextIndex;
    private boolean isLogKept;
    private @Nullable SnapshotTransfer transfer;
    private long unreadableIndex = RaftLog.INVALID_LOG_INDEX;

    /** The supplier returns the first index that has not been sent yet. */
    CatchUp(LogAppender appender, Function<SnapshotInfo, SnapshotTransfer> transfers, LongSupplier nextIndex) {
        this.appender = appender;
        this.transfers = transfers;
        this.partner = appender.getServer().getStateMachine() instanceof SnapshotPartner own ? own : null;
        this.nextIndex = nextIndex;
    }

    /** Whether the entries that the follower needs are in memory. Older ones may have to be read from the disk. */
    boolean isNearEnd() {
        return appender.getRaftLog().getNextIndex() - nextIndex.getAsLong() <= SENT_AT_ONCE_MAX;
    }

    /**
     * The snapshot to send instead of entries that the leader has applied, but cannot read from its disk.
     *
     * @throws IOException if no snapshot has them yet
     */
    SnapshotInfo substituteFor(RaftLogIOException unreadable) throws IOException {
        long next = nextIndex.getAsLong();
        StateMachine machine = appender.getServer().getStateMachine();
        SnapshotInfo newest = machine.getLatestSnapshot();
        boolean isNews = next != unreadableIndex && appender.isRunning();
        if (isNews) {
            unreadableIndex = next;
            LOG.warn("event=log_unreadable peer={} from={}", appender.getFollowerId(), next, unreadable);
        }
        if (newest != null && newest.getIndex() >= next) {
            return newest;
        }
        if (isNews && machine.getStateMachineStorage() instanceof SnapshotSource source) {
            var _ = source.request();
        }
        throw new IOException("the entries from " + next + " cannot be read", unreadable);
    }

    /** Sends this snapshot, or continues the transfer of an earlier one whose connection has failed. */
    void send(SnapshotInfo snapshot) throws IOException {
        if (transfer == null || !transfer.isResumable()) {
            if (partner != null) {
                partner.keepLogFor(appender.getFollowerId(), snapshot.getIndex());
                isLogKept = true;
            }
            transfer = transfers.apply(snapshot);
        }
        transfer.run();
        transfer = null;
    }

    /** Called when the follower has replied to a request. */
    void onReply() {
        if (isLogKept && hasCaughtUp()) {
            releaseLog();
        }
    }

    /**
     * Whether the follower is near the end of the log. It must also be beyond the newest snapshot, because even the
     * last few entries are purged once a snapshot contains them.
     */
    private boolean hasCaughtUp() {
        SnapshotInfo newest = appender.getServer().getStateMachine().getLatestSnapshot();
        return isNearEnd() && (newest == null || appender.getFollower().getNextIndex() > newest.getIndex());
    }

    /**
     * Stops keeping the log for this follower, and abandons an interrupted snapshot transfer, which is of no use
     * without the log that follows it.
     */
    void releaseLog() {
        transfer = null;
        if (partner != null && isLogKept) {
            partner.releaseLogOf(appender.getFollowerId());
            isLogKept = false;
        }
    }
}
