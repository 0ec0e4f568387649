package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.RaftCall;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Notifies one follower of how far the leader's log is synced, if the follower can use that for an {@link EarlyCommit}.
 * Takes no log lock. Thread-safe, if one thread at a time sends, and one reads the connection.
 */
final class SyncNotices {
    private final LogAppender appender;
    private final AppendMessages messages;
    private final SyncedLog log;

    /** The header and term of all notices. */
    private AppendEntriesRequestProto template = AppendEntriesRequestProto.getDefaultInstance();

    private volatile boolean isStarted;
    private volatile long sentIndex = RaftLog.INVALID_LOG_INDEX;

    SyncNotices(LogAppender appender, AppendMessages messages, SyncedLog log) {
        this.appender = appender;
        this.messages = messages;
        this.log = log;
    }

    /** Starts the notices on a new connection. */
    void start() {
        sentIndex = RaftLog.INVALID_LOG_INDEX;
        if (log.isEnabled()) {
            template = messages.bareHeartbeat();
            isStarted = true;
        }
    }

    /**
     * Whether the sync notices already sent let the follower commit up to this index, so that it need not be sent the
     * commit index.
     */
    boolean covers(long index) {
        return index <= sentIndex && isUseful();
    }

    /** Whether the follower should be sent the leader's synced index now, given the last entry that was sent. */
    boolean isDue(long lastIndex) {
        long index = Math.min(lastIndex, appender.getRaftLog().getFlushIndex());
        return index > sentIndex && index > messages.announcedIndex() && isUseful();
    }

    /**
     * Whether the follower can commit entries from sync notices. For that it must know that the member list is
     * committed. Each term starts with a member list entry.
     */
    private boolean isUseful() {
        RaftServer.Division leader = appender.getServer();
        RaftConfiguration list = leader.getRaftConf();
        return isStarted
                && leader.getInfo().isLeaderReady()
                && list.getLogEntryIndex()
                        <= Math.min(
                                messages.announcedIndex(),
                                appender.getFollower().getCommitIndex())
                && EarlyCommit.isMajority(list, leader.getId(), appender.getFollowerId());
    }

    void sendIfDue(EntryStream open, long lastIndex) throws IOException {
        if (isDue(lastIndex)) {
            long index = log.announce(appender.getServer(), template.getLeaderTerm(), lastIndex);
            if (index > sentIndex) {
                sentIndex = index;
                open.send(
                        RaftCall.TELL_SYNCED,
                        template.toBuilder().setLeaderCommit(index).build());
            }
        }
    }
}
