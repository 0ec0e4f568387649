package io.grove.machine;

import io.grove.command.MoveEdit;
import io.grove.command.MoveProgress;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.Acl;
import io.grove.tree.NodeKind;
import io.grove.tree.QuotaTable;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state while the edits of one step of a move from ZooKeeper are applied. They come from outside the ensemble, so
 * each is checked: one that would break an invariant throws {@link IllegalArgumentException} or
 * {@link IllegalStateException}.
 */
final class MovedContent {
    /**
     * The limit for a copied znode's version and sequence counters. No ZooKeeper counter is larger, and Grove's
     * counters can still grow from there.
     */
    private static final long COUNTER_MAX = 1L << 32;

    private static final long TTL_MS_MAX = 1L << 40;

    private final MachineState before;
    private final MoveProgress to;
    private final long timeMsMax;
    private final long zxidOfZnodes;
    private ZnodeTree tree;
    private SessionTable sessions;
    private QuotaTable quotas;
    private long contentDigest;
    private Footprint footprint;
    private long zxid;
    private long timeMs;
    /** The ACL of the previous znode. Consecutive znodes mostly have equal ACLs, and then share one instance. */
    private Acl lastAcl = Acl.OPEN;

    /** {@code timeMsMax} is the latest timestamp that the step's znodes may have. */
    MovedContent(MachineState before, MoveProgress to, long timeMsMax) {
        this.before = before;
        this.to = to;
        this.timeMsMax = timeMsMax;
        zxidOfZnodes = to.sourceZxid();
        tree = before.tree();
        sessions = before.sessions();
        quotas = before.quotas();
        contentDigest = before.contentDigest();
        footprint = before.footprint();
        zxid = Math.max(before.zxid(), to.sourceZxid());
        timeMs = before.timeMs();
    }

    void apply(MoveEdit edit) {
        switch (edit) {
            case MoveEdit.PutZnode put -> put(put);
            case MoveEdit.RemoveZnode remove -> remove(remove.path());
            case MoveEdit.PutSession put -> open(put);
            case MoveEdit.RemoveSession remove -> close(remove.id());
            case MoveEdit.PutQuota put -> {
                int countBefore = quotas.quotas().size();
                contentDigest += StateDigest.moved(put) - StateDigest.quota(put.path(), quotas.find(put.path()));
                quotas = quotas.with(put.path(), put.quota());
                footprint =
                        footprint.plusLasting((quotas.quotas().size() - countBefore) * HeapBytes.ofQuota(put.path()));
            }
        }
    }

    private void put(MoveEdit.PutZnode put) {
        ZnodePath path = put.path();
        Stat stat = put.stat();
        Znode old = tree.find(path);
        Znode parent = path.isRoot() ? null : tree.find(path.parent());
        require(path.isRoot() || (parent != null && parent.kind() != NodeKind.EPHEMERAL), path, "has no parent");
        require(!path.equals(SystemPaths.CONFIG), path, "is a system znode");
        require(!SystemPaths.contains(path) || stat.kind() == NodeKind.PERSISTENT, path, "has to be persistent");
        require(stat.mtimeMs() <= timeMsMax, path, "has a future timestamp: are the clocks synchronized?");
        require(isInRange(stat), path, "has invalid version or sequence numbers");
        require(stat.ephemeralOwner().isNone() || isMoved(stat.ephemeralOwner()), path, "has no session");
        timeMs = Math.max(timeMs, stat.mtimeMs());
        tree = tree.put(path, Znode.restored(stat, put.createCount(), acl(put, old), put.data()));
        Znode znode = Objects.requireNonNull(tree.find(path));
        ContentCheck.check(path, znode, zxidOfZnodes, timeMs);
        if (old != null) {
            count(path, old, -1);
        } else if (parent != null) {
            recount(path.parent(), parent);
        }
        count(path, znode, 1);
    }

