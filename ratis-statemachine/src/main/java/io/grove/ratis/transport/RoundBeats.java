package io.grove.ratis.transport;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.util.Timestamp;

/**
 * When one follower needs a heartbeat for the {@link Rounds}. A follower that a round has chosen is called at once. The
 * others are spares: a round calls them only if their last call is {@link #SPARE_MS} old. Otherwise their own thread
 * looks at that age whether the round still waits. So a round wakes no thread for a spare, and a chosen follower that
 * is dead delays it by that time at most. The times here decide only when a heartbeat is sent, never what it proves.
 *
 * <p>Thread-safe, if one thread at a time calls {@link #ask}, and one {@link #answered}.
 */
final class RoundBeats {
    static final long SPARE_MS = 5;

    private static final long SPARE_NS = TimeUnit.MILLISECONDS.toNanos(SPARE_MS);
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(1);

    /** A heartbeat beside entries delays their answer by up to a round trip, so it is worth it only for a slow disk. */
    private static final int PATIENCE_TRIPS = 4;

    private static final long PATIENCE_MIN_MS = 2;

    private final BooleanSupplier isRoundWaiting;
    private final Runnable call;

    /** The newest round in which this follower has a vote. */
    private volatile long askedNanos;

    private volatile long calledNanos;

    /** When the newest request with an answer was sent. */
    private volatile long answeredNanos;

    private volatile long tripNanos;

    /** With the step that sends a heartbeat, or wakes the follower's thread. It must not block. */
    RoundBeats(BooleanSupplier isRoundWaiting, Runnable call) {
        this.isRoundWaiting = isRoundWaiting;
        this.call = call;
        answeredNanos = Timestamp.currentTimeNanos() - RECENT_NS;
        askedNanos = answeredNanos - 1;
        calledNanos = askedNanos;
    }

    /** A round has begun at this time; returns whether it has to {@link #call} this follower. */
    boolean ask(long nanos, boolean isChosen) {
        askedNanos = nanos;
        // The clock is read afterwards, so the follower's thread has either seen the round, or is called.
        boolean isCalled = isChosen || Timestamp.currentTimeNanos() - calledNanos >= SPARE_NS;
        if (isCalled) {
            calledNanos = nanos;
        }
        return isCalled;
    }

    void call() {
        call.run();
    }

    /** The follower has answered a request that was sent at this time. */
    void answered(long sentNanos, boolean isHeartbeat) {
        if (sentNanos - answeredNanos > 0) {
            answeredNanos = sentNanos;
        }
        if (isHeartbeat) {
            tripNanos = Timestamp.currentTimeNanos() - sentNanos;
        }
    }

    /** The age of the newest request with an answer. It is large for a follower that is dead or far away. */
    long silentNanos(long nowNanos) {
        return nowNanos - answeredNanos;
    }

    /** Milliseconds until the follower's thread has to look again; 0 if a heartbeat is needed now. */
    long waitMs() {
        long nowNanos = Timestamp.currentTimeNanos();
        long called = calledNanos;
        long leftNanos = SPARE_NS - (nowNanos - called);
        boolean isOwed = isRoundWaiting.getAsBoolean() && answeredNanos - askedNanos <= 0;
        if (isOwed && (leftNanos <= 0 || answeredNanos - called <= 0)) {
            return 0;
        }
        return leftNanos > 0 ? TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1 : Long.MAX_VALUE;
    }

    /** The same while entries have waited this long for the follower's disk: their answer may serve the round, too. */
    long waitBesideMs(long waitedMs) {
        long patienceMs = Math.max(PATIENCE_MIN_MS, TimeUnit.NANOSECONDS.toMillis(PATIENCE_TRIPS * tripNanos));
        return Math.max(waitMs(), patienceMs - waitedMs);
    }

    /** Whether further rounds are likely. */
    boolean isBusy() {
        return Timestamp.currentTimeNanos() - askedNanos < RECENT_NS;
    }
}
