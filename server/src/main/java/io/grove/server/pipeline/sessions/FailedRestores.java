package io.grove.server.pipeline.sessions;

import io.grove.machine.MachineState;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.time.Ticker;
import io.grove.tree.SessionId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops renewing sessions whose watches this member cannot restore. The client of such a session reconnects forever,
 * and each attach renews the session, so the client would keep its locks without being served.
 *
 * <p>The member only rejects further attaches; it never closes the session. So another member with capacity can still
 * serve the client, and otherwise the session expires in the usual way, after any lease that its client has received.
 * Thread-safe.
 */
public final class FailedRestores {
    private static final Logger LOG = LoggerFactory.getLogger(FailedRestores.class);

    /**
     * A session may retry for its timeout divided by this number before it is blocked, because the failure may be
     * brief.
     */
    private static final int ATTEMPTS_PART = 3;
    /** A session may try to restore its watches at least this often before it is blocked. */
    private static final int ATTEMPTS_MIN = 3;
    /**
     * A session stays blocked here for this time plus two session timeouts, so that its client can fail at all other
     * members, too.
     */
    private static final long OTHER_MEMBERS_MS = 60_000;

    private static final Reply.Rejection BLOCKED = Reply.Rejection.overloaded(
            Overload.WATCHES_BYTES, "this member has repeatedly failed to restore the session's watches", 1_000);

    private final Ticker ticker;
    /** The most recent failure is last. */
    private final Map<SessionId, Failures> bySession = new LinkedHashMap<>();

    /** One session's consecutive failures to restore its watches; {@code epoch} numbers the attach of the latest. */
    private record Failures(long firstMs, long lastMs, long epoch, int count, long timeoutMs) {
        boolean blocks() {
            return count >= ATTEMPTS_MIN && lastMs - firstMs >= timeoutMs / ATTEMPTS_PART;
        }

        long forgetAtMs() {
            return lastMs + 2 * timeoutMs + OTHER_MEMBERS_MS;
        }

        /**
         * Whether a new failure continues this series. It does not if the client has attached less than once per
         * session timeout since, because it was then served in between.
         */
        boolean isContinuedBy(long laterEpoch, long nowMs) {
            return nowMs - lastMs <= (laterEpoch - epoch) * timeoutMs;
        }
    }

    FailedRestores(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Records that the watches of a connection could not be restored. */
    public synchronized void failed(SessionId session, long epoch, long timeoutMs) {
        long now = nowMs();
        forgetOld(now);
        Failures earlier = bySession.get(session);
        if (earlier != null && earlier.epoch() >= epoch) {
            return;
        }
        Failures failures = earlier != null && earlier.isContinuedBy(epoch, now)
                ? new Failures(earlier.firstMs(), now, epoch, earlier.count() + 1, timeoutMs)
                : new Failures(now, now, epoch, 1, timeoutMs);
        bySession.remove(session);
        bySession.put(session, failures);
        if (failures.blocks()) {
            LOG.warn("event=session_not_restored session={} attempts={}", session, failures.count());
        }
    }

    private void forgetOld(long now) {
        Iterator<Failures> oldestFirst = bySession.values().iterator();
        while (oldestFirst.hasNext() && oldestFirst.next().forgetAtMs() <= now) {
            oldestFirst.remove();
        }
    }

    /**
     * Why a session may not attach to this member; null if it may. An expired session is not blocked, so that its
     * client learns of the expiry.
     */
    public synchronized Reply.@Nullable Rejection rejectionOfAttach(SessionId session, MachineState current) {
        Failures failures = bySession.get(session);
        boolean isBlocked = failures != null && failures.blocks() && nowMs() < failures.forgetAtMs();
        return isBlocked && current.sessions().find(session) != null ? BLOCKED : null;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
    }
}
