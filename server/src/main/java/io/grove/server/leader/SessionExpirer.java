package io.grove.server.leader;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.server.time.Repetition;
import io.grove.server.time.Ticker;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides, on the leader only, which sessions have had no heartbeat for their timeout, and proposes to close them. It
 * never closes a session itself: only the applied command does (EXPIRE_ONLY_BY_LOG), and the state machine rejects the
 * command if the session was reattached meanwhile.
 *
 * <p>The proposal is final for the session's current attach: a later heartbeat does not renew the session, because the
 * command may be applied all the same.
 *
 * <p>A lingering session (one kept for another client to attach) has the time that its client requested, instead of its
 * timeout.
 *
 * <p>A revoked session is not renewed, so it expires when the last lease that its client can have is over.
 *
 * <p>A new leader gives every session its full timeout. At most two tick intervals are counted from one tick to the
 * next: while the leader itself was paused (garbage collection, a suspended machine, a slow disk) it could not receive
 * heartbeats, so that time does not count against sessions. During a {@link ReconnectStorm} it waits a while for
 * overdue sessions.
 *
 * <p>Thread-safe; no other lock is taken under its lock.
 */
public final class SessionExpirer {
    /** A member counts as failed when it has not renewed its own sessions for this long. */
    public static final long MEMBER_SILENCE_MS = 2_500;

    private static final long NANOS_PER_MS = 1_000_000;
    private static final Logger LOG = LoggerFactory.getLogger(SessionExpirer.class);

    private final Ticker ticker;
    private final long tickMs;
    private final long stormGraceMs;
    private final EnsembleProposer proposer;

    private final Map<SessionId, Lease> leases = new LinkedHashMap<>();
    private ReconnectStorm storm;
    /** A member whose internal session has expired counts as failed until this time. */
    private long memberLostUntilMs;

    private boolean isLeading;
    private long term;
    private long lastStepNanos;
    private long countedSinceTickMs;
    /** The time since this member became leader, excluding its pauses. */
    private long countedMs;

    /**
     * The outcome of renewing the sessions that a member has reported as alive.
     *
     * @param term the term in which this member leads
     * @param rejected the sessions that were not renewed
     */
    public record Renewed(long term, Set<SessionId> rejected) {}

    /**
     * An expirer that does not lead.
     *
     * @param tickMs how often {@link #tick} is called
     * @param stormGraceMs how much longer a session may be silent during a reconnect storm
     */
    public SessionExpirer(Ticker ticker, long tickMs, long stormGraceMs, EnsembleProposer proposer) {
        this.ticker = ticker;
        this.tickMs = tickMs;
        this.stormGraceMs = stormGraceMs;
        this.proposer = proposer;
        this.storm = new ReconnectStorm(stormGraceMs);
    }

    /**
     * Called when this member leads in a term and has applied all entries of earlier terms. {@code sessions} are all
     * sessions. Until its first heartbeat, each has at least the grace period.
     */
    synchronized void promote(long newTerm, Iterable<Session> sessions, long graceMs) {
        demote();
        term = newTerm;
        isLeading = true;
        countedMs = 0;
        countedSinceTickMs = 0;
        lastStepNanos = ticker.nanos();
        for (Session session : sessions) {
            Lease lease = new Lease(session, countedMs);
            lease.deadlineMs = Math.max(lease.deadlineMs, lease.isRevoked ? 0 : graceMs);
            leases.put(session.id(), lease);
        }
    }

    /** This member does not lead any more. */
    public synchronized void demote() {
        isLeading = false;
        leases.clear();
        memberLostUntilMs = 0;
        storm = new ReconnectStorm(stormGraceMs);
    }

    /** Renews sessions for their full timeout. Returns empty if this member does not lead. */
    public synchronized Optional<Renewed> touched(Collection<SessionId> alive) {
        if (!isLeading) {
            return Optional.empty();
        }
        countTime();
        Set<SessionId> rejected = new HashSet<>();
        for (SessionId id : alive) {
            Lease lease = leases.get(id);
            if (lease == null || lease.isRevoked || lease.ticksOverdue > 0) {
                rejected.add(id);
            } else {
                lease.renewedMs = countedMs;
                lease.deadlineMs = countedMs + lease.timeoutMs;
            }
        }
        return Optional.of(new Renewed(term, rejected));
    }

