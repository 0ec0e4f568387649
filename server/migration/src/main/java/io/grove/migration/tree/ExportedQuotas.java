package io.grove.migration.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.machine.MachineState;
import io.grove.tree.Quota;
import io.grove.tree.QuotaTable;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.data.StatPersisted;

/**
 * Writes Grove's quotas as ZooKeeper's quota znodes. The znodes that clients have written may be outdated, because
 * {@code grove quota} does not change them.
 */
final class ExportedQuotas {
    private static final String LIMITS = "zookeeper_limits";
    private static final String STATS = "zookeeper_stats";

    private ExportedQuotas() {}

    /** Makes the quota znodes in {@code system}, a copy of the state's {@code /zookeeper}, match the state's quotas. */
    static void write(MachineState state, ForeignTree system) {
        for (ZnodePath path : stored(state.quotas())) {
            add(system, path, state);
        }
        for (TreeWalk walk = state.tree().walk(SystemPaths.QUOTA); walk.advance(); ) {
            String name = walk.path().name();
            if (name.equals(LIMITS) || name.equals(STATS)) {
                walk.skipDescendants();
                if (!hasQuota(walk.path().parent(), state.quotas())) {
                    remove(system, walk.path());
                }
            }
        }
    }

    /** How ZooKeeper will treat these quotas differently, one sentence each. */
    static List<String> remarks(QuotaTable quotas) {
        List<ZnodePath> stored = stored(quotas);
        List<String> lines = new ArrayList<>();
        if (stored.stream().map(path -> quota(quotas, path)).anyMatch(ExportedQuotas::isHard)) {
            lines.add("There are hard quotas, which ZooKeeper enforces only from 3.7 on, with"
                    + " zookeeper.enforceQuota=true");
        }
        String lost = joined(quotas.paths().stream().filter(path -> !canStore(path)));
        if (!lost.isEmpty()) {
            lines.add("Quotas that ZooKeeper cannot store, and that are left out: " + lost);
        }
        String enclosing = joined(stored.stream()
                .flatMap(path -> Stream.ofNullable(quotas.nearestHolding(path.parent(), (outer, _) -> canStore(outer))))
                .distinct());
        if (!enclosing.isEmpty()) {
            lines.add("Quotas that contain other quotas, of which ZooKeeper applies only the innermost: " + enclosing);
        }
        return lines;
    }

    private static String joined(Stream<ZnodePath> paths) {
        return paths.map(ZnodePath::value).collect(Collectors.joining(", "));
    }

    private static boolean isHard(Quota quota) {
        return quota.hardCount().isPresent() || quota.hardBytes().isPresent();
    }

    private static Quota quota(QuotaTable quotas, ZnodePath path) {
        return Objects.requireNonNull(quotas.find(path));
    }

    private static List<ZnodePath> stored(QuotaTable quotas) {
        return quotas.paths().stream().filter(ExportedQuotas::canStore).toList();
    }

    /**
     * ZooKeeper takes a quota's path to end before the first name that begins with {@link #LIMITS}, and does not start
     * if that path is the root.
     */
    private static boolean canStore(ZnodePath path) {
        return !path.isRoot()
                && Stream.of(path.names()).noneMatch(name -> name.startsWith(LIMITS) || name.equals(STATS));
    }

    /** Whether this znode, which is {@code /zookeeper/quota} or below it, stands for a path with an exported quota. */
    private static boolean hasQuota(ZnodePath directory, QuotaTable quotas) {
        if (directory.equals(SystemPaths.QUOTA)) {
            return false;
        }
        ZnodePath limited = new ZnodePath(
                directory.value().substring(SystemPaths.QUOTA.value().length()));
        return canStore(limited) && quotas.find(limited) != null;
    }

    private static void add(ForeignTree system, ZnodePath path, MachineState state) {
        ForeignZnode directory = Objects.requireNonNull(system.find(SystemPaths.QUOTA.value()));
        for (String name : path.names()) {
            directory = child(directory, name);
        }
        Quota quota = quota(state.quotas(), path);
        putLeaf(
                directory,
                LIMITS,
                "count=" + limit(quota.softCount()) + ",bytes=" + limit(quota.softBytes()) + "=;byteHardLimit="
                        + limit(quota.hardBytes()) + ";countHardLimit=" + limit(quota.hardCount()));
        Znode limited = state.tree().find(path);
        long count = limited == null ? 0 : limited.descendants() + 1;
        long bytes = limited == null ? 0 : limited.descendantBytes() + limited.dataLength();
        putLeaf(directory, STATS, "count=" + count + ",bytes=" + bytes);
    }

    private static long limit(OptionalLong limit) {
        return limit.orElse(-1);
    }

    /** ZooKeeper ignores a limits znode that has children, and would delete a container or a TTL znode. */
    private static void putLeaf(ForeignZnode parent, String name, String data) {
        ForeignZnode leaf = child(parent, name);
        leaf.data = data.getBytes(UTF_8);
        leaf.children.clear();
        leaf.stat.setEphemeralOwner(0);
    }

    private static ForeignZnode child(ForeignZnode parent, String name) {
        return parent.children.computeIfAbsent(name, _ -> {
            parent.stat.setCversion(parent.stat.getCversion() + 1);
            return new ForeignZnode(new byte[0], ForeignTree.OPEN, new StatPersisted());
        });
    }

    /** Also removes the ancestors that become empty, as ZooKeeper's {@code delquota} does. */
    private static void remove(ForeignTree system, ZnodePath leaf) {
        for (ZnodePath path = leaf; !path.equals(SystemPaths.QUOTA); path = path.parent()) {
            ForeignZnode parent = system.find(path.parent().value());
            if (parent == null || parent.children.remove(path.name()) == null || !parent.children.isEmpty()) {
                return;
            }
        }
    }
}