    private static boolean isInRange(Stat stat) {
        return stat.czxid() >= 0
                && stat.ctimeMs() >= 0
                && stat.version() <= COUNTER_MAX
                && stat.cversion() <= 2 * COUNTER_MAX
                && stat.aversion() >= 0
                && stat.aversion() <= COUNTER_MAX
                && stat.ttlMs() >= 0
                && stat.ttlMs() <= TTL_MS_MAX;
    }

    /**
     * The ACL to store. The ACL of {@code /zookeeper} decides who may run the move, so it is copied only in the last
     * step, and only if the current ACL is open.
     */
    private Acl acl(MoveEdit.PutZnode put, @Nullable Znode old) {
        if (old != null
                && put.path().equals(SystemPaths.ZOOKEEPER)
                && !(to.isFinished() && old.acl().isOpen())) {
            return old.acl();
        }
        lastAcl = put.acl().equals(lastAcl) ? lastAcl : put.acl();
        return lastAcl;
    }

    private void remove(ZnodePath path) {
        Znode znode = tree.find(path);
        require(znode != null && znode.children().isEmpty() && !SystemPaths.contains(path), path, "can't be removed");
        Znode parent = Objects.requireNonNull(tree.find(path.parent()));
        tree = tree.remove(path);
        count(path, Objects.requireNonNull(znode), -1);
        recount(path.parent(), parent);
    }

    /** Adds a znode (sign 1) to digest, footprint and ephemerals, or removes it (sign -1). */
    private void count(ZnodePath path, Znode znode, int sign) {
        contentDigest += sign * StateDigest.znode(path, znode);
        footprint = footprint.plus(znode.kind(), sign * HeapBytes.ofZnode(path, znode));
        if (!znode.owner().isNone()) {
            sessions = sign > 0
                    ? sessions.withEphemeral(znode.owner(), path)
                    : sessions.withoutEphemeral(znode.owner(), path);
        }
    }

    /** Updates the digest and the footprint after a znode's number of children has changed. */
    private void recount(ZnodePath path, Znode old) {
        Znode znode = Objects.requireNonNull(tree.find(path));
        ContentCheck.check(path, znode, zxid, timeMs);
        contentDigest += StateDigest.metadata(path, znode) - StateDigest.metadata(path, old);
        footprint = footprint.plusParents(Integer.signum(znode.children().size())
                - Integer.signum(old.children().size()));
    }

    private void open(MoveEdit.PutSession put) {
        SessionId id = put.id();
        require(!id.isNone() && sessions.find(id) == null, id, "is in use");
        require(put.timeoutMs() > 0 && put.timeoutMs() <= Integer.MAX_VALUE, id, "has an invalid timeout");
        Session session = Session.opened(id, put.terms());
        sessions = sessions.with(session);
        footprint = footprint.plus(session, 1);
        contentDigest += StateDigest.session(session);
        // Raises the zxid so that Grove, whose session ids are zxids, never reissues this id. Only a ZooKeeper server
        // with id 0 issues such low session ids.
        zxid = id.mayBeGivenAfter(zxid) ? id.value() : zxid;
    }

    private void close(SessionId id) {
        require(isMoved(id) && sessions.ephemeralCount(id) == 0, id, "can't be removed");
        Session session = Objects.requireNonNull(sessions.find(id));
        sessions = sessions.without(id);
        footprint = footprint.plus(session, -1);
        contentDigest -= StateDigest.session(session) + StateDigest.writes(session);
    }

    private boolean isMoved(SessionId id) {
        Session session = sessions.find(id);
        return session != null && !session.isInternal();
    }

    private static void require(boolean holds, Object subject, String fault) {
        if (!holds) {
            throw new IllegalArgumentException(subject + " " + fault);
        }
    }

    /** The state after the edits. Its zxid and time are at least as high as any that were copied. */
    MachineState finish() {
        return new MachineState(
                tree,
                sessions,
                quotas,
                before.access(),
                zxid,
                timeMs,
                contentDigest,
                before.featureLevel(),
                to,
                footprint);
    }
}
