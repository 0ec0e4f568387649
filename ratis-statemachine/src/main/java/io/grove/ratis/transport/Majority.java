package io.grove.ratis.transport;

import io.grove.replication.TermAck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Confirms this member's leadership from its followers' replies. A follower that replies to a request in the leader's
 * term had not voted in a later term when the request was sent. When a majority has replied to requests that were sent
 * after some moment, no later leader was elected before that moment. The proof depends neither on another machine's
 * clock nor on the role: Ratis lets a leader keep its role without a majority while a new member catches up.
 *
 * <p>Thread-safe; its lock is a leaf lock.
 */
public final class Majority {
    /**
     * The limit on pending leadership confirmations, which members request several times a second. Further requests get
     * no response.
     */
    private static final int REQUESTS_MAX = 10_000;

    private final Map<RaftPeerId, Response> responses = new ConcurrentHashMap<>();
    private final Set<LongConsumer> appenders = ConcurrentHashMap.newKeySet();
    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private final Rounds rounds = new Rounds(this);

    /** What the pending confirmation requests need; null while there are none. */
    private volatile @Nullable Demand demand;

    /** A follower's reply to a request of this term that was sent at this time. */
    private record Response(long term, long sentNanos) {
        Response later(Response other) {
            return other.term > term || (other.term == term && other.sentNanos - sentNanos > 0) ? other : this;
        }
    }

    private record Request(
            long term, long askedNanos, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {}

    /**
     * The time of the newest pending confirmation request, and the shortest heartbeat interval that any of them asks
     * for.
     */
    private record Demand(long askedNanos, long spacingMs) {}

    /**
     * Runs a task when a majority has confirmed this member as the leader of a term, after this call or through the
     * {@code witness}; never once this member has learned that it lost that leadership.
     *
     * @param spacingMs a follower gets a heartbeat for this purpose when its last request is this old
     * @param confirmed must be short, and must not block
     */
    public void confirm(
            RaftServer.Division division, long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {
        synchronized (this) {
            if (requests.size() < REQUESTS_MAX) {
                Request request = new Request(term, Timestamp.currentTimeNanos(), witness, spacingMs, confirmed);
                requests.addLast(request);
                demand = with(demand, request);
            }
        }
        completeRequests(division);
        appenders.forEach(appender -> appender.accept(spacingMs));
    }

    /** The read index rounds: leadership confirmations for reads, which cannot wait for the next periodic heartbeat. */
    public Rounds rounds() {
        return rounds;
    }

    private static Demand with(@Nullable Demand earlier, Request request) {
        long spacingMs = earlier == null ? request.spacingMs() : Math.min(earlier.spacingMs(), request.spacingMs());
        return new Demand(request.askedNanos(), spacingMs);
    }

    /**
     * Whether a majority has replied to requests of this term that were sent after this time (RB-11).
     * @param witness one member's statement of its current term, which counts as its reply; null for none
     */
    boolean hasReplied(RaftServer.Division division, long term, long sinceNanos, @Nullable TermAck witness) {
        return Quorum.exists(division.getRaftConf(), voter -> {
            Response response = responses.get(voter.getId());
            return voter.getId().equals(division.getId())
                    || isWitness(voter, witness, term)
                    || (response != null && response.term() == term && response.sentNanos() - sinceNanos > 0);
        });
    }

    /**
     * Whether the witness is this voter's statement that it is in this term. The admission numbers must match too: a
     * replaced member may still be running, and cannot vouch for the voter that has its id now.
     */
    static boolean isWitness(RaftPeer voter, @Nullable TermAck witness, long term) {
        return witness != null
                && witness.term() == term
                && witness.member().value().equals(voter.getId().toString())
                && witness.admission() == Incarnations.of(voter);
    }

    /** Records a follower's reply, in this term, to a request of the same term. */
    void onReply(RaftServer.Division division, RaftPeerId follower, long term, long sentNanos) {
        // The reply to entries may arrive after the replies to later heartbeats.
        responses.merge(follower, new Response(term, sentNanos), Response::later);
        rounds.check(division);
        if (demand != null) {
            completeRequests(division);
        }
    }

    private void completeRequests(RaftServer.Division division) {
        List<Runnable> confirmed = new ArrayList<>();
        synchronized (this) {
            // The term is read first: this member's own vote counts only if it was still in the term after the request.
            long term = division.getInfo().getCurrentTerm();
            boolean leads = division.getInfo().isLeader();
            int waiting = requests.size();
            requests.removeIf(request -> !leads || request.term() != term);
            for (Iterator<Request> all = requests.iterator(); all.hasNext(); ) {
                Request request = all.next();
                if (hasReplied(division, term, request.askedNanos(), request.witness())) {
                    all.remove();
                    confirmed.add(request.confirmed());
                }
            }
            if (requests.size() < waiting) {
                Demand left = null;
                for (Request request : requests) {
                    left = with(left, request);
                }
                demand = left;
            }
        }
        confirmed.forEach(Runnable::run);
    }

    /**
     * Milliseconds until a waiting confirmation needs a heartbeat to a follower whose last request was sent at this
     * time.
     */
    long beatWaitMs(long sentNanos) {
        Demand now = demand;
        return now == null || sentNanos - now.askedNanos() > 0
                ? Long.MAX_VALUE
                : now.spacingMs() - TimeUnit.NANOSECONDS.toMillis(Timestamp.currentTimeNanos() - sentNanos);
    }

    /** Adds a listener that receives the heartbeat interval, in milliseconds, of each new confirmation request. */
    void add(LongConsumer appender) {
        appenders.add(appender);
    }

    void remove(LongConsumer appender) {
        appenders.remove(appender);
    }
}
