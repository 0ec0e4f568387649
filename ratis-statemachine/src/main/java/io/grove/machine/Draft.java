package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.command.Change;
import io.grove.command.CommandEnvelope;
import io.grove.command.Explanation;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.session.ContenderChanges;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.session.WriteWindow;
import io.grove.tree.Acl;
import io.grove.tree.AclSchemes;
import io.grove.tree.FirstNumbers;
import io.grove.tree.Identity;
import io.grove.tree.NodeKind;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.QuotaTable;
import io.grove.tree.SessionId;
import io.grove.tree.Trail;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The state while one command is applied. Handlers read and change it through methods that keep tree, sessions, digest,
 * footprint and changes consistent. The operations of a multi share one draft, so each sees those before it. A draft
 * lives for one call of {@link CoordinationMachine#apply}, on its thread.
 */
final class Draft {
    /**
     * The cost of a change is proportional to the depth of its znode, and every member waits for it. So one command may
     * create missing parents with at most this sum of depths: enough for a path of about 300 levels.
     */
    static final int LEVELS_OF_PARENTS_MAX = 50_000;

    /** The limit on the sum of depths for deleted trees: many thousands of znodes at usual depths. */
    static final int LEVELS_OF_TREES_MAX = 1_000_000;

    private static final Feature PLAIN_LOG = new Feature("the state of level 3", FeatureLevel.PLAIN_LOG);

    private final MachineState before;
    private final CommandEnvelope envelope;
    private long zxid;
    private final long timeMs;
    private final Access access;
    private ZnodeTree tree;
    private SessionTable sessions;
    private QuotaTable quotas;
    private AccessTable policy;
    private int bytesRead;
    private final Levels levels = new Levels();
    private long contentDigest;
    private int featureLevel;
    private Footprint footprint;
    private long releasedBytes;
    /** The znode events so far. The list is immutable while it has at most one element, as for most commands. */
    private List<Change> changes = List.of();

    private Explanation explanation = Explanation.NONE;

    /** Shared by all ACLs of the command; null until one needs it. */
    private @Nullable List<Identity> identitiesOfAuth;

    /**
     * The sums of the depths of the parents that the command has created, and of the znodes that it has deleted with
     * trees.
     */
    private static final class Levels {
        private int ofParents;
        private int ofTrees;
    }

    Draft(MachineState before, long batchTimeMs, CommandEnvelope envelope) {
        this.before = before;
        this.envelope = envelope;
        this.zxid = before.zxid() + 1;
        this.timeMs = Math.max(before.timeMs(), batchTimeMs);
        this.access = before.accessOf(envelope.caller());
        this.policy = before.access();
        this.tree = before.tree();
        this.sessions = before.sessions();
        this.quotas = before.quotas();
        this.contentDigest = before.contentDigest();
        this.featureLevel = before.featureLevel();
        this.footprint = before.footprint();
    }

    /** The zxid of the command. */
    long zxid() {
        return zxid;
    }

    /** Raises the command's zxid above {@code used}, unless it is already higher. Call before any change. */
    void skipBeyond(long used) {
        zxid = Math.max(zxid, used + 1);
    }

    /** The time of the command, milliseconds since 1970 by the log's clock. */
    long timeMs() {
        return timeMs;
    }

    /** The envelope of the command. */
    CommandEnvelope envelope() {
        return envelope;
    }

    /** The rights of the caller, under the policy before the command. */
    Access access() {
        return access;
    }

    /** Whether a znode's ACL gives the caller this permission. The handler has already checked the grant. */
    boolean isAllowedByAcl(Permission permission, Znode znode) {
        return access.isAllowedByAcl(permission, znode.acl());
    }

    /** The ACL that is stored when the caller sets this one; null if it is not valid. */
    @Nullable Acl stored(Acl requested) {
        if (requested.isOpen()) {
            return Acl.OPEN;
        }
        if (identitiesOfAuth == null) {
            identitiesOfAuth = AclSchemes.identitiesOfAuth(access.caller());
        }
        return AclSchemes.stored(requested, identitiesOfAuth, hasAccessLevel());
    }

    ZnodeTree tree() {
        return tree;
    }

    AccessTable policy() {
        return policy;
    }

    int featureLevel() {
        return featureLevel;
    }

    boolean has(Feature feature) {
        return featureLevel >= feature.level();
    }

    /** Whether the feature level allows the policy and its schemes. */
    boolean hasAccessLevel() {
        return featureLevel >= FeatureLevel.ACCESS;
    }

    /** Whether a move from ZooKeeper is replacing the tree. */
    boolean isMoving() {
        return before.move().isRunning();
    }

    SessionTable sessions() {
        return sessions;
    }

    QuotaTable quotas() {
        return quotas;
    }

    /** Counts the bytes that the reads of a command return; returns the sum up to now. */
    int addBytesRead(int bytes) {
        bytesRead = Math.addExact(bytesRead, bytes);
        return bytesRead;
    }

    /** Counts a missing parent before its creation; returns true if the command exceeds its limit. */
    boolean isOneParentTooMany(ZnodePath parent) {
        levels.ofParents += parent.depth();
        return levels.ofParents > LEVELS_OF_PARENTS_MAX;
    }

    /** Counts a znode before it is deleted with its tree; returns true if the command exceeds its limit. */
    boolean isOneOfTreeTooMany(ZnodePath path) {
        levels.ofTrees += path.depth();
        return levels.ofTrees > LEVELS_OF_TREES_MAX;
    }

    /** Records the explanation for the command's rejection. */
    void explain(Explanation rejection) {
        explanation = rejection;
    }

    Explanation explanation() {
        return explanation;
    }

    /** The heap size of what the command has deleted or replaced. */
    long releasedBytes() {
        return releasedBytes;
    }

    List<Change> changes() {
        return changes;
    }

    private void changed(Change change) {
        if (changes.isEmpty()) {
            changes = List.of(change);
        } else {
            changes = changes.size() == 1 ? new ArrayList<>(changes) : changes;
            changes.add(change);
        }
    }

    @Nullable Znode find(ZnodePath path) {
        return tree.find(path);
    }

    /** A znode that must exist, because the caller has just read or created it. */
    Znode existing(ZnodePath path) {
        Znode znode = tree.find(path);
        if (znode == null) {
            throw new IllegalStateException("PARENT_EXISTS: no znode " + path);
        }
        return znode;
    }

    /** Creates a znode at an unused path. {@code parentBefore} is its parent in the current state. */
    Znode create(
            ZnodePath path,
            Znode parentBefore,
            NodeKind kind,
            SessionId owner,
            long ttlMs,
            Acl acl,
            byte @Nullable [] data,
            FirstNumbers first) {
        ZnodePath parent = path.parent();
        Acl parentAcl = parentBefore.acl();
        // Reuses the parent's instance of an equal ACL, so that millions of znodes share it.
        Acl shared = acl.equals(parentAcl) ? parentAcl : acl;
        Znode znode = StateDigest.withDataHash(
                path,
                Znode.created(kind, owner, ttlMs, shared, data, zxid, timeMs).beginningAt(first));
        contentDigest -= StateDigest.metadata(parent, parentBefore);
        tree = tree.create(path, znode, zxid);
        contentDigest += StateDigest.metadata(parent, existing(parent));
        contentDigest += StateDigest.znode(path, znode);
        footprint = footprint
                .plus(kind, HeapBytes.ofZnode(path, znode))
                .plusParents(parentBefore.children().isEmpty() ? 1 : 0);
        if (!znode.owner().isNone()) {
            sessions = sessions.withEphemeral(znode.owner(), path);
        }
        changed(new Change.NodeCreated(path, shared, parentAcl));
        return znode;
    }

    /**
     * Adds or replaces a non-ephemeral znode, keeping the given metadata. The parent must exist, and its counters do
     * not change.
     */
    void put(ZnodePath path, Znode znode) {
        Znode parent = existing(path.parent());
        Znode old = parent.child(path.name());
        tree = tree.put(path, znode);
        contentDigest += StateDigest.metadata(path.parent(), existing(path.parent()))
                - StateDigest.metadata(path.parent(), parent);
        contentDigest += StateDigest.znode(path, existing(path));
        footprint = footprint
                .plus(znode.kind(), HeapBytes.ofZnode(path, znode))
                .plusParents(parent.children().isEmpty() ? 1 : 0);
        if (old == null) {
            changed(new Change.NodeCreated(path, znode.acl(), parent.acl()));
        } else {
            contentDigest -= StateDigest.znode(path, old);
            resize(old, HeapBytes.ofZnode(path, old), 0);
            changed(new Change.DataChanged(path, znode.acl()));
        }
    }

    /** Deletes a znode that has no children. */
    void delete(ZnodePath path) {
        ZnodePath parent = path.parent();
        Znode parentBefore = existing(parent);
        Znode znode = parentBefore.child(path.name());
        if (znode == null) {
            throw new IllegalStateException("PARENT_EXISTS: no znode " + path);
        }
        contentDigest -= StateDigest.metadata(parent, parentBefore);
        contentDigest -= StateDigest.znode(path, znode);
        tree = tree.delete(path, zxid);
        Znode parentAfter = existing(parent);
        contentDigest += StateDigest.metadata(parent, parentAfter);
        resize(znode, HeapBytes.ofZnode(path, znode), 0);
        footprint = footprint.plusParents(parentAfter.children().isEmpty() ? -1 : 0);
        if (!znode.owner().isNone()) {
            sessions = sessions.withoutEphemeral(znode.owner(), path);
            if (ContenderCheck.isNamedByGrove(path.name())) {
                changeContenders(znode.owner(), changes -> changes.afterDeletion(parent, zxid));
            }
        }
        changed(new Change.NodeDeleted(path, znode.acl(), parentAfter.acl()));
    }

    /** Sets the data of a znode that exists. */
    Znode setData(ZnodePath path, byte @Nullable [] data) {
        return setData(Objects.requireNonNull(tree.trail(path), "PARENT_EXISTS"), data);
    }

    /**
     * Sets the data of the znode to which {@code trail} leads. The trail, the chain of znodes from the root, must be
     * from the current tree.
     */
    Znode setData(Trail trail, byte @Nullable [] data) {
        ZnodePath path = trail.path();
        Znode old = trail.znode();
        Znode znode = StateDigest.withDataHash(path, old.withData(data, zxid, timeMs));
        tree = trail.with(znode);
        contentDigest -= StateDigest.znode(path, old);
        contentDigest += StateDigest.znode(path, znode);
        resize(old, HeapBytes.ofData(old.data()), HeapBytes.ofData(data));
        changed(new Change.DataChanged(path, old.acl()));
        return znode;
    }

    /** Sets the ACL of a znode that exists. */
    Znode setAcl(ZnodePath path, Acl acl) {
        Znode old = existing(path);
        contentDigest -= StateDigest.metadata(path, old);
        resize(old, HeapBytes.ofAcl(old.acl()), HeapBytes.ofAcl(acl));
        tree = tree.setAcl(path, acl);
        Znode znode = existing(path);
        contentDigest += StateDigest.metadata(path, znode);
        return znode;
    }

    /** Makes an existing container persistent. */
    Znode makePersistent(ZnodePath path) {
        Trail trail = Objects.requireNonNull(tree.trail(path), "PARENT_EXISTS");
        Znode old = trail.znode();
        Znode znode = old.asPersistent();
        tree = trail.with(znode);
        contentDigest += StateDigest.metadata(path, znode) - StateDigest.metadata(path, old);
        footprint = footprint
                .plus(old.kind(), -HeapBytes.ofZnode(path, old))
                .plus(znode.kind(), HeapBytes.ofZnode(path, znode));
        return znode;
    }

    /** Updates the state's estimated heap size when a part of a znode changes its size. */
    private void resize(Znode znode, long bytesBefore, long bytesAfter) {
        footprint = footprint.plus(znode.kind(), bytesAfter - bytesBefore);
        releasedBytes += bytesBefore;
    }

    /** Sets or removes the quota of a path. */
    void setQuota(ZnodePath path, Quota quota) {
        contentDigest -= StateDigest.quota(path, quotas.find(path));
        int countBefore = quotas.quotas().size();
        quotas = quotas.with(path, quota);
        footprint = footprint.plusLasting((quotas.quotas().size() - countBefore) * HeapBytes.ofQuota(path));
        releasedBytes += HeapBytes.ofQuota(path);
        contentDigest += StateDigest.quota(path, quotas.find(path));
    }

    void setPolicy(AccessTable table) {
        contentDigest += StateDigest.access(table) - StateDigest.access(policy);
        footprint = footprint.plusLasting(HeapBytes.ofAccess(table) - HeapBytes.ofAccess(policy));
        releasedBytes += HeapBytes.ofAccess(policy);
        policy = table;
    }

    void open(Session session) {
        sessions = sessions.with(session);
        footprint = footprint.plus(session, 1);
        contentDigest += StateDigest.session(session) + StateDigest.writes(session);
    }

    /** Replaces an open session by another version of it with the same recorded writes. */
    void replace(Session old, Session session) {
        sessions = sessions.replace(session);
        if (!session.tenant().equals(old.tenant())) {
            footprint = footprint.plus(old, -1).plus(session, 1);
        }
        contentDigest += StateDigest.session(session) - StateDigest.session(old);
    }

    /** Changes the record of an open session's contenders. */
    void changeContenders(SessionId id, UnaryOperator<ContenderChanges> change) {
        Session old = Objects.requireNonNull(sessions.find(id), "EPHEMERAL_HAS_LIVE_OWNER");
        ContenderChanges changed = change.apply(old.contenders());
        Session session = old.withContenders(has(PLAIN_LOG) ? changed.replicated() : changed);
        replace(old, session);
        footprint = footprint.plusSessions(
                HeapBytes.ofContenders(session.contenders()) - HeapBytes.ofContenders(old.contenders()));
    }

    /** Raises the feature level, unless it is already as high. */
    void raiseFeatureLevel(int level) {
        featureLevel = Math.max(featureLevel, level);
    }

    /** Closes a session whose ephemerals have been deleted. */
    void close(SessionId id) {
        Session session = Objects.requireNonNull(sessions.find(id));
        sessions = sessions.without(id);
        Footprint rest = footprint.plus(session, -1);
        releasedBytes += footprint.bytes() - rest.bytes();
        footprint = rest;
        contentDigest -= StateDigest.session(session) + StateDigest.writes(session);
    }

    /**
     * Records the result of a session's next write, and forgets the results that the client has acknowledged. From
     * level 3 on, the session of a ZooKeeper client keeps none, because that client never resends a write.
     */
    void record(Session session, Result result) {
        WriteWindow window = session.window();
        boolean isKept = envelope.origin().route() != WriteOrigin.Route.ZOOKEEPER || !has(PLAIN_LOG);
        long acknowledged = isKept ? envelope.acknowledged() : window.lastNumber();
        long growth = 0;
        for (int i = 0; i < window.countUpTo(acknowledged); i++) {
            RecordedWrite forgotten = window.recorded().get(i);
            contentDigest -= StateDigest.write(session.id(), window.firstNumber() + i, forgotten);
            growth -= HeapBytes.ofRecorded(forgotten);
        }
        releasedBytes -= growth;
        if (isKept) {
            boolean isExplained = result instanceof Result.Failure && has(PLAIN_LOG);
            RecordedWrite write = new RecordedWrite(
                    zxid,
                    result,
                    isExplained ? explanation.shortened() : Explanation.NONE,
                    envelope.origin().checksum());
            replace(session, session.withWindow(window.plus(acknowledged, write)));
            contentDigest += StateDigest.write(session.id(), window.lastNumber() + 1, write);
            growth += HeapBytes.ofRecorded(write);
        } else {
            replace(session, session.withWindow(window.plusUnrecorded()));
        }
        footprint = footprint.plusResults(session, growth);
    }

    /** Reverts everything: a rejected command changes nothing. */
    void discard() {
        zxid = before.zxid() + 1;
        tree = before.tree();
        sessions = before.sessions();
        quotas = before.quotas();
        policy = before.access();
        contentDigest = before.contentDigest();
        featureLevel = before.featureLevel();
        footprint = before.footprint();
        releasedBytes = 0;
        changes = List.of();
    }

    MachineState finish() {
        return new MachineState(
                tree, sessions, quotas, policy, zxid, timeMs, contentDigest, featureLevel, before.move(), footprint);
    }
}
