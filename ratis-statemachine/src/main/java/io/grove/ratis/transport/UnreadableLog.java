package io.grove.ratis.transport;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds entries that a follower needs and the leader cannot read from its disk. The leader has applied them, so a
 * snapshot takes their place. This class reads ahead of Ratis, whose appender is unusable after a failed read, and
 * would leave the follower out. Used by the follower's thread.
 */
final class UnreadableLog {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadableLog.class);

    private final LogAppender appender;
    private final long requestBytesMax;
    private long reportedIndex = RaftLog.INVALID_LOG_INDEX;

    UnreadableLog(LogAppender appender) {
        this.appender = appender;
        this.requestBytesMax = RaftServerConfigKeys.Log.Appender.bufferByteLimit(
                        appender.getServer().getRaftServer().getProperties())
                .getSize();
    }

    /**
     * The snapshot to send instead of the follower's next entries; null if they can be read.
     *
     * @throws IOException if they cannot, and no snapshot has them yet
     */
    @Nullable SnapshotInfo substitute() throws IOException {
        long next = appender.getFollower().getNextIndex();
        try {
            read(next);
            return null;
        } catch (RaftLogIOException e) {
            StateMachine machine = appender.getServer().getStateMachine();
            SnapshotInfo newest = machine.getLatestSnapshot();
            boolean isNews = next != reportedIndex && appender.isRunning();
            if (isNews) {
                reportedIndex = next;
                LOG.warn("event=log_unreadable peer={} from={}", appender.getFollowerId(), next, e);
            }
            if (newest != null && newest.getIndex() >= next) {
                return newest;
            }
            if (isNews && machine.getStateMachineStorage() instanceof SnapshotSource source) {
                CompletableFuture<Long> unused = source.request();
            }
            throw new IOException("the entries from " + next + " cannot be read", e);
        }
    }

    /** Reads as far as Ratis does for one request, which then finds the entries in memory. */
    private void read(long fromIndex) throws RaftLogIOException {
        long bytes = 0;
        for (long index = fromIndex; bytes <= requestBytesMax; index++) {
            LogEntryProto entry = appender.getRaftLog().get(index);
            if (entry == null) {
                return;
            }
            bytes += entry.getSerializedSize();
        }
    }
}
