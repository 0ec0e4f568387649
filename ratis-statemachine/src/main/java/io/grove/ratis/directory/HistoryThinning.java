package io.grove.ratis.directory;

import io.grove.access.Tenant;
import io.grove.history.Mark;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.HistoryFiles.Base;
import io.grove.ratis.directory.HistoryFiles.Listing;
import io.grove.ratis.directory.LogFiles.LogFile;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the files to delete from an oversized history that tenants share. A replay needs all commands between two
 * snapshots, so each such interval has a cost: the bytes of all intervals since then in which one of its tenants wrote.
 * The most expensive interval loses its log, and its snapshot remains as a checkpoint.
 */
final class HistoryThinning {
    /** The newest intervals between snapshots keep their log while they fit into this share of the size limit. */
    private static final double RECENT_SHARE = 2.0 / 3;

    /**
     * A snapshot whose log was deleted is unnecessary if the snapshots before and after it are closer in time than 1/n
     * of its age.
     */
    private static final int AGE_FRACTION = 4;

    /**
     * The tenants that wrote in each interval between snapshots, by the interval's last zxid. The empty name stands for
     * paths outside any tenant.
     */
    private final NavigableMap<Long, Set<String>> writers = new TreeMap<>();

    /**
     * Finds the tenants that wrote between each two snapshots from the zxids in the current tree, which adds no cost to
     * writes and survives a restart.
     */
    HistoryThinning(Listing listing, MachineState state) {
        listing.bases().forEach(base -> writers.put(base.mark().zxid(), new HashSet<>()));
        writers.put(Long.MAX_VALUE, new HashSet<>());
        for (TreeWalk walk = state.tree().walk(ZnodePath.ROOT); walk.advance(); ) {
            Tenant tenant = state.access().tenantAt(walk.path().value());
            String name = tenant == null ? "" : tenant.name();
            writers.ceilingEntry(walk.znode().mzxid()).getValue().add(name);
            writers.ceilingEntry(walk.znode().pzxid()).getValue().add(name);
        }
    }

    /**
     * The next file to delete from the directory: the one with the highest cost, as defined in the class comment; null
     * if all have cost 0. A file's cost is the lowest cost among the snapshot intervals that it covers.
     */
    @Nullable Path next(Listing listing, Path directory, long allowedBytes) {
        Map<Path, Double> costs = new HashMap<>();
        Map<String, Long> bytesByWriter = new HashMap<>();
        List<Base> bases = listing.bases();
        long newerBytes = 0;
        for (int at = bases.size() - 2; at >= 0; at--) {
            Base base = bases.get(at);
            Mark end = bases.get(at + 1).mark();
            List<Path> logs = listing.logs().headMap(end.index(), true).values().stream()
                    .filter(log -> log.last().orElse(end.index()) > base.mark().index())
                    .map(LogFile::path)
                    .toList();
            long ageMs = bases.getLast().mark().timeMs() - base.mark().timeMs();
            // How many intervals of this duration fit into this interval's age. Its bytes are multiplied by that to get
            // a cost, so periods with few writes are cheap to keep.
            double spans = (ageMs + 1.0) / (end.timeMs() - base.mark().timeMs() + 1.0);
            long bytes = HistoryDirectory.size(base.snapshot());
            double cost = Double.POSITIVE_INFINITY;
            if (listing.connects(base, end.index())) {
                bytes += logs.stream().mapToLong(HistoryDirectory::size).sum();
                newerBytes += logs.stream().anyMatch(log -> log.startsWith(directory)) ? bytes : 0;
                cost = newerBytes <= allowedBytes * RECENT_SHARE ? 0 : bytes * spans;
                for (String writer : writers.getOrDefault(end.zxid(), Set.of())) {
                    cost = Math.min(cost, (double) bytesByWriter.merge(writer, bytes, Long::sum));
                }
                // The snapshot at the end of this interval is kept, because a replay of the interval is verified
                // against it.
                costs.remove(bases.get(at + 1).snapshot());
            } else if (base.snapshot() != null) {
                boolean isClose =
                        at > 0 && end.timeMs() - bases.get(at - 1).mark().timeMs() < ageMs / AGE_FRACTION;
                costs.put(base.snapshot(), isClose ? cost : bytes * spans);
            }
            for (Path log : logs) {
                costs.merge(log, cost, Math::min);
            }
        }
        return costs.entrySet().stream()
                .filter(file -> file.getValue() > 0 && file.getKey().startsWith(directory))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }
}
