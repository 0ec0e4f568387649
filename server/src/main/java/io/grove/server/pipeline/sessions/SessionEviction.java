package io.grove.server.pipeline.sessions;

import io.grove.command.Command;
import io.grove.machine.MachineState;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionRegistry;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.server.write.InternalSession;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * In an ensemble that has tenants, closes {@link SessionTable#isEvictable evictable} sessions before they exhaust the
 * session limit or this member's connections. Rejecting new sessions would lock out every team, because each session
 * starts without a tenant. Thread-safe.
 */
public final class SessionEviction {
    /**
     * Administrators may open this many sessions beyond the limit, so this many evictable sessions are tolerated in a
     * full ensemble.
     */
    static final int ADMINISTRATOR_SLOTS = 16;

    /** A scan is delayed by 1 ms per this many sessions, so that scans take only a small part of a thread's time. */
    private static final int SESSIONS_PER_MS = 200;

    private final LocalState state;
    private final SessionRegistry registry;
    private final InternalSession internal;
    private final Scheduler scheduler;
    private final int sessionsMax;

    /** 1 while a scan is scheduled; otherwise the number of evictions that are not applied yet. */
    private final AtomicInteger pending = new AtomicInteger();

    private volatile LongSupplier freeConnections = () -> Integer.MAX_VALUE;

    SessionEviction(
            LocalState state,
            SessionRegistry registry,
            InternalSession internal,
            Scheduler scheduler,
            int sessionsMax) {
        this.state = state;
        this.registry = registry;
        this.internal = internal;
        this.scheduler = scheduler;
        this.sessionsMax = sessionsMax;
    }

    public void followFreeConnections(LongSupplier free) {
        freeConnections = free;
    }

    /**
     * Schedules a scan for sessions to evict if sessions take more than half of the session limit, or of this member's
     * connections.
     */
    void check() {
        check(freeConnections);
    }

    /** Like {@link #check()}, with another source of the free connection count. */
    void check(LongSupplier free) {
        MachineState current = state.current();
        int count = current.sessions().clientCount();
        if (!current.access().tenants().isEmpty()
                && (count > sessionsMax / 2 || registry.count() > free.getAsLong())
                && pending.compareAndSet(0, 1)) {
            scheduler.schedule(() -> evict(free.getAsLong()), count / SESSIONS_PER_MS);
        }
    }

    private void evict(long connections) {
        List<SessionId> victims = victims(state.current().sessions(), connections);
        pending.set(victims.size());
        Runnable done = () -> {
            pending.decrementAndGet();
            check();
        };
        for (SessionId victim : victims) {
            Command close = new Command.CloseSession(victim, Command.CloseReason.EVICTED, 0);
            var write = new InternalSession.Write(Caller.ENSEMBLE, close, applied -> done.run(), done);
            state.locked(() -> internal.submit(write));
        }
    }

    /**
     * Chooses the sessions to evict. Only a client's own member knows details about the client. A member with less
     * information uses a higher threshold, so that better informed members act first.
     */
    private List<SessionId> victims(SessionTable sessions, long connections) {
        List<SessionId> evictable = StreamSupport.stream(sessions.spliterator(), false)
                .filter(session -> !session.isInternal() && sessions.isEvictable(session))
                .map(Session::id)
                .toList();
        long free = Math.max(sessionsMax - sessions.clientCount(), Math.min(ADMINISTRATOR_SLOTS, sessionsMax / 8));
        List<SessionConnection> connected = registry.connectionsOf(evictable);
        List<SessionId> overLimit = idsOf(
                connected.stream().filter(SessionConnection::isOverTenantLimit).toList());
        List<SessionId> victims =
                middleOf(overLimit, Math.max(evictable.size() - free, overLimit.size() - connections));
        if (victims.isEmpty()) {
            // A user with over half of an average member's evictable sessions is the likely cause of a leak. The
            // divisor is twice the member count, because each member has two internal sessions.
            int large = evictable.size() / Math.max(2, sessions.size() - sessions.clientCount());
            long excess = Math.max(evictable.size() - 2 * free, (connected.size() - 8 * connections) / 4);
            victims = middleOf(ofLargestUser(connected, large), excess);
        }
        return victims.isEmpty() ? middleOf(evictable, evictable.size() - 3 * free) : victims;
    }

    private static List<SessionId> ofLargestUser(List<SessionConnection> connections, int moreThan) {
        return connections.stream()
                .collect(Collectors.groupingBy(connection -> connection.owner().user()))
                .values()
                .stream()
                .filter(ofUser -> ofUser.size() > moreThan)
                .max(Comparator.comparingInt(List::size))
                .map(SessionEviction::idsOf)
                .orElse(List.of());
    }

    private static List<SessionId> idsOf(List<SessionConnection> connections) {
        return connections.stream().map(SessionConnection::sessionId).toList();
    }

    /**
     * Selects half of the excess from the middle of the group: the oldest sessions predate the leak, and the newest may
     * be about to join a tenant.
     */
    private static List<SessionId> middleOf(List<SessionId> group, long excess) {
        int count = (int) Math.min(group.size(), Math.max(0, excess + 1)) / 2;
        return group.subList((group.size() - count) / 2, (group.size() + count) / 2);
    }
}
