package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.server.collection.Timeline;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The part of the {@link ChangeHistory} that belongs to one tenant, or to none. Guarded by the state lock. */
final class RecentChanges {
    /** Size of a change besides its path: objects and its entry here. */
    private static final long CHANGE_BYTES = 200;

    /** The size of an ACL entry, excluding its strings. */
    private static final long ACL_ENTRY_BYTES = 96;

    private final Timeline<Kept> changes = new Timeline<>();
    /** The deletions among the changes, which the tree does not show. */
    private final Timeline<Kept> deletions = new Timeline<>();

    private final long sinceZxid;
    private long bytes;

    /** The newest changes that were dropped have this zxid. */
    private long droppedZxid;

    /**
     * A change without its zxid.
     *
     * @param index its position among the changes of its command if these may belong to several tenants, otherwise 0
     */
    record Kept(Change change, int index) {}

    /** A change, with its position among those of its command. */
    record IndexedChange(long zxid, int index, Change change) {}

    /** Creates an empty history for the changes after this zxid. */
    RecentChanges(long sinceZxid) {
        this.sinceZxid = sinceZxid;
    }

    long sinceZxid() {
        return sinceZxid;
    }

    void add(long zxid, Kept kept) {
        changes.add(zxid, kept);
        if (kept.change() instanceof Change.NodeDeleted) {
            deletions.add(zxid, kept);
        }
        bytes += bytes(kept.change());
    }

    /** The zxid of the oldest change. There must be at least one. */
    long oldestZxid() {
        return changes.time(0);
    }

    Change dropOldest() {
        Change oldest = changes.value(0).change();
        droppedZxid = Math.max(droppedZxid, oldestZxid());
        changes.removeFirst();
        if (oldest instanceof Change.NodeDeleted) {
            deletions.removeFirst();
        }
        bytes -= bytes(oldest);
        return oldest;
    }

    /** Records that changes up to this zxid may be missing. */
    void missUpTo(long zxid) {
        droppedZxid = Math.max(droppedZxid, zxid);
    }

    long droppedZxid() {
        return droppedZxid;
    }

    int size() {
        return changes.size();
    }

    long bytes() {
        return bytes;
    }

    /** Number of changes, or only of deletions, after a zxid. */
    long countAfter(long zxid, boolean onlyDeletions) {
        Timeline<Kept> some = onlyDeletions ? deletions : changes;
        return (long) some.size() - some.positionFrom(zxid + 1);
    }

    /** The matching changes, or only deletions, after a zxid, in order. */
    Stream<IndexedChange> after(long zxid, boolean onlyDeletions, Predicate<Change> matches) {
        Timeline<Kept> some = onlyDeletions ? deletions : changes;
        return IntStream.range(some.positionFrom(zxid + 1), some.size())
                .filter(i -> matches.test(some.value(i).change()))
                .mapToObj(i -> new IndexedChange(
                        some.time(i), some.value(i).index(), some.value(i).change()));
    }

    static long bytes(Change change) {
        long otherAclBytes = switch (change) {
            case Change.DataChanged _ -> 0;
            case Change.OfChildren child -> bytes(child.parentAcl());
            case Change.AclChanged changed -> bytes(changed.oldAcl());
        };
        return CHANGE_BYTES + change.path().length() + bytes(change.acl()) + otherAclBytes;
    }

    /**
     * An ACL's estimated size. The object is usually shared with the tree, but is counted because the tree may drop it.
     */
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
