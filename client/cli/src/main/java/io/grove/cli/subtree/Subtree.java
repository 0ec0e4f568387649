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
 * @param znodes the znodes by path relative to the top, which is empty for the top itself; parents come before their
 *     children
 * @param gaps what is missing, because the caller may not read it
 */
public record Subtree(String top, Map<String, ScannedZnode> znodes, Gaps gaps) {
    /** The root of the system znodes. */
    static final String SYSTEM = "/zookeeper";

    /** Reads a subtree; NO_NODE when its top does not exist. */
    public static Subtree read(BlockingReader reader, String top, ReadOptions options) {
        return read(reader, top, ScanOptions.all(), options);
    }

    /** Reads a subtree down to the depth in these options. */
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

    /** Builds a subtree that has no unreadable znodes. Parents must precede their children. */
    public static Subtree of(String top, List<ScannedZnode> all) {
        return of(Root.NONE, top, all);
    }

    /** Builds a subtree that has no unreadable znodes, and whose paths are relative to a client root. */
    public static Subtree of(Root root, String top, List<ScannedZnode> all) {
        Map<String, ScannedZnode> znodes = new LinkedHashMap<>();
        all.forEach(znode -> znodes.put(end(top, znode.path()), znode));
        return new Subtree(top, znodes, new Gaps(root, new TreeMap<>(), true, ReadOptions.linearizable()));
    }

    /** A path relative to the top; empty for the top itself. */
    public static String end(String top, String path) {
        return path.equals(top) ? "" : path.substring(top.equals("/") ? 0 : top.length());
    }

    /** Joins the top and a path that is relative to it. */
    public static String join(String top, String end) {
        return end.isEmpty() ? top : top.equals("/") ? end : top + end;
    }

    /** The parent's path; empty for the root. */
    static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return path.length() == 1 ? "" : slash == 0 ? "/" : path.substring(0, slash);
    }

    /** The deepest path at or above both paths. */
    public static String commonAncestor(String one, String other) {
        String above = one;
        while (above.length() > 1 && !(other + "/").startsWith(above + "/")) {
            above = parent(above);
        }
        return above;
    }

    /** Whether the znode exists until a client deletes it, and does not belong to the ensemble itself. */
    public static boolean isLasting(Root root, ScannedZnode znode) {
        NodeKind kind = znode.stat().kind();
        return !isOfTheSystem(root, znode.path()) && (kind == NodeKind.PERSISTENT || kind == NodeKind.CONTAINER);
    }

    /** Whether this is a system znode. Below a client root, {@code /zookeeper} is an ordinary name. */
    public static boolean isOfTheSystem(Root root, String path) {
        return (join(root.path(), path) + "/").startsWith(SYSTEM + "/");
    }

    /** The znode to which its paths are relative. */
    public Root root() {
        return gaps.root();
    }

    /**
     * Whether the znode at this relative path certainly does not exist: it was not read, and it cannot be in an
     * unreadable part of the subtree.
     */
    boolean lacks(String end) {
        String above = end;
        while (!above.isEmpty() && !znodes.containsKey(above)) {
            above = above.substring(0, above.lastIndexOf('/'));
        }
        return (!above.equals(end) || znodes.isEmpty()) && !gaps.isAt(join(top, above));
    }
}
