package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.Administrators;
import io.grove.collection.PersistentQueue;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveProgress;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.session.WriteWindow;
import io.grove.tree.Caller;
import io.grove.tree.QuotaTable;
import io.grove.tree.ZnodeTree;

/**
 * The complete replicated state at one zxid. Immutable: a reader may keep it for any time, and capturing it for a
 * snapshot means keeping a reference.
 *
 * @param tree the znodes
 * @param sessions the open sessions
 * @param quotas the subtree quotas
 * @param access the access policy
 * @param zxid zxid of the last applied command, 0 before the first
 * @param timeMs time of the last applied command, milliseconds since 1970 by the log's clock (TIME_MONOTONIC)
 * @param contentDigest digest of tree and sessions, kept up to date by each command; see {@link StateDigest}
 * @param featureLevel what the log may contain, see {@link FeatureLevel}
 * @param move the progress of a move from ZooKeeper
 * @param footprint the memory that tree, sessions, quotas and policy need, kept up to date by each command
 */
public record MachineState(
        ZnodeTree tree,
        SessionTable sessions,
        QuotaTable quotas,
        AccessTable access,
        long zxid,
        long timeMs,
        long contentDigest,
        int featureLevel,
        MoveProgress move,
        Footprint footprint) {
    /** The state before the first command: the initial tree, no session, no quota. */
    public static final MachineState EMPTY =
            restored(ZnodeTree.initial(), SessionTable.empty(), QuotaTable.EMPTY, 0, 0);

    /**
     * A state from its parts, as a snapshot contains them. Computes the digest, in time proportional to the size.
     *
     * @param tree the znodes
     * @param sessions the open sessions, with the ephemerals of the tree
     * @param quotas the subtree quotas
     * @param zxid zxid of the last applied command
     * @param timeMs time of the last applied command
     */
    public static MachineState restored(
            ZnodeTree tree, SessionTable sessions, QuotaTable quotas, long zxid, long timeMs) {
        return restored(tree, sessions, quotas, AccessTable.EMPTY, zxid, timeMs, FeatureLevel.FIRST);
    }

    /** A state from its parts, including a policy and a feature level. */
    public static MachineState restored(
            ZnodeTree tree,
            SessionTable sessions,
            QuotaTable quotas,
            AccessTable access,
            long zxid,
            long timeMs,
            int featureLevel) {
        long contentDigest = StateDigest.contentOf(tree, sessions, quotas, access);
        return new MachineState(
                tree,
                sessions,
                quotas,
                access,
                zxid,
                timeMs,
                contentDigest,
                featureLevel,
                MoveProgress.NONE,
                Footprint.of(tree, sessions, quotas, access));
    }

    /** The rights of a caller under the policy of this state. */
    public Access accessOf(Caller caller) {
        return Access.of(access, caller);
    }

    /** See {@link Administrators#areNamed}. */
    public boolean hasAdministrators() {
        return Administrators.areNamed(access, tree);
    }

    /** This state without the results that sessions remember. Takes time proportional to its size. */
    public MachineState withoutResults() {
        SessionTable bare = sessions;
        for (Session session : sessions) {
            bare = bare.replace(
                    session.withWindow(new WriteWindow(session.lastWriteNumber(), PersistentQueue.empty())));
        }
        long digest = StateDigest.contentOf(tree, bare, quotas, access);
        Footprint size = Footprint.of(tree, bare, quotas, access);
        return new MachineState(tree, bare, quotas, access, zxid, timeMs, digest, featureLevel, move, size);
    }

    /**
     * A number that is equal on all members at the same zxid, and almost certainly differs when their states differ.
     */
    public long digest() {
        return StateDigest.of(contentDigest, zxid, timeMs, featureLevel, move);
    }
}
