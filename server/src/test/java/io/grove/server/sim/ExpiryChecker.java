package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that no session expires early: when the leader proposes an expiry, it has received no heartbeat for the whole
 * timeout, and a new leader gives every session the full timeout. A session also never expires within its timeout after
 * its client sent a heartbeat that got a response (LEASE_WITHIN_SESSION). A member's clock may be 1 % fast.
 *
 * <p>Optionally checks the converse: no session outlives its client's last frame by more than the documented bound
 * (DEAD_SESSIONS_EXPIRE).
 */
final class ExpiryChecker {
    /** An expiry decision may take this long to commit. Later heartbeats cannot change the decision. */
    private static final long DECISION_MS = 500;

    /** The part of the maximum expiry delay that does not depend on the timeout, for ticks of up to 250 ms. */
    private static final long BOUND_SLACK_MS = 2_000;

    private final SimTime time;
    private final SimulatedLog log;
    /** Send time of each session's newest confirmed heartbeat. */
    private final Map<SessionId, Long> confirmedMs = new HashMap<>();
    /** For each expired session, the latest allowed send time of a confirmed heartbeat. */
    private final Map<SessionId, Long> confirmableMs = new HashMap<>();

    private final Map<SessionId, NavigableSet<Long>> activityTimesMs = new HashMap<>();
    private final Map<SessionId, Long> lastFrameMs = new HashMap<>();
    private final Set<SessionId> revoked = new HashSet<>();
    private int expiries;

    ExpiryChecker(SimTime time, SimulatedLog log) {
        this.time = time;
        this.log = log;
    }

    int expiries() {
        return expiries;
    }

    /** Records that a heartbeat reached a member, directly or in another member's report. */
    void seen(SessionId session, MemberId at) {
        if (log.leads(at) && !revoked.contains(session)) {
            note(activityTimesMs, session, time.nowMs());
        }
    }

    /** Records that a client's frame reached a member. */
    void arrived(SessionId session) {
        lastFrameMs.put(session, time.nowMs());
    }

    /**
     * Checks from now on that dead clients' sessions expire in time. The leader must stay healthy, and {@link #arrived}
     * must see all frames.
     */
    void enforceBound(Oracle oracle) {
        long healthyMs = time.nowMs();
        time.repeat(() -> oracle.state().sessions().forEach(session -> checkBound(session, healthyMs)), 100);
    }

    private void checkBound(Session session, long healthyMs) {
        long sinceMs = Math.max(Math.max(healthyMs, log.leaderReadyMs()), lastFrameMs.getOrDefault(session.id(), 0L));
        long boundMs = Math.max(session.timeoutMs() * 3 / 2, session.lingerMs()) + BOUND_SLACK_MS;
        if (!session.isInternal() && time.nowMs() - sinceMs > boundMs) {
            throw new AssertionError("DEAD_SESSIONS_EXPIRE: %s is alive %d ms after its last frame"
                    .formatted(session.id(), time.nowMs() - sinceMs));
        }
    }

    /** Records that a client got the response to a heartbeat sent at {@code sentMs}. */
    void heartbeatConfirmed(SessionId session, long sentMs) {
        confirmedMs.merge(session, sentMs, Math::max);
        checkLease(session);
    }

    private void checkLease(SessionId session) {
        assertThat(confirmedMs.getOrDefault(session, Long.MIN_VALUE))
                .as("LEASE_WITHIN_SESSION: a heartbeat of %s that was sent then was answered", session)
                .isLessThanOrEqualTo(confirmableMs.getOrDefault(session, Long.MAX_VALUE));
    }

    void committed(MachineState before, Applied applied) {
        Command command = applied.envelope().command();
        if (applied.writeZxid() != applied.next().zxid()) {
            return;
        }
        if (command instanceof Command.CloseSession close && close.reason() == Command.CloseReason.EXPIRED) {
            Session session = before.sessions().find(close.sessionId());
            if (session != null && applied.next().sessions().find(close.sessionId()) == null) {
                expired(session);
            }
        }
        if (command instanceof Command.CloseSession close
                && close.isKill()
                && applied.result() instanceof Result.Done) {
            revoked.add(close.sessionId());
        }
        if (applied.result() instanceof Result.SessionAttached attached) {
            note(activityTimesMs, attached.sessionId(), time.nowMs());
            lastFrameMs.putIfAbsent(attached.sessionId(), time.nowMs());
        } else if (command instanceof Command.Linger linger && applied.result() instanceof Result.Done) {
            note(activityTimesMs, linger.sessionId(), time.nowMs());
            arrived(linger.sessionId());
        }
    }

    void expired(Session session) {
        expiries++;
        long timeoutMs = session.expiryTimeoutMs() - session.expiryTimeoutMs() / 100;
        long since = Math.max(lastBeforeDecision(activityTimesMs, session.id()), log.leaderReadyMs());
        assertThat(time.nowMs() - since)
                .as("NO_EARLY_EXPIRY: %s after so many ms without a heartbeat", session)
                .isGreaterThanOrEqualTo(timeoutMs);
        confirmableMs.put(session.id(), time.nowMs() - timeoutMs);
        checkLease(session.id());
    }

    private static void note(Map<SessionId, NavigableSet<Long>> times, SessionId session, long ms) {
        times.computeIfAbsent(session, _ -> new TreeSet<>()).add(ms);
    }

    private long lastBeforeDecision(Map<SessionId, NavigableSet<Long>> times, SessionId session) {
        Long last = times.getOrDefault(session, new TreeSet<>()).floor(time.nowMs() - DECISION_MS);
        return last == null ? 0 : last;
    }
}
