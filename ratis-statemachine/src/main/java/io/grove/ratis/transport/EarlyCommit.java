package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a follower commit an entry as soon as it and the leader have synced it, if the two are a majority. This is the
 * leader's commit rule, evaluated at the follower; {@code docs/internals/replication.md} has the safety argument. Ratis
 * receives the result as the heartbeat that the leader would send one round trip later. Thread-safe.
 */
final class EarlyCommit implements CallServer.RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyCommit.class);

    private final CallServer.RequestHandler handler;
    private final GuardedServer server;
    private volatile TermIndex acknowledged = TermIndex.valueOf(0, 0);

    /**
     * The leader's newest notice of how far it has synced its log ({@link RaftCall#TELL_SYNCED}). If an older notice
     * replaces it, a commit is merely delayed.
     */
    private volatile @Nullable AppendEntriesRequestProto notice;

    /** Delegates other requests, and observes the replies to appends. */
    EarlyCommit(CallServer.RequestHandler handler, GuardedServer server) {
        this.handler = handler;
        this.server = server;
    }

    /** Whether these two members are a majority of a member list that is not joint. */
    static boolean isMajority(RaftConfiguration list, RaftPeerId leader, RaftPeerId follower) {
        return list.getCurrentPeers().size() <= 3
                && list.getPreviousPeers().isEmpty()
                && list.getPeer(leader, RaftPeerRole.FOLLOWER) != null
                && list.getPeer(follower, RaftPeerRole.FOLLOWER) != null;
    }

    @Override
    public CompletableFuture<? extends MessageLite> reply(Frame request) throws IOException {
        if (request.code() == RaftCall.TELL_SYNCED.code()) {
            notice = RaftCall.TELL_SYNCED.requests().parseFrom(request.body());
            commit();
        }
        if (request.code() == RaftCall.TELL_SYNCED.code() || request.code() == RaftCall.OFFER_SYNCED.code()) {
            return CompletableFuture.completedFuture(Empty.getDefaultInstance());
        }
        CompletableFuture<? extends MessageLite> response = handler.reply(request);
        CompletableFuture<Void> _ = response.thenAccept(this::onReply);
        return response;
    }

    private void onReply(MessageLite response) {
        if (response instanceof AppendEntriesReplyProto reply
                && reply.getResult() == AppendResult.SUCCESS
                && !reply.getIsHearbeat()) {
            TermIndex last = TermIndex.valueOf(reply.getTerm(), reply.getMatchIndex());
            synchronized (this) {
                acknowledged = acknowledged.compareTo(last) < 0 ? last : acknowledged;
            }
            commit();
        }
    }

    private void commit() {
        AppendEntriesRequestProto synced = notice;
        TermIndex own = acknowledged;
        if (synced == null || synced.getLeaderTerm() != own.getTerm()) {
            return;
        }
        TermIndex entry = TermIndex.valueOf(own.getTerm(), Math.min(own.getIndex(), synced.getLeaderCommit()));
        try {
            RaftServer.Division division = server.askedAsVoter(synced.getServerRequest());
            RaftPeerId leader = RaftPeerId.valueOf(synced.getServerRequest().getRequestorId());
            // The log is read before the member list, because Ratis adopts a new list before it appends that list's
            // entry.
            if (entry.getIndex() > division.getRaftLog().getLastCommittedIndex()
                    && division.getInfo().isAlive()
                    && division.getRaftLog().contains(entry)
                    && isCommittedMajority(division, leader)) {
                // Commits through a heartbeat in the leader's name. Ratis rejects it if the term has ended, in which
                // case the member list checked above may be another leader's.
                var _ = server.appendEntriesAsync(synced.toBuilder()
                        .setPreviousLog(entry.toProto())
                        .setLeaderCommit(entry.getIndex())
                        .build());
            }
        } catch (IOException | RuntimeException e) {
            // The commit is only delayed, because the leader's next heartbeat has the commit index.
            LOG.debug("event=early_commit_skipped reason=\"{}\"", e.toString());
        }
    }

    private static boolean isCommittedMajority(RaftServer.Division follower, RaftPeerId leader) {
        RaftConfiguration list = follower.getRaftConf();
        return list.getLogEntryIndex() <= follower.getRaftLog().getLastCommittedIndex()
                && isMajority(list, leader, follower.getId());
    }
}
