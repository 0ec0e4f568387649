package io.grove.ratis.transport;

import io.grove.replication.TermAck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Read index rounds: the {@link Majority} confirmations for which reads wait (RB-11). The thread that begins a round
 * sends its heartbeats, and only to as many voters as it needs: those that replied most recently. {@link RoundBeats}
 * brings in the others when these are silent. A member that requests a round counts in it through its {@link TermAck},
 * so that with three voters a follower's request needs no heartbeat at all.
 *
 * <p>Thread-safe; its lock is a leaf lock.
 */
public final class Rounds {
    /**
     * The limit on pending read index rounds; further ones get no response. Each member has up to 64 in flight, and
     * repeats pending ones.
     */
    private static final int ROUNDS_MAX = 10_000;

    private final Majority majority;
    private final Map<RaftPeerId, RoundBeats> followers = new ConcurrentHashMap<>();
    private final List<Round> waiting = new ArrayList<>();
    private volatile boolean isWaiting;

    private record Round(
            long term, long begunNanos, @Nullable TermAck witness, Runnable confirmed) {}

    /** A voter, and the age of its last reply when a read index round began. */
    private record Voter(RoundBeats beats, long silentNanos) {}

    Rounds(Majority majority) {
        this.majority = majority;
    }

    /**
     * Runs a task when a majority has confirmed this member as the leader of a term, after this call or through the
     * {@code witness}; never if it has lost that leadership.
     *
     * @param confirmed must be short, and must not block
     */
    public void confirm(RaftServer.Division division, long term, @Nullable TermAck witness, Runnable confirmed) {
        if (!leads(division, term)) {
            return;
        }
        if (isConfirmed(division, new Round(term, Timestamp.currentTimeNanos(), witness, confirmed))) {
            confirmed.run();
            return;
        }
        List<RoundBeats> called;
        synchronized (this) {
            if (waiting.size() >= ROUNDS_MAX) {
                return;
            }
            // The flag is set before the round's start time is read, so that every reply to a later request finds the
            // round waiting.
            isWaiting = true;
            Round round = new Round(term, Timestamp.currentTimeNanos(), witness, confirmed);
            waiting.add(round);
            called = ask(division, round);
        }
        called.forEach(RoundBeats::call);
    }

    /**
     * Returns the followers that must get a heartbeat for this read index round, starting with those that replied most
     * recently. During a membership change, all voters get one.
     */
    private List<RoundBeats> ask(RaftServer.Division division, Round round) {
        RaftConfiguration members = division.getRaftConf();
        Collection<RaftPeer> current = members.getCurrentPeers();
        Collection<RaftPeer> previous = members.getPreviousPeers();
        int needed = previous.isEmpty() ? current.size() / 2 : Integer.MAX_VALUE;
        List<Voter> voters = new ArrayList<>();
        for (Collection<RaftPeer> half : List.of(current, previous)) {
            for (RaftPeer peer : half) {
                RoundBeats beats = followers.get(peer.getId());
                if (Majority.isWitness(peer, round.witness(), round.term())) {
                    needed--;
                } else if (beats != null) {
                    voters.add(new Voter(beats, beats.silentNanos(round.begunNanos())));
                }
            }
        }
        voters.sort(Comparator.comparingLong(Voter::silentNanos));
        List<RoundBeats> called = new ArrayList<>();
        for (int i = 0; i < voters.size(); i++) {
            RoundBeats beats = voters.get(i).beats();
            if (beats.ask(round.begunNanos(), i < needed)) {
                called.add(beats);
            }
        }
        return called;
    }

    /** Completes the read index rounds that a majority has confirmed, after a follower has replied. */
    void check(RaftServer.Division division) {
        if (!isWaiting) {
            return;
        }
        List<Runnable> confirmed = new ArrayList<>();
        synchronized (this) {
            for (Iterator<Round> rounds = waiting.iterator(); rounds.hasNext(); ) {
                Round round = rounds.next();
                if (!leads(division, round.term())) {
                    rounds.remove();
                } else if (isConfirmed(division, round)) {
                    rounds.remove();
                    confirmed.add(round.confirmed());
                }
            }
            isWaiting = !waiting.isEmpty();
        }
        confirmed.forEach(Runnable::run);
    }

    /** This member's own vote counts only if it is still in the term after the round has begun. */
    private static boolean leads(RaftServer.Division division, long term) {
        DivisionInfo info = division.getInfo();
        return info.getCurrentTerm() == term && info.isLeader();
    }

    private boolean isConfirmed(RaftServer.Division division, Round round) {
        return majority.hasReplied(division, round.term(), round.begunNanos(), round.witness());
    }

    boolean isWaiting() {
        return isWaiting;
    }

    void add(RaftPeerId follower, RoundBeats beats) {
        followers.put(follower, beats);
    }

    void remove(RaftPeerId follower, RoundBeats beats) {
        followers.remove(follower, beats);
    }
}
