package io.grove.tree;

import java.util.List;

/** The znodes that every tree has from the beginning, and that cannot be deleted. */
public final class SystemPaths {
    /** ADMIN on this znode makes a caller an administrator, unless everyone has it. */
    public static final ZnodePath ZOOKEEPER = new ZnodePath("/zookeeper");

    /** Its data is the member list. */
    public static final ZnodePath CONFIG = ZOOKEEPER.child("config");

    /** ADMIN on this znode allows a caller to set quotas. */
    public static final ZnodePath QUOTA = ZOOKEEPER.child("quota");

    private static final List<ZnodePath> ALL = List.of(ZnodePath.ROOT, ZOOKEEPER, CONFIG, QUOTA);

    private SystemPaths() {}

    /** All system znodes, a parent before its children. */
    public static List<ZnodePath> all() {
        return ALL;
    }

    /** Whether a znode is a system znode. */
    public static boolean contains(ZnodePath path) {
        return ALL.contains(path);
    }
}
