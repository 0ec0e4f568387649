package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.SpareLinks;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long this member waits for votes. A round of requests has no deadline (RB-19): it lasts as long as a
 * voter is working on its reply, so slow disks and distance only make it longer.
 *
 * <p>That wait could be endless if a voter's disk has stalled, although the other voters are a majority. So a request
 * that has failed is repeated meanwhile. And a round becomes <i>contested</i> when a voter rejects this member, because
 * only a new round can win that vote. An election is contested only once a quorum has replied: until then, a new round
 * would need the same missing voters. A contested round is abandoned after a short time, which doubles with each
 * abandoned election.
 *
 * <p>Thread-safe; its lock is a leaf lock. Ratis sends each request on a thread of its own.
 */
final class VoteRounds {
    /** A candidacy may have included a long stall, so the wait that follows from it has at most this many timeouts. */
    private static final int WAIT_TIMEOUTS_MAX = 12;

    private static final int DOUBLINGS_MAX = 8;

    private final long electionTimeoutMs;
    private @Nullable Round current;
    private int doublings;

    /** When the last pre-vote began; null once an election has followed it, or there is a leader. */
    private @Nullable Timestamp preVoteBegun;

    /** Exchanges a request and its reply. An interrupt must end the wait. */
    interface Exchange {
        /** Runs the callback as soon as there is a connection to the voter. */
        RequestVoteReplyProto run(Runnable connected) throws IOException;
    }

    /** The requests of one pre-vote or election. Guarded by the lock of the enclosing object. */
    private static final class Round {
        final RequestVoteRequestProto request;

        /** When the candidacy began. For an election, that is the start of its pre-vote, if it had one. */
        final Timestamp begun;

        /** Completes when this member's own vote is synced. */
        final CompletableFuture<?> ownVote;

        final RaftConfiguration members;

        final Set<RaftPeerId> asked = new HashSet<>();
        final Set<Thread> waiting = new HashSet<>();

        /** The voters whose request was sent on an open connection, and is unanswered. */
        final Set<RaftPeerId> inFlight = new HashSet<>();

        /** The voters that have granted or rejected the request. */
        final Set<RaftPeerId> replied = new HashSet<>();

        /** The voters that have replied, or whose request has failed at least once. */
        final Set<RaftPeerId> settled = new HashSet<>();

        boolean isRejected;
        boolean isContested;
        boolean isAbandoned;

        Round(
                RequestVoteRequestProto request,
                RaftConfiguration members,
                Timestamp begun,
                CompletableFuture<?> ownVote) {
            this.request = request;
            this.members = members;
            this.begun = begun;
            this.ownVote = ownVote;
        }

        /** Pre-votes are repeated in the same term, so only a second request to a voter shows a new round. */
        boolean includes(RequestVoteRequestProto other, RaftPeerId voter) {
            return other.getCandidateTerm() == request.getCandidateTerm()
                    && other.getPreVote() == request.getPreVote()
                    && !(request.getPreVote() && (asked.contains(voter) || isAbandoned));
        }

        /** Whether a voter has neither replied nor failed yet. */
        boolean isOpen() {
            return !isAbandoned && settled.size() < Quorum.voters(members).size() - 1;
        }

        /** Whether the candidate and the voters that have replied could elect a leader without the others. */
        boolean hasQuorumReplied() {
            RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
            return Quorum.exists(members, peer -> peer.getId().equals(candidate) || replied.contains(peer.getId()));
        }
    }

    VoteRounds(long electionTimeoutMs) {
        this.electionTimeoutMs = electionTimeoutMs;
    }

    /**
     * Sends one of this member's requests. Its own vote is synced meanwhile, and before any reply is returned, so that
     * Ratis counts only votes that are on disk (RB-08).
     */
    RequestVoteReplyProto ask(
            RaftServer.Division division, TermGuard terms, RequestVoteRequestProto request, Exchange exchange)
            throws IOException {
        RaftPeerId voter = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
        CompletableFuture<?> earlier = terms.earlierElections();
        Round round = enter(request, voter, division.getRaftConf(), () -> syncOwnVote(division, terms));
        RequestVoteReplyProto reply = null;
        try {
            if (request.getPreVote()) {
                terms.awaitOtherWriters(division, earlier);
            }
            reply = repeatUntilAnswered(division, round, voter, exchange);
        } finally {
            leave(round, voter, reply);
            if (request.getPreVote()) {
                terms.awaitOtherWriters(division, earlier);
            }
            awaitOwnVote(round);
        }
        requireNotAbandoned(round);
        return reply;
    }

    private RequestVoteReplyProto repeatUntilAnswered(
            RaftServer.Division division, Round round, RaftPeerId voter, Exchange exchange) throws IOException {
        // The role is checked after entering the round, because a candidacy that ends earlier finds none to abandon.
        while (division.getInfo().isCandidate()) {
            try {
                return exchange.run(() -> sent(round, voter));
            } catch (IOException e) {
                if (!awaitRetry(round, voter)) {
                    throw e;
                }
            }
        }
        throw new IOException("this member is no longer a candidate");
    }

