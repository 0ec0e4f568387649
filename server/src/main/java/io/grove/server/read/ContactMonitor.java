package io.grove.server.read;

import io.grove.replication.ReplicatedLog;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.session.ConfirmationTimes;
import io.grove.server.time.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this member keeps up with a leader that has a majority. The Raft role does not prove that: a leader
 * may be cut off, and a follower may receive from a leader that it cannot reach. So a member has contact only while the
 * leader has confirmed one of its recent activity reports, and while it applies the log in time. Otherwise it serves
 * only STALE reads, so that no client mistakes stale data for current data.
 */
public final class ContactMonitor {
    /**
     * The minimum number of activity reports per staleness limit, and per timeout of this member's internal sessions.
     */
    public static final int PROBES = 4;

    /** The retryable error from a member whose state may be too old. */
    public static final Reply.Rejection BEHIND = Reply.Rejection.of(
            RejectionReason.NO_LEADER, "this member has not caught up with the leader: try another member");

    private final Ticker ticker;
    private final long stalenessMaxMs;
    private final long unconfirmedMaxMs;
    private final long gapMaxMs;
    private volatile boolean isInContact;
    /** The latest time such that everything committed by then is applied here, as a write of this member has proved. */
    private @Nullable Long currentAtNanos;

    /** When this member made the newest activity report that a leader has confirmed. */
    private volatile @Nullable Long confirmedAtNanos;

    // When the last confirmation arrived, and the first one after a gap. Used by the thread that reports them.
    private @Nullable Long lastArrivalNanos;
    private long firstArrivalNanos;
    private volatile boolean wasLagging;
    private volatile boolean hasNewLeader;

    private volatile @Nullable LongSupplier staleMs;

    private volatile BooleanSupplier restored = () -> true;

    public ContactMonitor(Ticker ticker, long stalenessMaxMs, ConfirmationTimes times) {
        this.ticker = ticker;
        this.stalenessMaxMs = stalenessMaxMs;
        this.unconfirmedMaxMs = Math.max(stalenessMaxMs, times.overdueMs());
        this.gapMaxMs = stalenessMaxMs / PROBES + times.overdueMs();
    }

    /** Whether the member has contact with a leader, also if no check has noticed it yet. Needs no lock. */
    public boolean isInContact() {
        return isInContact || isFresh();
    }

    /**
     * For a non-retryable rejection that depends on the state: returns it if the member has contact with a leader,
     * otherwise the retryable {@link #BEHIND}. Needs no lock.
     */
    public Reply.Rejection ifCurrent(Reply.Rejection rejection) {
        return isInContact() ? rejection : BEHIND;
    }

    private boolean isFresh() {
        long logMs = logStaleMs();
        long confirmedMs = ageMs(confirmedAtNanos);
        return logMs >= 0 && logMs <= stalenessMaxMs && confirmedMs >= 0 && confirmedMs <= unconfirmedMaxMs;
    }

    /** The most that the state may be out of date, in milliseconds; -1 if unknown. Needs no lock. */
    public long staleMs() {
        long logMs = logStaleMs();
        long confirmedMs = ageMs(confirmedAtNanos);
        return logMs < 0 || confirmedMs < 0 ? -1 : Math.max(logMs, confirmedMs);
    }

    private long logStaleMs() {
        LongSupplier source = staleMs;
        return source == null ? -1 : source.getAsLong();
    }

    private long ageMs(@Nullable Long sinceNanos) {
        return sinceNanos == null ? -1 : Math.max(0, TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - sinceNanos));
    }

    /**
     * A leader has confirmed an activity report that was made at this time. One thread calls it, without the state
     * lock.
     */
    public void confirmed(long reportedNanos) {
        Long known = confirmedAtNanos;
        if (known == null || reportedNanos - known > 0) {
            confirmedAtNanos = reportedNanos;
        }
        if (hasNewLeader || lastArrivalNanos == null || ageMs(lastArrivalNanos) > gapMaxMs) {
            hasNewLeader = false;
            firstArrivalNanos = ticker.nanos();
        }
        lastArrivalNanos = ticker.nanos();
        wasLagging = !isInContact() && ageMs(firstArrivalNanos) > stalenessMaxMs;
    }

    /** Gives this member new time to catch up, because following another leader takes several syncs. Needs no lock. */
    public void leaderChanged() {
        hasNewLeader = true;
    }

    /**
     * Whether this member itself is the reason for its lack of contact, so that its clients are better off elsewhere:
     * confirmations have been arriving for the whole staleness limit, or its disk has stalled. A member that cannot
     * store a new term learns of no leader, and gets no confirmations. Needs no lock.
     */
    public boolean isLagging(long diskBlockedMs) {
        return (wasLagging || diskBlockedMs >= stalenessMaxMs / 2) && !isInContact();
    }

    /** Sets the check for whether the member can serve its state; the default is true. */
    public void restoredBy(BooleanSupplier log) {
        restored = log;
    }

    /**
     * Whether the member can serve its state, however old it is; see {@link ReplicatedLog#isRestored}. Needs no lock.
     */
    boolean isRestored() {
        return restored.getAsBoolean();
    }

    /**
     * Starts monitoring. Guarded by the state lock.
     *
     * @param logStaleMs largest possible age of the state according to the log, see {@code ReplicationStatus}
     */
    public void start(LongSupplier logStaleMs) {
        staleMs = logStaleMs;
        check();
    }

    /**
     * A write that this member requested at this time is applied here, and so is everything that was committed before.
     * The Raft log's status may show that only a little later. Guarded by the state lock.
     */
    public void applied(long askedNanos) {
        if (currentAtNanos == null || askedNanos - currentAtNanos > 0) {
            currentAtNanos = askedNanos;
        }
        check();
    }

    /** Checks again, and returns whether the member has contact. Guarded by the state lock. */
    public boolean check() {
        if (staleMs == null) {
            return false;
        }
        isInContact = isFresh() || (currentAtNanos != null && ageMs(currentAtNanos) <= stalenessMaxMs);
        return isInContact;
    }
}
