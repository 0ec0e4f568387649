package io.grove.server.pipeline.sessions;

import io.grove.command.Command;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.shares.Owner;
import io.grove.server.shares.Usage;
import io.grove.server.state.AppliedObserver;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the sessions of the ensemble, and keeps the last slots for clients with few sessions. A member knows the
 * owners of the sessions that were opened or attached through it since its start. Thread-safe; under its lock it only
 * schedules tasks.
 */
public final class SessionSlots implements AppliedObserver {
    private static final long RETRY_AFTER_MS = 1_000;

    private final int sessionsMax;
    private final SessionEviction eviction;

    // Guarded by this object.
    private final Usage usage = new Usage();
    private final Map<SessionId, Owner> owners = new HashMap<>();
    private final Map<Object, Owner> openings = new HashMap<>();

    SessionSlots(int sessionsMax, SessionEviction eviction) {
        this.sessionsMax = sessionsMax;
        this.eviction = eviction;
    }

    public SessionEviction eviction() {
        return eviction;
    }

    /**
     * Reserves a slot until {@link #release}; returns null, or the rejection.
     *
     * @param opening identifies the request
     */
    synchronized Reply.@Nullable Rejection reserve(Object opening, Owner owner, Caller caller, MachineState state) {
        release(opening);
        eviction.check();
        int count = state.sessions().clientCount() + openings.size();
        if (!usage.allowsNearlyAll(owner, 1, (long) sessionsMax - count)
                && (count >= sessionsMax + SessionEviction.ADMINISTRATOR_SLOTS
                        || !state.accessOf(caller).isAdministrator(state.tree()))) {
            String rest = count < sessionsMax ? ", and the rest are reserved for clients with fewer sessions" : "";
            return Reply.Rejection.overloaded(
                    Overload.SESSIONS,
                    "the ensemble has " + count + " of " + sessionsMax + " sessions (sessions.max)" + rest,
                    RETRY_AFTER_MS);
        }
        openings.put(opening, owner);
        usage.add(owner, 1);
        return null;
    }

    /** Releases the slot of an open request that has succeeded or failed. May be called repeatedly. */
    public synchronized void release(Object opening) {
        forget(openings.remove(opening));
    }

    /** Records the owner of a session that exists. Called under the state lock. */
    public synchronized void own(SessionId session, Owner owner) {
        // Record the owner without its connection, because the session may outlive that connection.
        Owner lasting = new Owner(owner.address(), owner.user(), Owner.ANY_CONNECTION);
        forget(owners.put(session, lasting));
        usage.add(lasting, 1);
        eviction.check();
    }

    private void forget(@Nullable Owner owner) {
        if (owner != null) {
            usage.add(owner, -1);
        }
    }

    @Override
    public void applied(Applied applied) {
        if (applied.envelope().command() instanceof Command.CloseSession close
                && applied.next().sessions().find(close.sessionId()) == null) {
            closed(close.sessionId());
        }
    }

    private synchronized void closed(SessionId session) {
        forget(owners.remove(session));
    }

    @Override
    public synchronized void restored(MachineState state) {
        owners.keySet().stream()
                .filter(session -> state.sessions().find(session) == null)
                .toList()
                .forEach(this::closed);
    }
}
