package io.grove.client.internal.session;

import io.grove.api.v1.ZoneAdvice;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.MemberAddress;
import io.grove.client.internal.transport.AddressProblems;
import io.grove.client.internal.transport.MemberRotation;
import io.grove.client.internal.transport.Moment;
import io.grove.client.internal.transport.StreamEnd;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A session's search for a member: which address to try, for how long, and what the failed attempts prove. Used on the
 * event loop.
 *
 * <p>A learned address may lead to another ensemble, for example behind a port forward. That ensemble does not know the
 * session, and reports it as expired. The ensemble name reveals the mistake, unless both ensembles have the same name.
 * Such a response is therefore trusted only when nothing contradicts it; see {@link #isSessionGone}.
 */
final class MemberSearch {
    /**
     * Until a session is open, connection time limits are derived from at least this session timeout, since nothing can
     * expire yet.
     */
    private static final long OPENING_TIMEOUT_MIN_MS = 6_000;

    private static final long FRUITLESS_DELAY_MS = 50;

    private final MemberRotation rotation;
    private final Lease lease;
    private final boolean isLearning;

    /** The outcome for each address since a member last served the session. */
    private final AddressProblems outcomes = new AddressProblems();

    /** The addresses at which an attempt has failed since a member last served the session. */
    private final Set<MemberAddress> failed = new HashSet<>();

    private String cluster = "";
    private long retryAfterMs;
    private int incompatibleInARow;

    /**
     * Failed attempts since an address learned from the ensemble first reported the session as gone, including that
     * attempt.
     */
    private int attemptsInDoubt;

    MemberSearch(ClientConfig config, Random random, Lease lease) {
        this.rotation = new MemberRotation(config.members(), random);
        this.lease = lease;
        this.isLearning = config.learnMembers();
    }

    MemberAddress current() {
        return rotation.current();
    }

    /** The number of consecutive attempts after which every address has been tried. */
    int round() {
        return rotation.round();
    }

    /** Records the member list from the current member; an empty list is ignored. */
    void learned(List<MemberAddress> members) {
        if (isLearning && !members.isEmpty()) {
            rotation.learned(members);
        }
    }

    /** Records which members are in the client's zone; returns whether to leave the current member for one of them. */
    boolean advised(ZoneAdvice advice, Moment now) {
        return rotation.advised(advice, lease.timeoutNanos(), now.nanos());
    }

    /**
     * Starts an attempt at the current address; returns its time limits. They shrink with the remaining lease, and grow
     * only after the lease has run out: a load balancer may pick a silent member repeatedly, and several attempts have
     * to fit into the lease.
     */
    StreamAttempt.Limits begun(boolean hasSession, Moment now) {
        outcomes.begun(current());
        long timeoutMs = TimeUnit.NANOSECONDS.toMillis(lease.timeoutNanos());
        long leaseMs = TimeUnit.NANOSECONDS.toMillis(lease.remainingNanos(now));
        if (leaseMs > 0) {
            return new StreamAttempt.Limits(
                    Math.max(timeoutMs / 12, Math.min(timeoutMs / 6, leaseMs / 3)),
                    Math.max(timeoutMs / 6, Math.min(timeoutMs / 3, leaseMs / 2)));
        }
        timeoutMs = hasSession ? timeoutMs : Math.max(timeoutMs, OPENING_TIMEOUT_MIN_MS);
        long mostMs = timeoutMs / 3 * 2;
        return hasSession
                ? new StreamAttempt.Limits(
                        rotation.limitMs(timeoutMs / 6, mostMs), rotation.limitMs(timeoutMs / 3, mostMs))
                : new StreamAttempt.Limits(
                        rotation.limitMs(timeoutMs / Math.max(3, rotation.size()), timeoutMs), mostMs);
    }

    /** Whether the current address, which reports this ensemble name, leads to another ensemble. */
    boolean isForeign(String name) {
        return !rotation.isConfigured(current()) && !name.isEmpty() && !name.equals(cluster);
    }

    /** Records that the current member, which reports this ensemble name, serves the session. */
    void served(String name) {
        cluster = name;
        rotation.succeeded();
        outcomes.clear();
        failed.clear();
        incompatibleInARow = 0;
        attemptsInDoubt = 0;
    }

    /**
     * Records that the current member serves the session but has accepted no token yet. {@code why} is the cause, if
     * known.
     */
    void waitsForToken(@Nullable GroveException why) {
        outcomes.put(
                current(), "member " + current() + " needs a token" + (why == null ? "" : ": " + why.getMessage()));
    }

    /** The attempt at the current address has run out of time; {@link #failed} follows. */
    void timedOut() {
        rotation.timedOut();
    }

    /** The stream to the current address has ended; the error names the member. */
    void failed(StreamEnd end) {
        GroveException problem = end.error();
        outcomes.put(current(), String.valueOf(problem.getMessage()));
        failed.add(current());
        retryAfterMs = end.retryAfterMs();
        incompatibleInARow = end.isIncompatible() ? incompatibleInARow + 1 : 0;
        attemptsInDoubt += attemptsInDoubt > 0 || end.deniesSession() ? 1 : 0;
    }

    /** Whether every address has failed since a member last served the session. */
    boolean hasFailedEverywhere() {
        return failed.size() >= rotation.size();
    }

    /** Whether every address is {@linkplain StreamEnd#isIncompatible incompatible}, so that retrying would not help. */
    boolean isHopeless() {
        return incompatibleInARow >= round();
    }

    /**
     * Whether to trust the current address's report that the session is gone. An address that was learned rather than
     * configured may lead to another ensemble, so it is trusted only after the lease has run out and every other
     * address has been tried.
     */
    boolean isSessionGone(Moment now) {
        return rotation.isConfigured(current()) || (attemptsInDoubt > round() && lease.remainingNanos(now) <= 0);
    }

    /** Moves to the next address; returns the delay before the attempt, which is short while the lease lasts. */
    long next(Moment now, int fruitlessStreams) {
        // Each successful attach resets the address backoff, so also back off for streams that broke without a response
        // to the oldest request.
        long delayMs = Math.max(rotation.failed(), FRUITLESS_DELAY_MS * ((1L << fruitlessStreams) - 1));
        if (lease.remainingNanos(now) > 0) {
            delayMs = Math.min(delayMs, TimeUnit.NANOSECONDS.toMillis(lease.timeoutNanos()) / 24);
        }
        return Math.max(delayMs, retryAfterMs);
    }

    /** The addresses that were tried, with the outcomes. */
    @Override
    public String toString() {
        return outcomes.toString();
    }
}