    /** Tracks the sessions that an applied command opens, attaches, sets to linger, revokes or closes. */
    public synchronized void applied(Applied applied) {
        // Ignore a late duplicate of a command: it only repeats the original's result, and does not count as a
        // heartbeat.
        if (!isLeading || applied.writeZxid() != applied.next().zxid()) {
            return;
        }
        if (applied.result() instanceof Result.SessionAttached attached) {
            follow(applied.next().sessions().find(attached.sessionId()));
            if (applied.envelope().command() instanceof Command.AttachSession) {
                storm.attached(attached.sessionId(), countedMs);
            }
        } else if (applied.envelope().command() instanceof Command.Linger linger
                && applied.result() instanceof Result.Done) {
            follow(applied.next().sessions().find(linger.sessionId()));
        } else if (applied.envelope().command() instanceof Command.CloseSession close
                && applied.result() instanceof Result.Done) {
            Session revoked = applied.next().sessions().find(close.sessionId());
            if (revoked == null) {
                forget(close.sessionId());
            } else {
                stopRenewing(revoked);
            }
            storm.closed(close.sessionId());
        } else if (applied.isMove() && applied.next().move().isFinished()) {
            for (Session session : applied.next().sessions()) {
                if (!leases.containsKey(session.id())) {
                    follow(session);
                }
            }
        }
    }

    private void forget(SessionId closed) {
        Lease ended = leases.remove(closed);
        if (ended != null && ended.isOfMember) {
            memberLostUntilMs = countedMs + stormGraceMs;
        }
    }

    private void stopRenewing(Session revoked) {
        Lease lease = leases.get(revoked.id());
        if (lease != null) {
            lease.isRevoked = true;
            lease.deadlineMs = Math.min(lease.deadlineMs, lease.renewedMs + revoked.expiryTimeoutMs());
        }
    }

    private void follow(@Nullable Session session) {
        if (session != null) {
            countTime();
            leases.put(session.id(), new Lease(session, countedMs));
        }
    }

    /** Advances the time, and proposes to close the expired sessions. */
    public void tick() {
        for (Command.CloseSession close : overdue()) {
            proposer.propose(close);
        }
    }

    private void countTime() {
        long elapsedMs = (ticker.nanos() - lastStepNanos) / NANOS_PER_MS;
        lastStepNanos += elapsedMs * NANOS_PER_MS;
        long stepMs = Math.min(elapsedMs, 2 * tickMs - countedSinceTickMs);
        countedMs += stepMs;
        countedSinceTickMs += stepMs;
    }

    private synchronized List<Command.CloseSession> overdue() {
        if (!isLeading) {
            return List.of();
        }
        countTime();
        countedSinceTickMs = 0;
        long graceMs = graceMs();
        List<Command.CloseSession> overdue = new ArrayList<>();
        leases.forEach((id, lease) -> {
            // A proposal may get lost, so it is repeated until the session is gone.
            boolean isOverdue =
                    lease.ticksOverdue > 0 || countedMs > lease.deadlineMs + (lease.isRevoked ? 0 : graceMs);
            if (isOverdue && Repetition.isDue(lease.ticksOverdue++)) {
                overdue.add(new Command.CloseSession(id, Command.CloseReason.EXPIRED, lease.attachEpoch));
            }
        });
        return Collections.unmodifiableList(overdue);
    }

    private long graceMs() {
        boolean wasOn = storm.isOn();
        boolean isOn = storm.update(countedMs, leases.size(), this::isMemberSilent);
        if (isOn && !wasOn) {
            LOG.info("event=expiry_delayed grace_ms={} reason=\"many clients are reconnecting\"", stormGraceMs);
        } else if (wasOn && !isOn) {
            LOG.info("event=expiry_resumed");
        }
        return isOn ? stormGraceMs : 0;
    }

    private boolean isMemberSilent() {
        long limitMs = countedMs - Math.max(MEMBER_SILENCE_MS, 3 * tickMs);
        return countedMs < memberLostUntilMs
                || leases.values().stream().anyMatch(lease -> lease.isOfMember && lease.renewedMs < limitMs);
    }

    /** Whether this member leads and delays expiry because of a reconnect storm. */
    public synchronized boolean isDelaying() {
        return storm.isOn();
    }

    /** The number of tracked sessions; 0 when not leading. */
    public synchronized int size() {
        return leases.size();
    }

    /** A session's remaining time. */
    private static final class Lease {
        final long timeoutMs;
        final long attachEpoch;
        final boolean isOfMember;
        boolean isRevoked;
        long renewedMs;
        long deadlineMs;
        int ticksOverdue;

        Lease(Session session, long nowMs) {
            timeoutMs = session.expiryTimeoutMs();
            attachEpoch = session.attachEpoch();
            isOfMember = session.isInternal();
            isRevoked = session.isRevoked();
            renewedMs = nowMs;
            deadlineMs = nowMs + timeoutMs;
        }
    }
}
