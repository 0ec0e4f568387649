package io.grove.client.recipe;

import io.grove.client.ScannedZnode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One that holds or waits for a lock, or leads or waits to lead, as its znode says. Each contender is judged by the
 * rule of the library that has named it, so a queue has several holders where libraries ignore each other.
 *
 * @param queue path of the lock or election
 * @param znode path of the contender's znode
 * @param name its name, may be empty
 * @param isHolder whether it holds the lock, or leads
 * @param fencingToken its fencing token
 * @param session id of its session
 * @param since when it asked for the lock, by the ensemble's clock
 * @param mayHold whether it waits only for names that Grove's clients of earlier releases ignore. Such a client holds
 *     the lock, too; its znode does not show its release
 */
public record Contender(
        String queue,
        String znode,
        String name,
        boolean isHolder,
        long fencingToken,
        long session,
        Instant since,
        boolean mayHold) {

    private record Place(ScannedZnode znode, QueueEntry entry, LockNote note) {}

    /** A contender about which there is no doubt. */
    public Contender(
            String queue, String znode, String name, boolean isHolder, long fencingToken, long session, Instant since) {
        this(queue, znode, name, isHolder, fencingToken, session, since, false);
    }

    /**
     * The contenders among znodes of a scan, ordered by queue, and there as they take turns. Znodes of other kinds are
     * ignored.
     *
     * @param znodes with their data, so that names are known and contenders that share a lock
     */
    public static List<Contender> in(Iterable<ScannedZnode> znodes) {
        Map<String, List<Place>> queues = new TreeMap<>();
        for (ScannedZnode znode : znodes) {
            if (znode.stat().ephemeralOwner() != 0) {
                int slash = znode.path().lastIndexOf('/');
                LockNote note = LockNote.of(znode.data());
                QueueEntry.of(znode.path().substring(slash + 1), note)
                        .ifPresent(entry -> queues.computeIfAbsent(
                                        znode.path().substring(0, slash), queue -> new ArrayList<>())
                                .add(new Place(znode, entry, note)));
            }
        }
        List<Contender> all = new ArrayList<>();
        queues.forEach((queue, places) -> add(all, queue, places));
        return List.copyOf(all);
    }

    private static void add(List<Contender> all, String queue, List<Place> places) {
        places.sort(Comparator.comparing(Place::entry, QueueEntry.ORDER));
        Standings standings = new Standings();
        for (Place place : places) {
            ScannedZnode znode = place.znode();
            Standings.Standing standing = standings.next(place.entry(), place.note());
            all.add(new Contender(
                    queue.isEmpty() ? "/" : queue,
                    znode.path(),
                    place.note().name(),
                    standing == Standings.Standing.HOLDS,
                    znode.stat().czxid(),
                    znode.stat().ephemeralOwner(),
                    Instant.ofEpochMilli(znode.stat().ctimeMs()),
                    standing == Standings.Standing.MAY_HOLD));
        }
    }
}
