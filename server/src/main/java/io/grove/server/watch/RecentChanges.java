package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.server.collection.Timeline;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import io.grove.tree.ZnodePath;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/** The part of the {@link ChangeHistory} that belongs to one tenant, or to none. Guarded by the state lock. */
final class RecentChanges {
    /** Size of a change besides its path: objects and its entry here. */
    private static final long CHANGE_BYTES = 200;

    /** Size of an entry of an access control list besides its texts. */
    private static final long ACL_ENTRY_BYTES = 96;

    private final Timeline<Run> runs = new Timeline<>();
    private final long sinceZxid;
    private long recorded;
    private int size;
    private long bytes;

    /** The newest changes that were dropped have this zxid. */
    private long droppedZxid;

    /**
     * The changes of a command that belong to this part.
     *
     * @param places their positions among all changes of the command; empty if they are all
     * @param before number of changes that were recorded here before them
     */
    record Run(long zxid, List<Change> changes, List<Integer> places, long before, long bytes) {}

    /** A change, with its position among those of its command. */
    record Placed(long zxid, int place, Change change) {}

    /** A part that receives the changes after this zxid. */
    RecentChanges(long sinceZxid) {
        this.sinceZxid = sinceZxid;
    }

    long sinceZxid() {
        return sinceZxid;
    }

    Run add(long zxid, List<Change> changes, List<Integer> places) {
        long newBytes = 0;
        for (Change change : changes) {
            newBytes += bytes(change);
        }
        Run run = new Run(zxid, changes, places, recorded, newBytes);
        runs.add(zxid, run);
        recorded += changes.size();
        size += changes.size();
        bytes += newBytes;
        return run;
    }

    Run dropOldest() {
        Run oldest = runs.value(0);
        runs.removeFirst();
        size -= oldest.changes().size();
        bytes -= oldest.bytes();
        droppedZxid = oldest.zxid();
        return oldest;
    }

    /** Changes up to this zxid may be missing. */
    void missUpTo(long zxid) {
        droppedZxid = Math.max(droppedZxid, zxid);
    }

    long droppedZxid() {
        return droppedZxid;
    }

    int size() {
        return size;
    }

    long bytes() {
        return bytes;
    }

    /** Number of changes after a zxid. */
    long countAfter(long zxid) {
        int next = runs.placeFrom(zxid + 1);
        return next == runs.size() ? 0 : recorded - runs.value(next).before();
    }

    /** The changes after a zxid at and below a path, in order. */
    Iterator<Placed> after(long zxid, ZnodePath path) {
        return IntStream.range(runs.placeFrom(zxid + 1), runs.size())
                .mapToObj(runs::value)
                .<Placed>mapMulti((run, found) -> {
                    for (int i = 0; i < run.changes().size(); i++) {
                        Change change = run.changes().get(i);
                        if (change.path().isWithin(path)) {
                            found.accept(new Placed(
                                    run.zxid(),
                                    run.places().isEmpty() ? i : run.places().get(i),
                                    change));
                        }
                    }
                })
                .iterator();
    }

    private static long bytes(Change change) {
        long parentBytes = change instanceof Change.OfChildren child ? bytes(child.parentAcl()) : 0;
        return CHANGE_BYTES + change.path().value().length() + bytes(change.acl()) + parentBytes;
    }

    /** Usually shared with the tree, but the tree may drop it. */
    private static long bytes(Acl acl) {
        long bytes = 0;
        if (!acl.isOpen()) {
            for (AclEntry entry : acl.entries()) {
                bytes += ACL_ENTRY_BYTES
                        + entry.identity().scheme().length()
                        + entry.identity().id().length();
            }
        }
        return bytes;
    }
}
