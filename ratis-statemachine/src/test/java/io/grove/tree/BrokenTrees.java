package io.grove.tree;

/** Trees that no sequence of updates can produce, for testing invariant checks. */
public final class BrokenTrees {
    private BrokenTrees() {}

    /** The initial tree, whose root counts one descendant too few. */
    public static ZnodeTree withoutOneDescendant() {
        Znode before = before();
        return withBefore(before.withPlaced("more", Znode.initial(Acl.OPEN)));
    }

    /** The initial tree, whose root counts one byte too few. */
    public static ZnodeTree withoutOneByte() {
        return withBefore(before().withData(new byte[1], 0, 0));
    }

    private static Znode before() {
        return ZnodeTree.initial().root().children().get(SystemPaths.ZOOKEEPER.name());
    }

    /** Returns a tree with wrong totals: the root subtracts the counts of {@code before}, a child that it never had. */
    private static ZnodeTree withBefore(Znode before) {
        return new ZnodeTree(ZnodeTree.initial().root().withChild(SystemPaths.ZOOKEEPER.name(), before, before()), 1);
    }
}
