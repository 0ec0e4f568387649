package io.grove.session;

import io.grove.command.Command;
import io.grove.tree.SessionId;
import java.util.Arrays;

/**
 * The replicated state of one session. It does not record whether the client is alive: the leader tracks the
 * heartbeats, and closes the session through the log (EXPIRE_ONLY_BY_LOG). Immutable.
 *
 * @param id its id
 * @param terms the command that opened it, with its current secret
 * @param attachEpoch how often it was opened, attached, or kept for a client that announced its absence (linger);
 *     writes under an older epoch are rejected
 * @param lingerMs how long its client announced it would be away, in milliseconds; 0 if it did not, or has returned
 * @param window its numbered writes
 * @param tenant the name of the tenant that it belongs to, empty if there is none
 * @param isRevoked whether an administrator has killed it. It can no longer be used or renewed, and only keeps its
 *     ephemerals while its client may still have a lease
 * @param contenders when its contenders for locks have changed
 */
public record Session(
        SessionId id,
        Command.OpenSession terms,
        long attachEpoch,
        long lingerMs,
        WriteWindow window,
        String tenant,
        boolean isRevoked,
        ContenderChanges contenders) {
    /** Rejects a negative {@code lingerMs} with {@link IllegalArgumentException}. */
    public Session {
        if (lingerMs < 0) {
            throw new IllegalArgumentException("session " + id + " lingers " + lingerMs + " ms");
        }
    }

    /** A session that has no tenant, and is not revoked. */
    public Session(SessionId id, Command.OpenSession terms, long attachEpoch, long lingerMs, WriteWindow window) {
        this(id, terms, attachEpoch, lingerMs, window, "", false, ContenderChanges.NONE);
    }

    /** A new session. */
    public static Session opened(SessionId id, Command.OpenSession terms) {
        return new Session(id, terms, 1, 0, WriteWindow.EMPTY);
    }

    /** Its timeout, in milliseconds. */
    public long timeoutMs() {
        return terms.timeoutMs();
    }

    /** The leader closes the session after this time without a heartbeat, in milliseconds. */
    public long expiryTimeoutMs() {
        if (lingerMs == 0) {
            return timeoutMs();
        }
        // No lease is longer than the timeout, and a revoked session waits for nothing else.
        return isRevoked ? Math.min(timeoutMs(), lingerMs) : lingerMs;
    }

    /** How many ephemerals it may own, 0 for any number. */
    public long ephemeralsMax() {
        return terms.ephemeralsMax();
    }

    /** SHA-256 of its secret. Callers must not change the array. */
    public byte[] secretHash() {
        return terms.secretHash();
    }

    /** A human-readable name. */
    public String clientName() {
        return terms.clientName();
    }

    /** Whether it is a member's own session, which carries the writes of clients that have no session. */
    public boolean isInternal() {
        return terms.internal();
    }

    /** Number of its last applied write, 0 before the first. */
    public long lastWriteNumber() {
        return window.lastNumber();
    }

    /** Whether this is the hash of the session's secret. */
    public boolean hasSecretHash(byte[] shown) {
        return Arrays.equals(secretHash(), shown);
    }

    /**
     * This session after a client has attached to it. Its epoch is incremented, so writes from earlier connections are
     * rejected.
     */
    public Session attached() {
        return new Session(id, terms, attachEpoch + 1, 0, window, tenant, isRevoked, contenders);
    }

    /** This session with another secret. */
    public Session withSecretHash(byte[] hash) {
        Command.OpenSession changed =
                new Command.OpenSession(timeoutMs(), hash, clientName(), terms.labels(), ephemeralsMax(), isInternal());
        return new Session(id, changed, attachEpoch, lingerMs, window, tenant, isRevoked, contenders);
    }

    /** This session with a new record of its applied writes. */
    public Session withWindow(WriteWindow windowAfter) {
        return new Session(id, terms, attachEpoch, lingerMs, windowAfter, tenant, isRevoked, contenders);
    }

    /**
     * This session while its client is away. It has the next epoch, so that the client's late writes are rejected, as
     * is an expiry that was proposed earlier.
     */
    public Session lingering(long lingerMsAfter) {
        return new Session(id, terms, attachEpoch + 1, lingerMsAfter, window, tenant, isRevoked, contenders);
    }

    /** This session with another tenant, or without one if the name is empty. */
    public Session withTenant(String name) {
        return new Session(id, terms, attachEpoch, lingerMs, window, name, isRevoked, contenders);
    }

    /** This session after an administrator has revoked it. */
    public Session revoked() {
        return new Session(id, terms, attachEpoch, lingerMs, window, tenant, true, contenders);
    }

    /** This session after its contenders have changed. */
    public Session withContenders(ContenderChanges changes) {
        return new Session(id, terms, attachEpoch, lingerMs, window, tenant, isRevoked, changes);
    }
}
