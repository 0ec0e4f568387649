package io.grove.server.pipeline;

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
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Ends {@link SessionTable#isEvictable evictable} sessions when they outnumber the free slots of an ensemble with
 * tenants. Rejecting new sessions would lock out every team, because each session starts without a tenant. Thread-safe.
 *
 * @param pending the scheduled scan, or else the number of evictions that are not applied yet
 */
record SessionEviction(
        LocalState state,
        SessionRegistry registry,
        InternalSession internal,
        Scheduler scheduler,
        int sessionsMax,
        AtomicInteger pending) {
    /** Administrators may open this many sessions beyond the limit, so as many are allowed in a full ensemble. */
    static final int ADMINISTRATOR_SLOTS = 16;

    /** A scan waits 1 ms for this many sessions, so that scans take only a small part of a thread's time. */
    private static final int SESSIONS_PER_MS = 200;

    /** Schedules a scan if more than half of the slots are taken. */
    void check() {
        MachineState current = state.current();
        int count = current.sessions().clientCount();
        if (count > sessionsMax / 2 && !current.access().tenants().isEmpty() && pending.compareAndSet(0, 1)) {
            scheduler.schedule(this::evict, count / SESSIONS_PER_MS);
        }
    }

    private void evict() {
        List<SessionId> victims = victims(state.current().sessions());
        pending.set(victims.size());
        Runnable done = () -> {
            pending.decrementAndGet();
            check();
        };
        for (SessionId victim : victims) {
            Command close = new Command.CloseSession(victim, Command.CloseReason.KILLED, 1);
            var write = new InternalSession.Write(Caller.ENSEMBLE, close, applied -> done.run(), done);
            state.locked(() -> internal.submit(write));
        }
    }

    private List<SessionId> victims(SessionTable sessions) {
        List<SessionId> evictable = StreamSupport.stream(sessions.spliterator(), false)
                .filter(session -> !session.isInternal() && sessions.isEvictable(session))
                .map(Session::id)
                .toList();
        int allowed = Math.max(sessionsMax - sessions.clientCount(), Math.min(ADMINISTRATOR_SLOTS, sessionsMax / 8));
        // A user with over half of one member's share is the likely cause; each member has two internal sessions.
        // Only a client's own member knows its user. Other members must choose blindly, so they start later.
        int large = evictable.size() / Math.max(2, sessions.size() - sessions.clientCount());
        List<SessionId> group = registry.connectionsOf(evictable).stream()
                .collect(Collectors.groupingBy(connection -> connection.owner().user()))
                .values()
                .stream()
                .filter(ofUser -> ofUser.size() > Math.max(1, large))
                .max(Comparator.comparingInt(List::size))
                .map(ofUser -> ofUser.stream().map(SessionConnection::sessionId).toList())
                .orElse(evictable.size() > 2 * allowed ? evictable : List.of());
        // The oldest sessions predate the leak, and the newest may be about to authenticate and join a tenant.
        int count = Math.min(group.size(), Math.max(0, evictable.size() - allowed + 1)) / 2;
        return group.subList((group.size() - count) / 2, (group.size() + count) / 2);
    }
}
