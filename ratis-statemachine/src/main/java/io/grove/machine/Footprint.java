package io.grove.machine;

import io.grove.access.AccessTable;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.NodeKind;
import io.grove.tree.QuotaTable;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodeTree;

/**
 * The memory that a state needs, in bytes. It is computed from the content with {@link HeapBytes}, so it is equal on
 * all members of a release, and after a restart. It is stored in no file, is not part of the digest, and no command
 * depends on it.
 *
 * @param lasting znodes that stay until a client deletes them or their time to live is over, quotas, and the policy
 * @param passing ephemerals and containers, of which locks consist
 * @param parents the tables of children, one for each znode that has children
 * @param sessions open sessions
 * @param owned the results that sessions remember until their clients acknowledge them
 */
public record Footprint(long lasting, long passing, long parents, long sessions, OwnedResults owned) {
    /** No memory. */
    public static final Footprint NONE = new Footprint(0, 0, 0, 0, OwnedResults.NONE);

    /** The footprint of a whole state. The time is proportional to its size. */
    static Footprint of(ZnodeTree tree, SessionTable sessions, QuotaTable quotas, AccessTable access) {
        Footprint sum = of(sessions, quotas, access);
        for (TreeWalk walk = tree.walk(); walk.advance(); ) {
            Znode znode = walk.znode();
            sum = sum.plus(znode.kind(), HeapBytes.ofZnode(walk.path(), znode))
                    .plusParents(znode.children().isEmpty() ? 0 : 1);
        }
        return sum;
    }

    /** The footprint of a state without its znodes. */
    public static Footprint of(SessionTable sessions, QuotaTable quotas, AccessTable access) {
        long quotaBytes = quotas.paths().stream().mapToLong(HeapBytes::ofQuota).sum();
        Footprint sum = NONE.plusLasting(quotaBytes + HeapBytes.ofAccess(access));
        for (Session session : sessions) {
            sum = sum.plus(session, 1);
        }
        return sum;
    }

    /** The sum of all parts. */
    public long bytes() {
        return znodes() + sessions + results();
    }

    /** The size of all results that sessions remember. */
    public long results() {
        return owned.bytes();
    }

    /** The sum of the parts that belong to the tree. */
    public long znodes() {
        return lasting + passing + parents;
    }

    /** This footprint with a znode of this kind and size, or without it if the size is negative. */
    public Footprint plus(NodeKind kind, long bytes) {
        return isLasting(kind) ? plusLasting(bytes) : new Footprint(lasting, passing + bytes, parents, sessions, owned);
    }

    /** Whether znodes of this kind are counted in {@code lasting}: all but ephemerals and containers. */
    public static boolean isLasting(NodeKind kind) {
        return kind != NodeKind.EPHEMERAL && kind != NodeKind.CONTAINER;
    }

    /** This footprint with this number of further znodes that have children. */
    public Footprint plusParents(int count) {
        return count == 0 ? this : new Footprint(lasting, passing, parents + count * HeapBytes.PARENT, sessions, owned);
    }

    /** Adds (sign 1) or removes (sign -1) a session with its results. */
    Footprint plus(Session session, int sign) {
        return new Footprint(
                lasting,
                passing,
                parents,
                sessions + sign * (HeapBytes.ofSession(session.terms()) + HeapBytes.ofContenders(session.contenders())),
                owned.plus(session, sign * HeapBytes.ofResults(session)));
    }

    Footprint plusLasting(long bytes) {
        return bytes == 0 ? this : new Footprint(lasting + bytes, passing, parents, sessions, owned);
    }

    Footprint plusSessions(long bytes) {
        return bytes == 0 ? this : new Footprint(lasting, passing, parents, sessions + bytes, owned);
    }

    Footprint plusResults(Session session, long bytes) {
        return bytes == 0 ? this : new Footprint(lasting, passing, parents, sessions, owned.plus(session, bytes));
    }
}
