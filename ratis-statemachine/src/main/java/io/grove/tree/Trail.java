package io.grove.tree;

import org.jspecify.annotations.Nullable;

/** A znode with its ancestors in one tree, so that a command that reads and changes it searches only once. */
public final class Trail {
    private final ZnodePath path;
    private final String[] names;

    /** The znode's ancestors from the root down, and then the znode itself. */
    private final Znode[] znodes;

    private final long restrictedCount;

    private Trail(ZnodePath path, String[] names, Znode[] znodes, long restrictedCount) {
        this.restrictedCount = restrictedCount;
        this.path = path;
        this.names = names;
        this.znodes = znodes;
    }

    /** The znode at this path with its ancestors; null if there is no such znode. */
    static @Nullable Trail of(ZnodeTree tree, ZnodePath path) {
        String[] names = path.names();
        Znode[] znodes = new Znode[names.length + 1];
        znodes[0] = tree.root();
        for (int i = 0; i < names.length; i++) {
            Znode child = znodes[i].child(names[i]);
            if (child == null) {
                return null;
            }
            znodes[i + 1] = child;
        }
        return new Trail(path, names, znodes, tree.restrictedCount());
    }

    /** The path of the znode. */
    public ZnodePath path() {
        return path;
    }

    /** The znode. */
    public Znode znode() {
        return znodes[names.length];
    }

    /** A copy of this trail's tree with another version of the znode, which has the same ACL and children. */
    public ZnodeTree with(Znode znode) {
        return with(znode, 0);
    }

    /** Like {@link #with(Znode)}, for a change that adds this number of znodes with a restricting ACL. */
    ZnodeTree with(Znode znode, long moreRestricted) {
        Znode changed = znode;
        for (int i = names.length - 1; i >= 0; i--) {
            changed = znodes[i].withChild(names[i], znodes[i + 1], changed);
        }
        return new ZnodeTree(changed, restrictedCount + moreRestricted);
    }
}
