package io.grove.tree;

import org.jspecify.annotations.Nullable;

/**
 * All znodes. Immutable: an update copies the znodes on the path from the root and shares the rest, so a reader can
 * keep a consistent tree for any time, without a lock.
 *
 * <p>Updates do not check what clients may get wrong; the state machine does. Their arguments must be consistent with
 * the tree (PARENT_EXISTS), otherwise they throw {@link IllegalStateException}. No method recurses by the depth of the
 * tree.
 */
public final class ZnodeTree {
    private final Znode root;
    private final long restrictedCount;

    ZnodeTree(Znode root, long restrictedCount) {
        this.root = root;
        this.restrictedCount = restrictedCount;
    }

    /** The tree that every ensemble begins with: a root and the znodes of {@link SystemPaths}. */
    public static ZnodeTree initial() {
        Znode zookeeper = Znode.initial(Acl.OPEN)
                .withPlaced(SystemPaths.CONFIG.name(), Znode.initial(Acl.WORLD_READ))
                .withPlaced(SystemPaths.QUOTA.name(), Znode.initial(Acl.OPEN));
        Znode root = Znode.initial(Acl.OPEN).withPlaced(SystemPaths.ZOOKEEPER.name(), zookeeper);
        return new ZnodeTree(root, restrictions(Acl.WORLD_READ));
    }

    /** The root. */
    public Znode root() {
        return root;
    }

    /** Number of znodes, the root included. */
    public long znodeCount() {
        return root.znodes();
    }

    /** The number of znodes whose ACL {@linkplain Acl#restricts restricts} anything. */
    public long restrictedCount() {
        return restrictedCount;
    }

    /** Whether any ACL restricts anything, apart from the read-only ACL that the member list has from the start. */
    public boolean isProtected() {
        Znode config = find(SystemPaths.CONFIG);
        return restrictedCount > (config != null && config.acl().equals(Acl.WORLD_READ) ? 1 : 0);
    }

    /** What a znode with this ACL adds to {@link #restrictedCount}. */
    static int restrictions(Acl acl) {
        return acl.restricts() ? 1 : 0;
    }

    private static int restrictions(@Nullable Znode znode) {
        return znode == null ? 0 : restrictions(znode.acl());
    }

    /** The znode at a path, or null if there is none. */
    public @Nullable Znode find(ZnodePath path) {
        String text = path.value();
        Znode znode = root;
        int start = 1;
        while (znode != null && start < text.length()) {
            int slash = text.indexOf('/', start);
            int end = slash < 0 ? text.length() : slash;
            znode = znode.child(text.substring(start, end));
            start = end + 1;
        }
        return znode;
    }

    /** Adds a znode whose path is free, and updates its parent's create count and pzxid. */
    public ZnodeTree create(ZnodePath path, Znode znode, long zxid) {
        Trail parent = existing(path.parent());
        return parent.with(parent.znode().withCreated(path.name(), znode, zxid), restrictions(znode));
    }

    /** Removes a childless znode other than the root, and updates its parent's pzxid. */
    public ZnodeTree delete(ZnodePath path, long zxid) {
        if (path.isRoot()) {
            throw new IllegalStateException("PARENT_EXISTS: the root cannot be deleted");
        }
        Trail parent = existing(path.parent());
        Znode old = parent.znode().child(path.name());
        return parent.with(parent.znode().withDeleted(path.name(), zxid), -restrictions(old));
    }

    /**
     * Adds a znode whose metadata is already set, or replaces the existing one and keeps its children. Its parent's
     * create count and pzxid do not change.
     */
    public ZnodeTree put(ZnodePath path, Znode znode) {
        if (path.isRoot()) {
            return new ZnodeTree(
                    znode.withChildrenOf(root), restrictedCount + restrictions(znode) - restrictions(root));
        }
        Trail parent = existing(path.parent());
        Znode old = parent.znode().child(path.name());
        Znode placed = old == null ? znode : znode.withChildrenOf(old);
        return parent.with(parent.znode().withPlaced(path.name(), placed), restrictions(znode) - restrictions(old));
    }

    /** Removes a znode that is not the root. Its parent's create count and pzxid do not change. */
    public ZnodeTree remove(ZnodePath path) {
        long removed = 0;
        for (TreeWalk walk = walk(path); walk.advance(); ) {
            removed += restrictions(walk.znode());
        }
        Trail parent = existing(path.parent());
        return parent.with(parent.znode().withPlaced(path.name(), null), -removed);
    }

    /** Sets the access control list of a znode. */
    public ZnodeTree setAcl(ZnodePath path, Acl acl) {
        Trail trail = existing(path);
        return trail.with(trail.znode().withAcl(acl), restrictions(acl) - restrictions(trail.znode()));
    }

    /** Passes every znode to the visitor, a parent before its children, children in the order of their names. */
    public void forEach(ZnodeVisitor visitor) {
        TreeWalk walk = walk();
        while (walk.advance()) {
            visitor.visit(walk.path(), walk.znode());
        }
    }

    /** A walk over every znode, in the order of {@link #forEach}, for callers that take them one by one. */
    public TreeWalk walk() {
        return new TreeWalk(ZnodePath.ROOT, root, false);
    }

    /**
     * A walk over the znode at a path and its descendants, in the order of {@link #forEach}; it is empty if there is no
     * such znode.
     */
    public TreeWalk walk(ZnodePath top) {
        return new TreeWalk(top, find(top), false);
    }

    /**
     * Like {@link #walk(ZnodePath)}, for a caller that keeps all paths: they {@linkplain ZnodePath#sharingChild share}
     * their parents.
     */
    public TreeWalk walkSharingPaths(ZnodePath top) {
        return new TreeWalk(top, find(top), true);
    }

    /** The znode at a path with its ancestors, or null if there is none. */
    public @Nullable Trail trail(ZnodePath path) {
        return Trail.of(this, path);
    }

    private Trail existing(ZnodePath path) {
        Trail trail = trail(path);
        if (trail == null) {
            throw new IllegalStateException("PARENT_EXISTS: no znode " + path);
        }
        return trail;
    }
}
