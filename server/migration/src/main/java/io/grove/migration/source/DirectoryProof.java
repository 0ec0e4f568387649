package io.grove.migration.source;

import io.grove.migration.config.Voters;
import io.grove.migration.file.DataDirectory;
import io.grove.migration.source.ServerDirectory.Extent;
import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Recovers the end of an ensemble's history from the directories of its stopped servers. Each acknowledged transaction
 * is in the logs of a quorum, and so in one of these directories if the other servers are not a quorum. The directory
 * that would win an election among them has every such transaction.
 * @param directories the directories by server number
 */
public record DirectoryProof(SortedMap<Long, ServerDirectory> directories) {
    /** Identifies the server of each directory. */
    public static DirectoryProof of(List<ServerDirectory> given, Voters voters) throws IOException {
        SortedMap<Long, ServerDirectory> directories = new TreeMap<>();
        for (ServerDirectory directory : given) {
            long number = directory.number().orElse(-1);
            if (!voters.servers().containsKey(number)) {
                throw new IOException("the file myid in " + directory + " is missing, or names none of the voters "
                        + voters.servers().keySet());
            }
            ServerDirectory other = directories.put(number, directory);
            if (other != null && !Files.isSameFile(other.path(), directory.path())) {
                throw new IOException(other + " and " + directory + " both belong to server " + number + ": pass one");
            }
        }
        return new DirectoryProof(directories);
    }

    public boolean isEnoughFor(Voters voters) {
        return !voters.mayCommitWithout(directories.keySet());
    }

    /**
     * Whether enough data directories would be usable to recover every acknowledged write if the servers stopped now.
     * @throws IOException if a directory has a damaged log, or none has this zxid, which ZooKeeper has committed
     */
    boolean canProve(Voters voters, long zxid, Consumer<String> progress) throws IOException {
        // The logs are still growing, so each directory's last transaction is read before any is looked up in another
        // directory's logs.
        List<Extent> extents = new ArrayList<>();
        for (ServerDirectory directory : directories.values()) {
            extents.add(directory.extent());
        }
        if (extents.stream().noneMatch(extent -> extent.reaches(zxid))) {
            throw new IOException("the data directories " + directories.values()
                    + " lack writes that ZooKeeper has committed: pass the servers' live directories, not copies");
        }
        return !voters.mayCommitWithout(agreeing(extents, voters, progress).keySet());
    }

    /**
     * Reads from the directories what follows a zxid: the remaining transactions or a whole tree, and then a
     * {@link Source.End}.
     *
     * @param epoch the epoch of the leader that sent this zxid; -1 if there is no tree yet
     */
    public List<Source.Item> rest(Voters voters, long epoch, long zxid, Consumer<String> progress) throws IOException {
        List<Extent> extents = new ArrayList<>();
        for (ServerDirectory directory : directories.values()) {
            try {
                extents.add(directory.extent());
            } catch (IOException damaged) {
                progress.accept("not using " + directory + ": " + damaged.getMessage());
            }
        }
        Map<Long, Extent> agreeing = agreeing(extents, voters, progress);
        if (voters.mayCommitWithout(agreeing.keySet())) {
            throw new IOException("too few directories agree on one history; the others are damaged, outdated or from"
                    + " another ensemble. Start ZooKeeper and repeat the command");
        }
        List<Extent> usable =
                newest(extents).stream().filter(agreeing::containsValue).toList();
        Extent best = usable.getFirst();
        if (best.epoch() < epoch || !best.reaches(zxid)) {
            throw new IOException("the directories end at zxid 0x" + Long.toHexString(best.zxid())
                    + ", but ZooKeeper has committed 0x" + Long.toHexString(zxid)
                    + ": they are old copies, or belong to other servers");
        }
        List<byte[]> entries = best.epoch() == epoch ? best.directory().after(zxid) : List.of();
        // The expected number of transactions, since zxids are consecutive within an epoch. If the logs have a
        // different number, the server may have received some as a snapshot.
        long missing = Math.max(0, best.zxid() - Math.max(zxid, epoch << Integer.SIZE));
        List<Source.Item> items = new ArrayList<>();
        if (best.epoch() == epoch && entries.size() == missing) {
            entries.forEach(entry -> items.add(new Source.Transaction(entry)));
        } else {
            items.add(new Source.Tree(verifiedTree(usable, progress)));
        }
        items.add(new Source.End(
                "the logs of the servers " + agreeing.keySet() + " were read to their end", best.epoch()));
        return items;
    }

    /** The directories that have the last epoch and the last transaction. An older directory is never used instead. */
    private static List<Extent> newest(List<Extent> extents) {
        long epoch = extents.stream().mapToLong(Extent::epoch).max().orElse(0);
        long zxid = extents.stream()
                .mapToLong(Extent::zxid)
                .filter(last -> !DataDirectory.isEpochStart(last))
                .max()
                .orElse(0);
        return extents.stream()
                .filter(extent -> extent.epoch() == epoch && extent.zxid() >= zxid)
                .toList();
    }

    /**
     * The servers whose last transaction is also in the logs of one of the newest directories. Whole transactions are
     * compared, because two different ensembles can have the same zxids.
     */
    private static Map<Long, Extent> agreeing(List<Extent> all, Voters voters, Consumer<String> progress)
            throws IOException {
        Map<Long, Extent> servers = new TreeMap<>();
        for (Extent one : newest(all)) {
            servers.clear();
            for (Extent other : all) {
                if (other.last().equals(one.last())
                        || one.directory().has(other.last().array())) {
                    servers.put(other.directory().number().orElseThrow(), other);
                }
            }
            if (!voters.mayCommitWithout(servers.keySet())) {
                break;
            }
        }
        all.stream()
                .filter(extent -> !servers.containsValue(extent))
                .forEach(extent -> progress.accept(
                        extent.directory() + " is ignored: its last transaction is not in the newest logs"));
        return servers;
    }

    /** The first tree that passes all checks. If none does, a tree whose problem the move will report. */
    private static ForeignTree verifiedTree(List<Extent> newest, Consumer<String> progress) throws IOException {
        ServerDirectory fallback = newest.getFirst().directory();
        for (Extent extent : newest) {
            try {
                extent.directory().requireLogs();
                ForeignTree tree = extent.directory().tree(progress);
                fallback = extent.directory();
                tree.digest().requireNoDoubt();
                return tree;
            } catch (IOException damaged) {
                progress.accept("cannot verify " + extent.directory() + ": " + damaged.getMessage());
            }
        }
        fallback.requireLogs();
        return fallback.tree(line -> {}); // The tree is read again because the heap may hold only one.
    }
}
