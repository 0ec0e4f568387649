package io.grove.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Takes the end of an ensemble's history from the folders of its stopped servers. Each acknowledged transaction is in
 * the logs of a quorum, and so in one of these folders if the other servers are no quorum. The folder that would win an
 * election among them has all.
 *
 * @param folders by the numbers of their servers
 */
record FolderProof(SortedMap<Long, ServerFolder> folders) {
    /** Finds the servers of these folders. */
    static FolderProof of(List<ServerFolder> given, Voters voters) throws IOException {
        SortedMap<Long, ServerFolder> folders = new TreeMap<>();
        for (ServerFolder folder : given) {
            long number = folder.number().orElse(-1);
            if (!voters.servers().containsKey(number)) {
                throw new IOException("the file myid in " + folder + " is missing, or names none of the voters "
                        + voters.servers().keySet());
            }
            folders.put(number, folder);
        }
        return new FolderProof(folders);
    }

    boolean isEnoughFor(Voters voters) {
        return !voters.mayCommitWithout(folders.keySet());
    }

    /**
     * The items that follow a zxid, up to the end.
     *
     * @param epoch that of the leader which sent this zxid; -1 if there is no tree yet
     */
    List<Source.Item> rest(long epoch, long zxid, Consumer<String> progress) throws IOException {
        List<Place> places = new ArrayList<>();
        for (ServerFolder folder : folders.values()) {
            places.add(new Place(folder, folder.epoch(), folder.lastZxid()));
        }
        Place best =
                Collections.max(places, Comparator.comparingLong(Place::epoch).thenComparingLong(Place::zxid));
        // The zxid with which an epoch begins is in no log.
        if (best.epoch() < epoch || (best.zxid() < zxid && (int) zxid != 0)) {
            throw new IOException(
                    "the folders end at zxid 0x" + Long.toHexString(best.zxid()) + ", but ZooKeeper has committed 0x"
                            + Long.toHexString(zxid) + ": they are old copies, or of other servers");
        }
        List<byte[]> entries = best.epoch() == epoch ? best.folder().after(zxid) : List.of();
        // Within one epoch the zxids count the transactions. Otherwise the server may have got some as a snapshot.
        long missing = Math.max(0, best.zxid() - Math.max(zxid, epoch << Integer.SIZE));
        List<Source.Item> items = new ArrayList<>();
        if (best.epoch() == epoch && entries.size() == missing) {
            entries.forEach(entry -> items.add(new Source.Transaction(entry)));
        } else {
            items.add(new Source.Tree(best.folder().tree(progress)));
        }
        items.add(new Source.End(
                "the logs of the servers " + folders.keySet() + " were read to their end", best.epoch()));
        return items;
    }

    private record Place(ServerFolder folder, long epoch, long zxid) {}
}
