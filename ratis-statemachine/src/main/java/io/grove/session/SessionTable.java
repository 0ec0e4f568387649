package io.grove.session;

import io.grove.collection.PersistentSortedMap;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All open sessions, and the ephemerals of each. Immutable. The tree is the source of truth for ephemerals; the table
 * indexes them, so that closing a session need not search the tree.
 */
public final class SessionTable implements Iterable<Session> {
    private static final SessionTable EMPTY =
            new SessionTable(PersistentSortedMap.empty(), PersistentSortedMap.empty(), 0, PersistentSortedMap.empty());

    private final PersistentSortedMap<SessionId, Session> sessions;

    /** Each session's ephemeral paths, in order; a session without ephemerals has no entry. */
    private final PersistentSortedMap<SessionId, PersistentSortedMap<ZnodePath, SessionId>> ephemerals;

    private final int clientCount;

    /** Session counts by tenant; a tenant without sessions has no entry. */
    private final PersistentSortedMap<String, Integer> byTenant;

    private SessionTable(
            PersistentSortedMap<SessionId, Session> sessions,
            PersistentSortedMap<SessionId, PersistentSortedMap<ZnodePath, SessionId>> ephemerals,
            int clientCount,
            PersistentSortedMap<String, Integer> byTenant) {
        this.sessions = sessions;
        this.ephemerals = ephemerals;
        this.clientCount = clientCount;
        this.byTenant = byTenant;
    }

    /** The table without sessions. */
    public static SessionTable empty() {
        return EMPTY;
    }

    /** The table of these sessions and of the ephemerals of the tree, for reading a snapshot. */
    public static SessionTable restored(Iterable<Session> sessions, ZnodeTree tree) {
        SessionTable table = EMPTY;
        for (Session session : sessions) {
            table = table.with(session);
        }
        TreeWalk walk = tree.walk();
        while (walk.advance()) {
            if (walk.znode().kind() == NodeKind.EPHEMERAL) {
                table = table.withEphemeral(walk.znode().owner(), walk.path());
            }
        }
        return table;
    }

    /** The open session of that id, or null. */
    public @Nullable Session find(SessionId id) {
        return sessions.get(id);
    }

    /** The session of that id if its client may use it; null if it is closed or revoked. */
    public @Nullable Session findUsable(SessionId id) {
        Session session = find(id);
        return session == null || session.isRevoked() ? null : session;
    }

    /** Whether a session is open, and has applied the write with this number. No write has the number 0. */
    public boolean hasApplied(SessionId id, long writeNumber) {
        Session session = writeNumber > 0 ? find(id) : null;
        return session != null && writeNumber <= session.lastWriteNumber();
    }

    /** See {@link ContenderChanges#latest}; 0 if the session is not open. */
    public long latestContenderChange(SessionId id, ZnodePath queue) {
        Session session = find(id);
        return session == null ? 0 : session.contenders().latest(queue);
    }

    /** Number of open sessions. */
    public int size() {
        return sessions.size();
    }

    /** Number of open client sessions, excluding the members' internal sessions. */
    public int clientCount() {
        return clientCount;
    }

    /** Number of open sessions that belong to a tenant. */
    public int countOf(String tenant) {
        Integer count = byTenant.get(tenant);
        return count == null ? 0 : count;
    }

    /** The counts by tenant after a session has moved from one tenant to another; an empty name means no tenant. */
    private PersistentSortedMap<String, Integer> counted(String left, String joined) {
        if (left.equals(joined)) {
            return byTenant;
        }
        PersistentSortedMap<String, Integer> counts =
                joined.isEmpty() ? byTenant : byTenant.plus(joined, countOf(joined) + 1);
        if (left.isEmpty()) {
            return counts;
        }
        return countOf(left) == 1 ? counts.minus(left) : counts.plus(left, countOf(left) - 1);
    }

    /** The tenant of a session; empty if it has none, or is not open. */
    public String tenantOf(SessionId id) {
        Session session = byTenant.isEmpty() ? null : find(id);
        return session == null ? "" : session.tenant();
    }

    private static int clients(@Nullable Session session) {
        return session == null || session.isInternal() ? 0 : 1;
    }

    /** The open sessions in the order in which they were opened. */
    @Override
    public Iterator<Session> iterator() {
        return sessions(sessions.iterator());
    }

    /** The sessions that were opened after this one, in that order. The session itself need not be open any more. */
    public Iterable<Session> after(SessionId id) {
        return () -> sessions(sessions.entriesAfter(id).iterator());
    }

    private static Iterator<Session> sessions(Iterator<Map.Entry<SessionId, Session>> entries) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public Session next() {
                return entries.next().getValue();
            }
        };
    }

    /** Paths of the ephemerals of a session, in order; none for an unknown session. A copy. */
    public List<ZnodePath> ephemerals(SessionId id) {
        PersistentSortedMap<ZnodePath, SessionId> paths = paths(id);
        List<ZnodePath> list = new ArrayList<>(paths.size());
        paths.forEach((path, owner) -> list.add(path));
        return list;
    }

    /** The ephemerals of a session by their paths; none for an unknown session. */
    public PersistentSortedMap<ZnodePath, SessionId> ephemeralsByPath(SessionId id) {
        return paths(id);
    }

    /** Number of ephemerals of a session. */
    public int ephemeralCount(SessionId id) {
        return paths(id).size();
    }

    /** Whether a client's session may be ended to free its slot: it has neither a tenant nor ephemerals. */
    public boolean isEvictable(@Nullable Session session) {
        return session != null && session.tenant().isEmpty() && ephemeralCount(session.id()) == 0;
    }

    /** The owners of ephemerals, in the order of their ids. */
    public List<SessionId> ephemeralOwners() {
        List<SessionId> owners = new ArrayList<>(ephemerals.size());
        ephemerals.forEach((owner, paths) -> owners.add(owner));
        return owners;
    }

    /** This table with another version of a session that is open. */
    public SessionTable replace(Session session) {
        return new SessionTable(
                sessions.replace(session.id(), session),
                ephemerals,
                clientCount,
                counted(tenantOf(session.id()), session.tenant()));
    }

    /** This table with a session, which replaces the one with the same id. */
    public SessionTable with(Session session) {
        int count = clientCount - clients(find(session.id())) + clients(session);
        return new SessionTable(
                sessions.plus(session.id(), session),
                ephemerals,
                count,
                counted(tenantOf(session.id()), session.tenant()));
    }

    /** This table without a session, whose ephemerals must already be removed. */
    public SessionTable without(SessionId id) {
        return new SessionTable(
                sessions.minus(id), ephemerals, clientCount - clients(find(id)), counted(tenantOf(id), ""));
    }

    /** This table with an ephemeral. */
    public SessionTable withEphemeral(SessionId owner, ZnodePath path) {
        return new SessionTable(
                sessions, ephemerals.plus(owner, paths(owner).plus(path, owner)), clientCount, byTenant);
    }

    /** This table without an ephemeral. */
    public SessionTable withoutEphemeral(SessionId owner, ZnodePath path) {
        PersistentSortedMap<ZnodePath, SessionId> paths = paths(owner).minus(path);
        return new SessionTable(
                sessions,
                paths.isEmpty() ? ephemerals.minus(owner) : ephemerals.plus(owner, paths),
                clientCount,
                byTenant);
    }

    private PersistentSortedMap<ZnodePath, SessionId> paths(SessionId owner) {
        PersistentSortedMap<ZnodePath, SessionId> paths = ephemerals.get(owner);
        return paths == null ? PersistentSortedMap.empty() : paths;
    }
}