    /** Records a failed request, and returns after a pause whether the round still waits for another voter. */
    private synchronized boolean awaitRetry(Round round, RaftPeerId voter) {
        settle(round, voter);
        Timestamp failed = Timestamp.currentTime();
        long pauseMs = electionTimeoutMs / 4;
        try {
            for (long leftMs = pauseMs; round.isOpen() && leftMs > 0; leftMs = pauseMs - failed.elapsedTimeMs()) {
                wait(leftMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return round.isOpen();
    }

    private synchronized void settle(Round round, RaftPeerId voter) {
        round.inFlight.remove(voter);
        round.settled.add(voter);
        notifyAll();
    }

    private synchronized Round enter(
            RequestVoteRequestProto request, RaftPeerId voter, RaftConfiguration members, Runnable syncOwnVote) {
        Round round = current;
        if (round == null || !round.includes(request, voter)) {
            Timestamp begun = request.getPreVote() || preVoteBegun == null ? Timestamp.currentTime() : preVoteBegun;
            preVoteBegun = request.getPreVote() ? begun : null;
            CompletableFuture<?> ownVote = request.getPreVote()
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.runAsync(syncOwnVote, SpareLinks::onNewThread);
            round = new Round(request, members, begun, ownVote);
            current = round;
        }
        round.asked.add(voter);
        round.waiting.add(Thread.currentThread());
        if (round.isAbandoned) {
            Thread.currentThread().interrupt();
        }
        return round;
    }

    private static void syncOwnVote(RaftServer.Division division, TermGuard terms) {
        try {
            terms.sync(division);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private static void awaitOwnVote(Round round) throws IOException {
        try {
            round.ownVote.join();
        } catch (CompletionException e) {
            throw new IOException("this member's own vote could not be synced", e.getCause());
        }
    }

    private synchronized void sent(Round round, RaftPeerId voter) {
        round.inFlight.add(voter);
    }

    private synchronized void leave(Round round, RaftPeerId voter, @Nullable RequestVoteReplyProto reply) {
        round.waiting.remove(Thread.currentThread());
        settle(round, voter);
        if (round.isAbandoned) {
            // The interrupt has done its job, and must not cut short the waits that protect the term and the vote.
            var _ = Thread.interrupted();
        } else if (reply != null) {
            round.replied.add(voter);
            round.isRejected |= !reply.getServerReply().getSuccess();
            if (round.isRejected && (round.request.getPreVote() || round.hasQuorumReplied())) {
                contest(round);
            }
        }
    }

    private synchronized void requireNotAbandoned(Round round) throws IOException {
        if (round.isAbandoned) {
            throw new IOException("this member has abandoned the election");
        }
    }

    private void contest(Round round) {
        if (round.isContested) {
            return;
        }
        round.isContested = true;
        if (round.request.getPreVote()) {
            // A voter that is not even connected is probably down. One that has the request may just be distant.
            after(electionTimeoutMs / 2, () -> giveUpUnlessInFlight(round));
            after(5 * electionTimeoutMs / 2, () -> giveUp(round));
            return;
        }
        int shift = doublings;
        // This member's candidacy is the best guess at the voters' disks and distance. It has included two syncs and a
        // round trip. A voter also syncs twice, and may have to finish a third sync first.
        CompletableFuture<Void> _ = round.ownVote.thenRun(() -> {
            long voterMs = Math.min(round.begun.elapsedTimeMs() * 3 / 2, WAIT_TIMEOUTS_MAX * electionTimeoutMs);
            after((electionTimeoutMs / 8 + voterMs) << shift, () -> giveUp(round));
        });
    }

    private static void after(long delayMs, Runnable task) {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    private synchronized void giveUpUnlessInFlight(Round round) {
        if (round.inFlight.isEmpty()) {
            giveUp(round);
        }
    }

    private synchronized void giveUp(Round round) {
        if (round.waiting.isEmpty() || round.isAbandoned) {
            return;
        }
        if (!round.request.getPreVote() && !round.inFlight.isEmpty()) {
            doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
        }
        abandon(round);
    }

    private static void abandon(Round round) {
        round.isAbandoned = true;
        round.waiting.forEach(Thread::interrupt);
    }

    /** Ends the requests that are in progress. */
    synchronized void abandon() {
        if (current != null) {
            abandon(current);
        }
    }

    /** Records that there is a leader, so that the next elections start with the shortest wait again. */
    synchronized void leaderKnown() {
        doublings = 0;
        preVoteBegun = null;
    }

    /**
     * Whether this member wins the tie with a rival whose pre-vote request has crossed its own. Between distant members
     * most requests cross. If both were granted, both members would vote for themselves, election after election.
     */
    synchronized boolean precedes(RequestVoteRequestProto rival) {
        RaftPeerId id = RaftPeerId.valueOf(rival.getServerRequest().getRequestorId());
        Round round = current;
        if (round == null || round.isAbandoned || !round.request.getPreVote() || !round.inFlight.contains(id)) {
            return false;
        }
        RequestVoteRequestProto own = round.request;
        return TermIndex.valueOf(own.getCandidateLastEntry()).equals(TermIndex.valueOf(rival.getCandidateLastEntry()))
                && own.getServerRequest().getRequestorId().toStringUtf8().compareTo(id.toString()) < 0;
    }

    /** Ends this member's own pre-vote, because it has granted a rival's. */
    synchronized void yieldToRival() {
        if (current != null && current.request.getPreVote()) {
            abandon(current);
        }
    }
}
