package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.SpareLinks;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long this member waits for votes. A round of requests has no deadline: it lasts as long as a voter is
 * working on its reply, so slow disks and distance only make it longer.
 *
 * <p>That wait could be endless if a voter's disk has stalled, while a new round would succeed with the other voters.
 * So a round becomes <i>contested</i> when a voter rejects this member, or when a voter whose request failed turns out
 * to be running. A contested round is abandoned after a short time, which doubles with each abandoned election.
 *
 * <p>Thread-safe; its lock is a leaf lock. Ratis sends each request on a thread of its own.
 */
final class VoteRounds {
    /** A voter syncs twice, and may have to finish another sync first. */
    private static final int VOTER_SYNCS = 3;

    private static final int DOUBLINGS_MAX = 8;

    private final long electionTimeoutMs;
    private @Nullable Round current;
    private int doublings;

    /** Exchanges a request and its reply. An interrupt must end the wait. */
    interface Exchange {
        /** Runs the callback as soon as there is a connection to the voter. */
        RequestVoteReplyProto run(Runnable connected) throws IOException;
    }

    /** The requests of one pre-vote or election. Guarded by the lock of the enclosing object. */
    private static final class Round {
        final RequestVoteRequestProto request;

        /** Completes with the milliseconds that it took to sync this member's own vote. */
        final CompletableFuture<Long> ownVote = new CompletableFuture<>();

        final Set<Thread> waiting = new HashSet<>();
        final Set<RaftPeerId> inFlight = new HashSet<>();
        final Set<RaftPeerId> failed = new HashSet<>();
        boolean isContested;
        boolean isAbandoned;

        Round(RequestVoteRequestProto request) {
            this.request = request;
        }

        /** Pre-votes are repeated in the same term, so a pre-vote round is over when no request is left. */
        boolean includes(RequestVoteRequestProto other) {
            return other.getCandidateTerm() == request.getCandidateTerm()
                    && other.getPreVote() == request.getPreVote()
                    && !(request.getPreVote() && (waiting.isEmpty() || isAbandoned));
        }
    }

    VoteRounds(long electionTimeoutMs) {
        this.electionTimeoutMs = electionTimeoutMs;
    }

    /**
     * Sends one of this member's requests. Its own vote is synced meanwhile, and before any reply is returned, so that
     * Ratis counts only votes that are on disk.
     */
    RequestVoteReplyProto ask(
            RaftServer.Division division, TermGuard terms, RequestVoteRequestProto request, Exchange exchange)
            throws IOException {
        RaftPeerId voter = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
        Round round = enter(request, () -> syncOwnVote(division, terms));
        RequestVoteReplyProto reply = null;
        try {
            // The role is checked after entering, because a candidacy that ends earlier finds no round to abandon.
            if (!division.getInfo().isCandidate()) {
                throw new IOException("this member is no longer a candidate");
            }
            reply = exchange.run(() -> sent(round, voter));
        } finally {
            leave(round, voter, reply);
            if (request.getPreVote()) {
                terms.awaitChanges(division);
            }
            awaitOwnVote(round);
        }
        requireNotAbandoned(round);
        return reply;
    }

    private synchronized Round enter(RequestVoteRequestProto request, Supplier<Long> syncOwnVote) {
        Round round = current;
        if (round == null || !round.includes(request)) {
            round = new Round(request);
            if (request.getPreVote()) {
                round.ownVote.complete(0L);
            } else {
                round.ownVote.completeAsync(syncOwnVote, SpareLinks::onNewThread);
            }
            current = round;
        }
        round.waiting.add(Thread.currentThread());
        if (round.isAbandoned) {
            Thread.currentThread().interrupt();
        }
        return round;
    }

    private static long syncOwnVote(RaftServer.Division division, TermGuard terms) {
        Timestamp begun = Timestamp.currentTime();
        try {
            terms.sync(division);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
        return begun.elapsedTimeMs();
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
        round.inFlight.remove(voter);
        if (round.isAbandoned) {
            // The interrupt has done its job, and must not cut short the waits that protect the term and the vote.
            boolean unused = Thread.interrupted();
        } else if (reply == null) {
            round.failed.add(voter);
        } else if (!reply.getServerReply().getSuccess()) {
            contest(round);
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
        int shift = doublings;
        CompletableFuture<Void> unused = round.ownVote.thenAccept(syncMs -> {
            // A pre-vote needs no disk. In an election, this member's own disk is the best guess at the voters' disks.
            long waitMs = round.request.getPreVote()
                    ? electionTimeoutMs / 2
                    : (electionTimeoutMs / 8 + VOTER_SYNCS * syncMs) << shift;
            CompletableFuture.delayedExecutor(waitMs, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> giveUp(round));
        });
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
    }

    /** Records that another member asks for a vote or a pre-vote. */
    synchronized void rivalHeard(RaftPeerId rival) {
        if (current != null && current.failed.contains(rival)) {
            contest(current);
        }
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
