package io.grove.ratis.transport;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Stops this member's vote requests when its candidacy would keep a healthy majority from making progress. Ratis then
 * makes the member a follower again. It votes as usual. Thread-safe; its lock is a leaf lock.
 *
 * <ul>
 *   <li>A leader that could not commit has the longest log, and would win the next election. For a minute, it stands
 *       only after the others have had three election timeouts to elect one of themselves. It cannot abstain entirely,
 *       because it may be the only member that can win.
 *   <li>Ratis repeats an election that a leader has requested without a pre-vote, until the voters respond (RB-22). A
 *       member that can only receive connections would raise its term forever, and so depose every new leader.
 * </ul>
 */
public final class Abstention {
    private static final long DURATION_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int ELECTION_TIMEOUTS = 3;
    private static final long NO_TERM = Long.MAX_VALUE;

    private final LongSupplier clockNanos;
    private final long delayNanos;
    private long endNanos;
    private long leaderHeardNanos;

    /** The term of this member's current election; reset by the next pre-vote or request from a leader. */
    private long electionTerm = NO_TERM;

    /** Starts in the state of a member that has not resigned. */
    public Abstention(LongSupplier clockNanos, long electionTimeoutMaxMs) {
        this.clockNanos = clockNanos;
        this.delayNanos = TimeUnit.MILLISECONDS.toNanos(ELECTION_TIMEOUTS * electionTimeoutMaxMs);
        this.endNanos = clockNanos.getAsLong();
    }

    /** Records that this member gives up leadership because it cannot commit. */
    public synchronized void resigned() {
        leaderHeard();
        endNanos = leaderHeardNanos + DURATION_NANOS;
    }

    /** Records that a request from a leader has arrived. */
    public synchronized void leaderHeard() {
        leaderHeardNanos = clockNanos.getAsLong();
        electionTerm = NO_TERM;
    }

    /** Throws an exception if this member must not ask for a pre-vote now. */
    synchronized void checkPreVote() throws IOException {
        electionTerm = NO_TERM;
        long nowNanos = clockNanos.getAsLong();
        if (nowNanos - endNanos < 0 && nowNanos - leaderHeardNanos < delayNanos) {
            throw new IOException("this member could not commit as the leader, and lets the others stand first");
        }
    }

    /** Throws an exception if this member must not ask for a vote in this term. */
    synchronized void checkVote(long term) throws IOException {
        if (term > electionTerm) {
            throw new IOException("the election in term " + electionTerm + " has failed, so a pre-vote comes first");
        }
        electionTerm = term;
    }
}
