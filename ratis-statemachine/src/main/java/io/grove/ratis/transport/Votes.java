package io.grove.ratis.transport;

import io.grove.ratis.inside.ElectionState;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles vote requests. In Raft a member votes by terms and logs alone, because its member list may be old: the
 * candidate may have been added, or this member promoted, while it was away. Ratis votes only if both are voters of its
 * own list (RB-27). Ratis decides those requests, and this class decides the others. Thread-safe.
 */
final class Votes {
    private static final Logger LOG = LoggerFactory.getLogger(Votes.class);

    private volatile long leaderHeardNanos = Timestamp.currentTimeNanos();

    /** Records contact with the leader of the current term, or of a later one. */
    void leaderHeard() {
        leaderHeardNanos = Timestamp.currentTimeNanos();
    }

    /**
     * Whether the member can vote now. It must not while a snapshot is being loaded, because Ratis then reports the end
     * of the previous snapshot as the end of its log.
     */
    static boolean canVote(RaftServer.Division division) {
        return division.getInfo().isAlive()
                && division.getStateMachine().getLifeCycleState() == LifeCycle.State.RUNNING;
    }

    /** Decides a vote request. A granted vote is written, but its directory is not synced yet. */
    RequestVoteReplyProto respond(RaftServer.Division division, Candidacy candidacy, RequestVoteRequestProto request)
            throws IOException {
        RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        candidacy.update();
        synchronized (division) {
            if (!canVote(division)) {
                throw new IOException("member " + division.getId() + " is stopping or loading a snapshot");
            }
            RaftConfiguration list = division.getRaftConf();
            boolean areVoters = Candidacy.isVoter(list, candidate) && Candidacy.isVoter(list, division.getId());
            if (!areVoters && !division.getInfo().isLeader()) {
                RequestVoteReplyProto reply = decide(division, candidacy, candidate, request);
                candidacy.update();
                return reply;
            }
        }
        // The shutdown flag is cleared: a Ratis leader would order a candidate that is not among its voters to shut
        // down, even a listener whose promotion was lost (RB-33).
        return ((RaftServerProtocol) division)
                .requestVote(request).toBuilder().clearShouldShutdown().build();
    }

    /**
     * Decides a vote request when the candidate or this member is not a voter in the local member list. A rejected
     * candidate does not change the term, so a removed member cannot disturb the others.
     */
    private RequestVoteReplyProto decide(
            RaftServer.Division division, Candidacy candidacy, RaftPeerId candidate, RequestVoteRequestProto request)
            throws IOException {
        ElectionState state = new ElectionState(division);
        TermIndex last = Objects.requireNonNullElse(state.lastEntry(), TermIndex.INITIAL_VALUE);
        long term = division.getInfo().getCurrentTerm();
        RaftPeerId votedFor = state.votedFor();
        boolean isFree = request.getCandidateTerm() > term
                || (request.getCandidateTerm() == term && (votedFor == null || votedFor.equals(candidate)));
        int order = TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last);
        boolean isGranted = (request.getPreVote() || isFree)
                && !hasOtherLeader(division, candidate)
                && (order > 0 || (order == 0 && !candidacy.comesBefore(candidate)));
        if (isGranted && !request.getPreVote()) {
            state.vote(candidate, request.getCandidateTerm());
            // A vote restarts the election timer: it is stopped here, and the caller starts it again.
            state.stopTimer();
            LOG.info("event=vote_beyond_member_list candidate={} term={}", candidate, request.getCandidateTerm());
        }
        return reply(division, request, isGranted)
                .setTerm(division.getInfo().getCurrentTerm())
                .setLastEntry(last.toProto())
                .build();
    }

    /** A reply that still lacks its term. */
    static RequestVoteReplyProto.Builder reply(
            RaftServer.Division division, RequestVoteRequestProto request, boolean isGranted) {
        RaftRpcRequestProto head = request.getServerRequest();
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(head.getRequestorId())
                        .setReplyId(division.getId().toByteString())
                        .setRaftGroupId(head.getRaftGroupId())
                        .setCallId(head.getCallId())
                        .setSuccess(isGranted));
    }

    private boolean hasOtherLeader(RaftServer.Division division, RaftPeerId candidate) {
        RaftPeerId leader = division.getInfo().getLeaderId();
        long silentMs = TimeUnit.NANOSECONDS.toMillis(Timestamp.currentTimeNanos() - leaderHeardNanos);
        return leader != null
                && !leader.equals(candidate)
                && silentMs < division.properties().minRpcTimeoutMs();
    }
}
