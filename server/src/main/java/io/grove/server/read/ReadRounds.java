package io.grove.server.read;

import io.grove.replication.TermAck;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.time.Bugs;
import io.grove.server.time.FollowUp;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.write.BarrierGate;
import io.grove.server.write.Forwarder;
import io.grove.server.write.PipelineDepth;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import io.grove.server.write.WritePath;
import io.grove.tree.SessionId;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes reads linearizable without a write. In a read index round this member asks the leader ({@link ReadPoints}) for
 * a zxid that includes all committed writes, and the leader responds when a majority has confirmed it. A round serves
 * the reads that arrived before it began. Rounds overlap up to their {@link PipelineDepth}; later reads are batched for
 * the next round.
 *
 * <p>A round ends only with a response. Its request is resent after a loss, to a new leader, and at each tick while it
 * is overdue. If the leader declines, the round waits for a barrier (a no-op write) instead. A request renews the
 * sessions that it names, so it omits the sessions of silent clients.
 *
 * <p>Guarded by the state lock, except {@link #responseReceived}. Requests are sent without that lock.
 */
public final class ReadRounds {
    /**
     * The thread that delivers the leader's response also carries heartbeats, so it serves at most this many reads
     * inline.
     */
    private static final int INLINE_READS_MAX = 256;

    private final LocalState state;
    private final Forwarder forwarder;
    private final BarrierGate barriers;
    private final ReadPoints points;
    private final Scheduler scheduler;
    private final Ticker ticker;
    private final PipelineDepth depth = new PipelineDepth();

    private Set<Waiter> gathering = new LinkedHashSet<>();
    private long lastNumber;
    private boolean isBeginDue;
    private final Map<Long, Round> underWay = new ConcurrentHashMap<>();

    /** A waiting read. */
    static final class Waiter {
        private final @Nullable SessionConnection reader;
        private final LongConsumer then;
        private final Set<Waiter> home;

        private Waiter(@Nullable SessionConnection reader, LongConsumer then, Set<Waiter> home) {
            this.reader = reader;
            this.then = then;
            this.home = home;
        }
    }

    /** The reads that share a read index request. */
    private static final class Round {
        final long number;
        final long startNanos;
        final boolean isAlone;
        final Set<Waiter> waiters;
        final List<Waiter> reads;
        boolean isOverdue;
        boolean hasBarrier;
        volatile boolean isBeingAsked;

        Round(long number, long startNanos, boolean isAlone, Set<Waiter> waiters) {
            this.number = number;
            this.startNanos = startNanos;
            this.isAlone = isAlone;
            this.waiters = waiters;
            this.reads = List.copyOf(waiters);
        }

        ReadIndexRequest request(@Nullable TermAck termAck) {
            Set<SessionId> alive = new HashSet<>();
            for (Waiter read : reads) {
                if (read.reader != null && !read.reader.isSilent()) {
                    alive.add(read.reader.sessionId());
                }
            }
            return new ReadIndexRequest(number, alive, termAck);
        }
    }

    public ReadRounds(LocalState state, WritePath writes, ReadPoints points, Scheduler scheduler, Ticker ticker) {
        this.state = state;
        this.forwarder = writes.forwarder();
        this.barriers = writes.barriers();
        this.points = points;
        this.scheduler = scheduler;
        this.ticker = ticker;
        writes.lanes().onLoss(() -> underWay.values().forEach(this::askLater));
    }

    public ReadPoints points() {
        return points;
    }

    /**
     * Continues, never within this call, with a zxid that includes everything that is committed now.
     *
     * @param reader the client of the read; null if it has no session stream
     */
    Waiter await(@Nullable SessionConnection reader, LongConsumer then) {
        Waiter waiter = new Waiter(reader, then, gathering);
        gathering.add(waiter);
        // Begin the read index round only after this thread has submitted all reads of the current message, so that
        // they share it.
        if (canBeginRound() && !isBeginDue) {
            isBeginDue = true;
            if (!FollowUp.offer(this::begin)) {
                scheduler.schedule(this::begin, 0);
            }
        }
        return waiter;
    }

    /** Removes a read that no longer waits. Harmless when its wait is over. */
    void giveUp(Waiter waiter) {
        waiter.home.remove(waiter);
    }

    private void begin() {
        Round round = state.computeLocked(this::takeGathered);
        if (round != null) {
            ask(round);
        }
    }

    private boolean canBeginRound() {
        return underWay.size() < Math.max(1, depth.get());
    }

    private @Nullable Round takeGathered() {
        isBeginDue = false;
        if (!canBeginRound() || gathering.isEmpty()) {
            return null;
        }
        Round round = new Round(++lastNumber, ticker.nanos(), underWay.isEmpty(), gathering);
        gathering = new LinkedHashSet<>();
        underWay.put(round.number, round);
        return round;
    }

    private void ask(Round round) {
        round.isBeingAsked = true;
        if (forwarder.leadership().isReadyHere()) {
            points.received(round.request(null), this::responseReceived);
        } else {
            forwarder.sendReadIndexRequest(round.request(points.termAck()));
        }
        round.isBeingAsked = false;
    }

    /**
     * Sends a no-op write as the fallback for a read index round. Writes are resent until they are applied, so a round
     * needs only one.
     */
    private void sendBarrier(Round round) {
        scheduler.schedule(
                () -> state.locked(() -> {
                    if (underWay.containsKey(round.number) && !round.hasBarrier) {
                        round.hasBarrier = true;
                        barriers.await(root -> askLater(end(round, root.zxid())));
                    }
                }),
                0);
    }

    /** Handles the response to a read index request. Thread-safe; never waits for the state lock. */
    public void responseReceived(ReadIndexResponse response) {
        Round round = underWay.get(response.round());
        if (round == null) {
            return;
        }
        if (response.zxid().isEmpty()) {
            sendBarrier(round);
            return;
        }
        long zxid = response.zxid().getAsLong();
        if (round.reads.size() > INLINE_READS_MAX || !hasEndedInline(round, zxid)) {
            scheduler.schedule(() -> askNext(round, state.computeLocked(() -> end(round, zxid))), 0);
        }
    }

    private boolean hasEndedInline(Round round, long zxid) {
        @Nullable Round[] next = new Round[1];
        try {
            if (!state.tryLocked(() -> next[0] = end(round, zxid))) {
                return false;
            }
            askNext(round, next[0]);
        } catch (RuntimeException | Error bug) {
            // Report the bug explicitly: this thread belongs to the log or to a connection, which would otherwise
            // continue and leave these reads waiting.
            Bugs.report(bug);
        }
        return true;
    }

    /**
     * Lets the reads of a read index round continue, unless it has ended before; returns the next round, if one begins.
     */
    private @Nullable Round end(Round round, long zxid) {
        if (!underWay.containsKey(round.number)) {
            return null;
        }
        List<Waiter> waiters = List.copyOf(round.waiters);
        round.waiters.clear();
        waiters.forEach(waiter -> waiter.then.accept(zxid));
        underWay.remove(round.number);
        depth.record(round.startNanos, ticker.nanos(), round.isAlone);
        return takeGathered();
    }

    /**
     * Sends the next read index round's request. If the last response came synchronously, as in a single-member
     * ensemble, that is scheduled instead, to free the requesting thread.
     */
    private void askNext(Round ended, @Nullable Round next) {
        if (ended.isBeingAsked) {
            askLater(next);
        } else if (next != null) {
            ask(next);
        }
    }

    private void askLater(@Nullable Round round) {
        if (round != null) {
            scheduler.schedule(() -> ask(round), 0);
        }
    }

    /** Resends requests that have waited for a whole tick: the last resort, if no loss was reported. */
    public void tick() {
        for (Round round : underWay.values()) {
            if (round.isOverdue) {
                askLater(round);
            }
            round.isOverdue = true;
        }
    }
}
