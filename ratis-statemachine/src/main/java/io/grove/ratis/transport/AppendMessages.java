package io.grove.ratis.transport;

import io.grove.ratis.transport.AppendWindow.Sent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongBinaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the append requests for one follower, and records its replies in the leader's state. Ratis's next index moves
 * only with replies, so Ratis is unaware of the pipelined requests in flight. Thread-safe.
 */
final class AppendMessages {
    /**
     * The size limit of one append request. Several fit into the in-flight limit, so the follower syncs one while the
     * next is in flight.
     */
    private static final long REQUEST_BYTES_MAX = AppendWindow.BYTES_MAX / 4;

    private static final Logger LOG = LoggerFactory.getLogger(AppendMessages.class);

    private final LogAppender appender;
    private final FollowerInfo follower;
    private final LongBinaryOperator nextAfterInconsistency;
    private final AtomicLong callId = new AtomicLong();

    /** The highest commit index that was sent on this connection, unless the follower could not apply it. */
    private final AtomicLong announcedIndex = new AtomicLong(RaftLog.INVALID_LOG_INDEX);

    /**
     * {@code nextAfterInconsistency} is Ratis's rule for the next index, given a rejected request's first index and the
     * next index in its reply.
     */
    AppendMessages(LogAppender appender, LongBinaryOperator nextAfterInconsistency) {
        this.appender = appender;
        this.follower = appender.getFollower();
        this.nextAfterInconsistency = nextAfterInconsistency;
    }

    long callId() {
        return callId.get();
    }

    long announcedIndex() {
        return announcedIndex.get();
    }

    void announced(long commitIndex) {
        announcedIndex.accumulateAndGet(commitIndex, Math::max);
    }

    /** Forgets the announced commit index, because it may not have arrived. */
    void forgetAnnounced() {
        announcedIndex.set(RaftLog.INVALID_LOG_INDEX);
    }

    /** A request with entries from this index on; null if the log no longer has them. */
    @Nullable AppendEntriesRequestProto entries(long firstIndex) throws RaftLogIOException {
        TermIndex previous = appender.getPrevious(firstIndex);
        if (previous == null
                && firstIndex > RaftLog.LEAST_VALID_LOG_INDEX
                && firstIndex != follower.getSnapshotIndex() + 1) {
            return null;
        }
        RaftLog log = appender.getRaftLog();
        List<LogEntryProto> entries = new ArrayList<>();
        long bytes = 0;
        for (long index = firstIndex, end = log.getNextIndex(); index < end; index++) {
            LogEntryProto entry = log.get(index);
            if (entry == null) {
                break;
            }
            bytes += entry.getSerializedSize() + ApplyBacklog.ENTRY_BYTES;
            if (bytes > REQUEST_BYTES_MAX && !entries.isEmpty()) {
                break;
            }
            entries.add(entry);
        }
        return entries.isEmpty() ? null : request(entries, previous);
    }

    /** A request without entries. It has a commit index only if it names the previous entry. */
    AppendEntriesRequestProto heartbeat(@Nullable TermIndex previous) {
        return request(List.of(), previous);
    }

    /** A heartbeat that stays valid for the whole term, because it says nothing about any member's log. */
    AppendEntriesRequestProto bareHeartbeat() {
        return heartbeat(null).toBuilder().clearCommitInfos().build();
    }

    /**
     * Builds Ratis's request, with one correction. If the leader knows nothing about a follower yet, Ratis reports the
     * first entry as committed without identifying it, and the follower would commit another leader's entry (RB-06).
     */
    private AppendEntriesRequestProto request(List<LogEntryProto> entries, @Nullable TermIndex previous) {
        AppendEntriesRequestProto request = appender.getLeaderState()
                .newAppendEntriesRequestProto(follower, entries, previous, callId.getAndIncrement());
        RaftRpcRequestProto head = Incarnations.addressed(appender.getServer(), request.getServerRequest());
        long commit = Math.min(request.getLeaderCommit(), proven(request));
        return head.getUnknownFields().asMap().isEmpty() && commit == request.getLeaderCommit()
                ? request
                : request.toBuilder()
                        .setServerRequest(head)
                        .setLeaderCommit(commit)
                        .build();
    }

    /**
     * The last index up to which accepting this request proves that the follower's log matches the leader's. The
     * follower applies the commit index only up to there.
     */
    private static long proven(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        if (count > 0) {
            return request.getEntries(count - 1).getIndex();
        }
        return request.hasPreviousLog() ? request.getPreviousLog().getIndex() : RaftLog.INVALID_LOG_INDEX;
    }

    void onReply(Sent sent, AppendEntriesReplyProto reply) throws IOException {
        switch (reply.getResult()) {
            case SUCCESS -> accepted(sent, reply);
            case NOT_LEADER -> throw newerTerm(reply.getTerm());
            case INCONSISTENCY -> rejected(sent, reply);
            case UNRECOGNIZED -> LOG.warn("event=unknown_answer peer={}", appender.getFollowerId());
        }
        appender.getLeaderState().onAppendEntriesReply(appender, reply);
    }

    private void accepted(Sent sent, AppendEntriesReplyProto reply) {
        // Updates the follower directly: Ratis's LeaderState would also compute majorities, for a kind of request that
        // Grove never makes.
        follower.updateCommitIndex(reply.getFollowerCommit());
        if (sent.hasEntries()) {
            // A follower ignores a commit index beyond what it has synced, so that index is resent.
            long applicable = Math.max(follower.getMatchIndex(), reply.getFollowerCommit());
            announcedIndex.accumulateAndGet(applicable, Math::min);
            follower.updateNextIndex(reply.getMatchIndex() + 1);
            matches(reply.getMatchIndex());
        }
    }

    private void rejected(Sent sent, AppendEntriesReplyProto reply) {
        long next = reply.getNextIndex();
        if (sent.hasEntries() && next > sent.firstIndex()) {
            // The follower has committed these entries, and its earlier reply was lost.
            matches(next - 1);
        } else if (next == sent.firstIndex() - 1) {
            // Steps back many entries at once: a follower that was the leader may have a whole pipeline of conflicting
            // entries, and Ratis steps back only one per round trip.
            long earliest =
                    Math.max(reply.getFollowerCommit(), appender.getRaftLog().getStartIndex()) + 1;
            next = Math.min(next, Math.max(earliest, next - AppendWindow.REQUESTS_MAX));
        }
        // A non-voter's next index is taken from its heartbeat reply, because a joining member empties its log when it
        // restarts. Ratis would notice that only at the next write (RB-38).
        boolean isIdleListener =
                !sent.hasEntries() && !Candidacy.isVoter(appender.getServer().getRaftConf(), follower.getId());
        follower.setNextIndex(isIdleListener ? next : nextAfterInconsistency.applyAsLong(sent.firstIndex(), next));
        matches(reply.getFollowerCommit());
        forgetAnnounced();
    }

    private void matches(long index) {
        if (follower.updateMatchIndex(index)) {
            appender.getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
    }

    /**
     * Reports a follower's newer term to Ratis, and returns the exception to throw. Must be called without Ratis's
     * server lock, which {@code onFollowerTerm} takes: a leader that steps down holds it and waits for the follower's
     * thread.
     */
    IOException newerTerm(long term) {
        appender.getLeaderState().onFollowerTerm(follower, term);
        return new IOException("it is in term " + term);
    }
}
