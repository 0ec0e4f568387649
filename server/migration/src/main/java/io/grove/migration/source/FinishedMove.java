package io.grove.migration.source;

import io.grove.Grove;
import io.grove.cli.subtree.CheckedScan;
import io.grove.client.ClientConfig;
import io.grove.client.GroveReader;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import io.grove.client.Stat;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ForeignZnode;
import io.grove.tree.SystemPaths;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an already finished move came from the given ZooKeeper, and that this ZooKeeper has accepted no write
 * since. Grove's clients may have written, so everything with a later zxid than the move is left out of the comparison.
 */
public final class FinishedMove {
    private static final List<String> OWN = List.of(SystemPaths.ZOOKEEPER.value(), SystemPaths.CONFIG.value());

    private FinishedMove() {}

    /** The given ZooKeeper is not the one that was moved, or has run since. Other exceptions leave that undecided. */
    public static final class Mismatch extends IOException {
        private static final long serialVersionUID = 1L;

        public Mismatch(String sign) {
            super(sign + ": it is a different ZooKeeper, or it was restarted");
        }
    }

    /**
     * Compares Grove, whose move finished at this zxid, with ZooKeeper's final state, given as a {@link Source.Tree}
     * and a {@link Source.End}.
     *
     * @param isPartial whether the directory of some voter is missing
     */
    public static void compare(ClientConfig grove, long zxid, List<Source.Item> source, boolean isPartial)
            throws IOException {
        ForeignTree tree = ((Source.Tree) source.getFirst()).tree();
        long last = ((Source.End) source.get(1)).seenZxid(tree.zxid());
        if (last != zxid) {
            String sign = "the given data ends at 0x" + Long.toHexString(last);
            throw last < zxid && isPartial
                    ? new IOException(sign + ": also pass the last leader's data directory")
                    : new Mismatch(sign);
        }
        try (GroveReader reader = Grove.reader(grove);
                CheckedScan scan = new CheckedScan(
                        reader.blocking(), "/", ScanOptions.all().includingData(), ReadOptions.linearizable())) {
            while (scan.hasNext()) {
                ScannedZnode znode = scan.next();
                if (znode.stat().czxid() <= zxid
                        && !OWN.contains(znode.path())
                        && !agrees(znode, tree.find(znode.path()), zxid)) {
                    throw new Mismatch(znode.path() + " differs from the given data");
                }
            }
            if (!scan.gaps().outsideTheSystem().missing().isEmpty()) {
                throw new IOException("some znodes cannot be read for the comparison: pass a superuser's --auth");
            }
        }
    }

    private static boolean agrees(ScannedZnode znode, @Nullable ForeignZnode source, long zxid) {
        Stat stat = znode.stat();
        return source != null
                && stat.czxid() == source.stat.getCzxid()
                && stat.ctimeMs() == source.stat.getCtime()
                && (stat.mzxid() > zxid || Arrays.equals(znode.data(), source.data))
                && (stat.pzxid() > zxid || stat.numChildren() == source.children.size());
    }
}
