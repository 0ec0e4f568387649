package io.grove.ratis.transport;

import io.grove.ratis.transport.AppendWindow.Sent;
import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.SpareLinks;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when one follower needs a heartbeat, and passes its replies on to the {@link Majority}. A follower that is
 * silent while entries or snapshot chunks are in flight gets heartbeats on a second connection, so that leases and
 * reads do not wait for a slow link. Thread-safe, if one thread at a time sends.
 */
final class FollowerHeartbeats {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerHeartbeats.class);

    private final LogAppender appender;
    private final FollowerInfo follower;
    private final SocketTransport transport;
    private final Majority majority;
    private final RoundBeats roundBeats;

    /** The configured timeout. The member's actual timeout is longer right after its start. */
    private final int electionTimeoutMinMs;

    /** The send time of the last request that has or will have a reply. */
    private volatile long sentNanos = Timestamp.currentTimeNanos();

    /**
     * The time of the last reply. Ratis's own timestamp also advances with each {@code Receipt}, which only shows that
     * the connection works and so cannot renew a lease.
     */
    private volatile Timestamp replied;

    private volatile boolean isHeartbeatPending;

    FollowerHeartbeats(LogAppender appender, SocketTransport transport, Majority majority, RoundBeats roundBeats) {
        this.appender = appender;
        this.follower = appender.getFollower();
        this.replied = follower.getLastRpcResponseTime();
        this.transport = transport;
        this.majority = majority;
        this.roundBeats = roundBeats;
        this.electionTimeoutMinMs = RaftServerConfigKeys.Rpc.timeoutMin(
                        appender.getServer().getRaftServer().getProperties())
                .toIntExact(TimeUnit.MILLISECONDS);
    }

    /** Milliseconds until the follower needs a heartbeat that prevents an election. */
    long keepAliveWaitMs() {
        return Math.max(
                electionTimeoutMinMs / 2 - replied.elapsedTimeMs(),
                electionTimeoutMinMs / 4 - follower.getLastHeartbeatSendTime().elapsedTimeMs());
    }

    /**
     * Milliseconds until the follower has been sent nothing for too long. A distant follower's replies say nothing
     * about that, because they answer requests of a round trip ago.
     */
    long idleWaitMs() {
        return electionTimeoutMinMs / 2 - TimeUnit.NANOSECONDS.toMillis(Timestamp.currentTimeNanos() - sentNanos);
    }

    /** Milliseconds until a read or a lease renewal needs a heartbeat. */
    long confirmationWaitMs() {
        return Math.min(roundBeats.waitMs(), majority.beatWaitMs(sentNanos));
    }

    /** Whether heartbeats with this spacing are more frequent than the usual ones. */
    boolean isSoonerThanUsual(long spacingMs) {
        return spacingMs < electionTimeoutMinMs / 2;
    }

    /** Records a request that is about to be sent. */
    Sent sending(AppendEntriesRequestProto request) {
        Sent sent = Sent.of(request);
        // A heartbeat that confirms leadership for a read may wait behind entries, so it must not postpone the next
        // heartbeat that prevents an election.
        follower.updateLastRpcSendTime(!sent.hasEntries() && keepAliveWaitMs() <= 0);
        sentNanos = sent.nanos();
        return sent;
    }

    void onReply(Sent sent, AppendEntriesReplyProto reply) {
        onReply(sent.term(), reply.getTerm(), sent.nanos());
        follower.updateLastRespondedAppendEntriesSendTime(sent.time());
    }

    /** Records the reply to any request that was first sent at this time, and in this term. */
    void onReply(long term, long replyTerm, long nanos) {
        replied = Timestamp.currentTime();
        follower.updateLastRpcResponseTime();
        roundBeats.onReply(nanos);
        if (replyTerm == term) {
            majority.onReply(appender.getServer(), follower.getId(), term, nanos);
        }
    }

    /**
     * Sends a heartbeat on a second connection, unless the previous one is still pending. Does not block. A failure
     * says nothing about the first connection, which may be saturating the link. After a reply with a higher term, the
     * first connection is replaced, so that the follower's own thread learns that term quickly.
     */
    void sendOnSecondConnection(EntryStream entries, AppendEntriesRequestProto request) {
        Sent sent = sending(request);
        if (isHeartbeatPending) {
            return;
        }
        isHeartbeatPending = true;
        SpareLinks.onNewThread(() -> {
            try {
                AppendEntriesReplyProto reply = transport.appendEntries(request);
                onReply(sent, reply);
                if (reply.getTerm() > sent.term()) {
                    transport.disconnect(follower.getId(), entries);
                }
            } catch (IOException e) {
                LOG.debug("event=heartbeat_failed peer={} reason=\"{}\"", follower.getId(), e.toString());
            } finally {
                isHeartbeatPending = false;
            }
        });
    }
}
