package io.grove.ratis.transport;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongBinaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the requests that bring entries to one follower, and enters its answers into the leader's state. */
final class AppendMessages {
    private static final int ENTRIES_BYTES_MAX = 15 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(AppendMessages.class);

    private final LogAppender appender;
    private final LongBinaryOperator nextAfterInconsistency;
    private final AtomicLong callId = new AtomicLong();

    /** The last commit index that was sent to the follower, as far as the follower could apply it. */
    private volatile long announcedIndex = RaftLog.INVALID_LOG_INDEX;

    /** With Ratis's rule for the next index, given the first one of a refused request and the one of its answer. */
    AppendMessages(LogAppender appender, LongBinaryOperator nextAfterInconsistency) {
        this.appender = appender;
        this.nextAfterInconsistency = nextAfterInconsistency;
    }

    long callId() {
        return callId.get();
    }

    long announcedIndex() {
        return announcedIndex;
    }

    /** What was sent may not have arrived. */
    void forgetAnnounced() {
        announcedIndex = RaftLog.INVALID_LOG_INDEX;
    }

    /**
     * The request of Ratis, except for one case: to a follower of which the leader knows nothing yet, Ratis reports the
     * first entry as committed without saying which entry that is, and the follower would commit an entry of another
     * leader.
     */
    @Nullable AppendEntriesRequestProto newRequest(boolean isHeartbeat) throws RaftLogIOException {
        AppendEntriesRequestProto request = appender.newAppendEntriesRequest(callId.getAndIncrement(), isHeartbeat);
        if (request == null) {
            return null;
        }
        request = shortened(request);
        RaftRpcRequestProto head = Admissions.addressed(appender.getServer(), request.getServerRequest());
        long commit = Math.min(request.getLeaderCommit(), proven(request));
        return head.getUnknownFields().asMap().isEmpty() && commit == request.getLeaderCommit()
                ? request
                : request.toBuilder()
                        .setServerRequest(head)
                        .setLeaderCommit(commit)
                        .build();
    }

    /** Leaves the entries to the next request that a member with default settings could not receive together. */
    static AppendEntriesRequestProto shortened(AppendEntriesRequestProto request) {
        long bytes = 0;
        for (int i = 0; i < request.getEntriesCount(); i++) {
            bytes += request.getEntries(i).getSerializedSize();
            if (bytes > ENTRIES_BYTES_MAX && i > 0) {
                return request.toBuilder()
                        .clearEntries()
                        .addAllEntries(request.getEntriesList().subList(0, i))
                        .build();
            }
        }
        return request;
    }

    /** A follower applies the commit index only up to the last entry that the request proves it has. */
    private static long proven(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        if (count > 0) {
            return request.getEntries(count - 1).getIndex();
        }
        return request.hasPreviousLog() ? request.getPreviousLog().getIndex() : RaftLog.INVALID_LOG_INDEX;
    }

    void announced(AppendEntriesRequestProto request) {
        announcedIndex = Math.max(announcedIndex, request.getLeaderCommit());
    }

    void answered(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) throws IOException {
        FollowerInfo follower = appender.getFollower();
        int count = request.getEntriesCount();
        switch (reply.getResult()) {
            case SUCCESS -> {
                announced(request);
                // Not through the leader's state, which would compute majorities for requests that Grove never makes.
                follower.updateCommitIndex(reply.getFollowerCommit());
                if (count > 0) {
                    follower.updateNextIndex(reply.getMatchIndex() + 1);
                    matches(reply.getMatchIndex());
                }
            }
            case NOT_LEADER -> throw newerTerm(reply.getTerm());
            case INCONSISTENCY -> {
                long first = count > 0 ? request.getEntries(0).getIndex() : RaftLog.INVALID_LOG_INDEX;
                // A joining member empties its log when it restarts. Ratis would notice that only at the next write.
                boolean isIdleListener =
                        count == 0 && !Candidacy.isVoter(appender.getServer().getRaftConf(), appender.getFollowerId());
                long next = reply.getNextIndex();
                follower.setNextIndex(isIdleListener ? next : nextAfterInconsistency.applyAsLong(first, next));
                // The answer to entries that the follower has committed since may have been lost.
                matches(reply.getFollowerCommit());
            }
            case UNRECOGNIZED -> LOG.warn("event=unknown_answer peer={}", appender.getFollowerId());
        }
        appender.getLeaderState().onAppendEntriesReply(appender, reply);
    }

    private void matches(long index) {
        if (appender.getFollower().updateMatchIndex(index)) {
            appender.getLeaderState().onFollowerSuccessAppendEntries(appender.getFollower());
        }
    }

    /**
     * Must be called without Ratis's server lock, which {@code onFollowerTerm} takes: a leader that steps down holds
     * it and waits for the follower's thread.
     */
    IOException newerTerm(long term) {
        appender.getLeaderState().onFollowerTerm(appender.getFollower(), term);
        return new IOException("it is in term " + term);
    }
}
