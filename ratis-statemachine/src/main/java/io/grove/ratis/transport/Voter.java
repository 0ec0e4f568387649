package io.grove.ratis.transport;

import io.grove.ratis.inside.ElectionState;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * This member's part in elections, as a voter and as a candidate. {@link Votes} decides a vote, the {@link TermGuard}
 * stores it, and {@link VoteRounds} waits for the votes of others.
 *
 * <p>On slow disks, an election takes longer than the voters' election timeouts. So that it can finish, a member
 * neither requests nor grants pre-votes while it stores a vote, or for one timeout after it has voted for another
 * member. Thread-safe.
 */
final class Voter {
    private final long electionTimeoutMs;
    private final Votes votes = new Votes();
    private final VoteRounds rounds;
    private final TermGuard terms;
    private final AtomicInteger votesInProgress = new AtomicInteger();

    /** This member's last vote for another member; null once there is a leader. */
    private volatile @Nullable Granted granted;

    private record Granted(RaftPeerId candidate, Timestamp at) {}

    Voter(long electionTimeoutMs) {
        this.electionTimeoutMs = electionTimeoutMs;
        this.rounds = new VoteRounds(electionTimeoutMs);
        this.terms = new TermGuard(rounds::abandon);
    }

    TermGuard terms() {
        return terms;
    }

    /** Must be called for each request from a leader. */
    void leaderHeard(RaftServer.Division division, long term) {
        if (term >= division.getInfo().getCurrentTerm()) {
            votes.leaderHeard();
            leaderKnown();
        }
    }

    /** Records that the last election has had a winner. */
    void leaderKnown() {
        granted = null;
        rounds.leaderKnown();
    }

    /** Sends this member's own request. */
    RequestVoteReplyProto ask(
            RaftServer.Division division, RequestVoteRequestProto request, VoteRounds.Exchange exchange)
            throws IOException {
        return rounds.ask(division, terms, request, connected -> {
            if (request.getPreVote() && awaitsOtherThan(division.getId())) {
                throw new IOException("this member has just voted for another candidate");
            }
            return exchange.run(connected);
        });
    }

    /** Responds to another member's request. The term and the vote in the reply are on disk. */
    RequestVoteReplyProto respond(RaftServer.Division division, Candidacy candidacy, RequestVoteRequestProto request)
            throws IOException {
        RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        return request.getPreVote()
                ? preVote(division, candidacy, candidate, request)
                : vote(division, candidacy, candidate, request);
    }

    private RequestVoteReplyProto preVote(
            RaftServer.Division division, Candidacy candidacy, RaftPeerId candidate, RequestVoteRequestProto request)
            throws IOException {
        if (votesInProgress.get() > 0
                || terms.isStoring(division)
                || awaitsOtherThan(candidate)
                || rounds.precedes(request)) {
            // The reply repeats the candidate's term, because this member's own term may not be on disk yet.
            return Votes.reply(division, request, false)
                    .setTerm(request.getCandidateTerm())
                    .build();
        }
        RequestVoteReplyProto reply = votes.respond(division, candidacy, request);
        if (reply.getServerReply().getSuccess()) {
            rounds.yieldToRival();
        }
        terms.syncTerm(division);
        return reply;
    }

    private RequestVoteReplyProto vote(
            RaftServer.Division division, Candidacy candidacy, RaftPeerId candidate, RequestVoteRequestProto request)
            throws IOException {
        BooleanSupplier isOutdated = () -> isBoundToFail(division, request);
        if (isOutdated.getAsBoolean()) {
            return synced(division, votes.respond(division, candidacy, request));
        }
        votesInProgress.incrementAndGet();
        try {
            return terms.change(division, isOutdated, () -> {
                RequestVoteReplyProto reply = synced(division, votes.respond(division, candidacy, request));
                if (reply.getServerReply().getSuccess()) {
                    granted = new Granted(candidate, Timestamp.currentTime());
                }
                return reply;
            });
        } finally {
            votesInProgress.decrementAndGet();
        }
    }

    private RequestVoteReplyProto synced(RaftServer.Division division, RequestVoteReplyProto reply) throws IOException {
        terms.sync(division);
        return reply;
    }

    /** Whether the request can change neither the term nor the vote, and so is no reason to end a candidacy. */
    private static boolean isBoundToFail(RaftServer.Division division, RequestVoteRequestProto request) {
        long term = division.getInfo().getCurrentTerm();
        return request.getCandidateTerm() < term
                || (request.getCandidateTerm() == term
                        && division.getId().equals(new ElectionState(division).votedFor()));
    }

    /** Whether this member has just voted for a different candidate, which may be about to win. */
    private boolean awaitsOtherThan(RaftPeerId candidate) {
        Granted last = granted;
        return last != null && !last.candidate().equals(candidate) && last.at().elapsedTimeMs() < electionTimeoutMs;
    }

    /** Ends this member's own requests. */
    void close() {
        rounds.abandon();
    }
}
