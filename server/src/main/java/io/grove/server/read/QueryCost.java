package io.grove.server.read;

import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.server.request.Query;
import io.grove.tree.ChildFilter;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import org.jspecify.annotations.Nullable;

/**
 * The number of znodes that a query may have to read. The estimate is available before the read, and is never too low.
 * The query's run time grows with it.
 */
public final class QueryCost {
    /** The cost of a query with a negligible time. */
    private static final long SINGLE = 1;

    /** Number of queries in a batch that are estimated one by one; a larger batch gets the highest cost. */
    private static final int BATCH_ESTIMATE_MAX = 100;

    /** Copying this much data into a batch response takes about as long as reading a znode. */
    private static final int DATA_BYTES_PER_ZNODE = 8 << 10;

    private QueryCost() {}

    /** The cost of a query on the present state. */
    public static long of(MachineState present, Query query, Viewer viewer) {
        return of(KeptState.present(present), query, viewer);
    }

    /** The cost of a query on a current or historical state. */
    public static long of(KeptState kept, Query query, Viewer viewer) {
        MachineState state = kept.state();
        return switch (query) {
            case Query.Get _, Query.Exists _, Query.CountDescendants _, Query.GetAcl _, Query.GetQuota _ -> SINGLE;
            case Query.CheckPermission _, Query.CheckDuty _ -> SINGLE;
            case Query.ListChildren list -> ofChildren(kept, list, viewer);
            case Query.ChildNames names -> ofAllChildren(kept, names, viewer);
            case Query.LockHolders lock -> ofAllChildren(kept, lock, viewer);
            case Query.Scan scan -> {
                Znode znode = readable(kept, scan, viewer);
                yield znode == null ? SINGLE : Math.min(SINGLE + znode.descendants(), PageBudget.Effort.ENTRIES_MAX);
            }
            case Query.EphemeralPaths _ -> ofEphemerals(state, viewer.session());
            case Query.ListEphemerals list ->
                ofEphemerals(state, list.session().isNone() ? viewer.session() : list.session());
            case Query.GetAccess _ -> SINGLE + state.access().entries();
            case Query.ListQuotas _ -> SINGLE + state.quotas().quotas().size();
            case Query.ListSessions list -> ofSessions(kept, list, viewer);
            case Query.Batch batch -> ofBatch(kept, batch, viewer);
        };
    }

    private static long ofAllChildren(KeptState kept, Query.OfPath query, Viewer viewer) {
        Znode znode = readable(kept, query, viewer);
        return znode == null ? SINGLE : SINGLE + znode.children().size();
    }

    private static @Nullable Znode readable(KeptState kept, Query.OfPath query, Viewer viewer) {
        Znode znode = kept.state().tree().find(query.path());
        return znode != null && kept.accessOf(viewer.caller()).may(Permission.READ, query.path(), znode.acl())
                ? znode
                : null;
    }

    private static long ofChildren(KeptState kept, Query.ListChildren list, Viewer viewer) {
        Znode znode = readable(kept, list, viewer);
        if (znode == null) {
            return SINGLE;
        }
        int most = list.selection().filter() == ChildFilter.ALL ? list.page().limit() : PageBudget.Effort.ENTRIES_MAX;
        return SINGLE + Math.min(znode.children().size(), most);
    }

    /** Listing one tenant's sessions scans all sessions. For a tenant owner, it also scans the ephemerals. */
    private static long ofSessions(KeptState kept, Query.ListSessions list, Viewer viewer) {
        MachineState state = kept.state();
        int sessions = state.sessions().clientCount();
        if (!Visibility.of(kept.now(), viewer.caller()).tenants().isEmpty()) {
            return SINGLE + sessions + Math.min(state.tree().znodeCount(), PageBudget.Effort.ENTRIES_MAX);
        }
        return SINGLE + (list.tenant().isEmpty() ? Math.min(sessions, SessionsReader.SESSIONS_MAX) : sessions);
    }

    private static long ofEphemerals(MachineState state, SessionId session) {
        return SINGLE + state.sessions().ephemeralCount(session);
    }

    private static long ofBatch(KeptState kept, Query.Batch batch, Viewer viewer) {
        int count = batch.queries().size();
        if (count > BATCH_ESTIMATE_MAX) {
            return (long) count + PageBudget.Effort.ENTRIES_MAX;
        }
        long cost = SINGLE;
        for (Query query : batch.queries()) {
            cost += of(kept, query, viewer);
            Znode znode = query instanceof Query.Get get ? readable(kept, get, viewer) : null;
            cost += znode == null ? 0 : znode.dataLength() / DATA_BYTES_PER_ZNODE;
        }
        return cost;
    }
}
