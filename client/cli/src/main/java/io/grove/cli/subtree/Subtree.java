package io.grove.cli.subtree;

import io.grove.client.BlockingReader;
import io.grove.client.NodeKind;
import io.grove.client.ReadOptions;
import io.grove.client.Root;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A znode and its descendants in their state at one zxid, with their data.
 *
 * @param top the path of the znode
 * @param znodes each by the end of its path after that of the top, which is empty for the top itself; parents come
 *     before their children
 * @param gaps what is missing, because the caller may not read it
 */
public record Subtree(String top, Map<String, ScannedZnode> znodes, Gaps gaps) {
    /** The top of the znodes that belong to the ensemble itself. */
    static final String SYSTEM = "/zookeeper";

    /** Reads a subtree; NO_NODE when its top does not exist. */
    public static Subtree read(BlockingReader reader, String top, ReadOptions options) {
        return read(reader, top, ScanOptions.all(), options);
    }

    /** The same, to the depth of these options. */
    public static Subtree read(BlockingReader reader, String top, ScanOptions levels, ReadOptions options) {
        Map<String, ScannedZnode> znodes = new LinkedHashMap<>();
        try (CheckedScan scan = new CheckedScan(reader, top, levels.includingData(), options)) {
            while (scan.hasNext()) {
                ScannedZnode znode = scan.next();
                znodes.put(end(top, znode.path()), znode);
            }
            return new Subtree(top, znodes, scan.gaps());
        }
    }

    /** A subtree without gaps, of znodes whose parents come before their children. */
    public static Subtree of(String top, List<ScannedZnode> all) {
        return of(Root.NONE, top, all);
    }

    /** The same with paths that are relative to a root. */
    public static Subtree of(Root root, String top, List<ScannedZnode> all) {
        Map<String, ScannedZnode> znodes = new LinkedHashMap<>();
        all.forEach(znode -> znodes.put(end(top, znode.path()), znode));
        return new Subtree(top, znodes, new Gaps(root, new TreeMap<>(), true, ReadOptions.linearizable()));
    }

    /** The end of a path after that of the top; empty for the top itself. */
    public static String end(String top, String path) {
        return path.equals(top) ? "" : path.substring(top.equals("/") ? 0 : top.length());
    }

    /** The path of a znode with this end below a top. */
    public static String join(String top, String end) {
        return end.isEmpty() ? top : top.equals("/") ? end : top + end;
    }

    /** The path of its parent; that of the root is empty. */
    static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return path.length() == 1 ? "" : slash == 0 ? "/" : path.substring(0, slash);
    }

    /** Whether the znode exists until a client deletes it, and does not belong to the ensemble itself. */
    public static boolean isLasting(Root root, ScannedZnode znode) {
        NodeKind kind = znode.stat().kind();
        return !isOfTheSystem(root, znode.path()) && (kind == NodeKind.PERSISTENT || kind == NodeKind.CONTAINER);
    }

    /** Whether the znode belongs to the ensemble itself. Below a root, {@code /zookeeper} is a name like any other. */
    public static boolean isOfTheSystem(Root root, String path) {
        return (join(root.path(), path) + "/").startsWith(SYSTEM + "/");
    }

    /** The znode to which its paths are relative. */
    public Root root() {
        return gaps.root();
    }

    /** Whether it is certain that no znode has this end: it was not read, and no gap can hide it. */
    boolean lacks(String end) {
        String above = end;
        while (!above.isEmpty() && !znodes.containsKey(above)) {
            above = above.substring(0, above.lastIndexOf('/'));
        }
        return (!above.equals(end) || znodes.isEmpty()) && !gaps.isAt(join(top, above));
    }
}
