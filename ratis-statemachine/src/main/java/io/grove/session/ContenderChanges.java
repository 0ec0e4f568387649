package io.grove.session;

import io.grove.tree.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * When a session last gained or lost a contender in each lock queue. That identifies a late or repeated {@code Lock}
 * call: the state that it has seen is older than the change. Only the queues that the session has most recently entered
 * through unary calls are listed, and all others share one zxid. A zxid may therefore be too high, which only makes a
 * client begin its acquisition again, but never too low. Immutable.
 *
 * @param othersZxid the latest change in any queue that is not listed
 * @param queues the listed queues, from the earliest change to the latest
 * @param isReplicated whether all members have this value. Snapshots below feature level 3 cannot store it, so each
 *     member has its own there, which is in neither the digest nor the footprint
 */
public record ContenderChanges(long othersZxid, List<Listed> queues, boolean isReplicated) {
    /** The value of a new session. */
    public static final ContenderChanges NONE = new ContenderChanges(0, List.of(), false);

    /** The most queues that are listed. */
    public static final int QUEUES_MAX = 256;

    /**
     * A listed queue.
     *
     * @param pathHash the CRC-32C of its path. Queues with equal hashes share their zxid
     * @param zxid its latest change
     */
    public record Listed(int pathHash, long zxid) {}

    /** Copies the list. */
    public ContenderChanges {
        queues = List.copyOf(queues);
    }

    /** The value for a session whose changes up to this zxid are unknown. */
    public static ContenderChanges unknownUpTo(long zxid) {
        return new ContenderChanges(zxid, List.of(), false);
    }

    /** The latest zxid at which the session's contenders in a queue may have changed; 0 if they never have. */
    public long latest(ZnodePath queue) {
        int index = indexOf(queue);
        return index < 0 ? othersZxid : queues.get(index).zxid();
    }

    /** Whether a queue has its own zxid. */
    public boolean lists(ZnodePath queue) {
        return indexOf(queue) >= 0;
    }

    /** This value after a unary call has added a contender to a queue. */
    public ContenderChanges afterCreation(ZnodePath queue, long zxid) {
        List<Listed> next = new ArrayList<>(queues);
        int index = indexOf(queue);
        if (index >= 0) {
            next.remove(index);
        }
        next.add(new Listed(hashOf(queue), zxid));
        long unlistedZxid = next.size() > QUEUES_MAX ? next.removeFirst().zxid() : 0;
        return new ContenderChanges(Math.max(othersZxid, unlistedZxid), next, isReplicated);
    }

    /** This value after a contender in a queue was deleted. It lists no further queue, so the state does not grow. */
    public ContenderChanges afterDeletion(ZnodePath queue, long zxid) {
        return lists(queue) ? afterCreation(queue, zxid) : new ContenderChanges(zxid, queues, isReplicated);
    }

    /** This value as a part of the replicated state. */
    public ContenderChanges replicated() {
        return new ContenderChanges(othersZxid, queues, true);
    }

    private int indexOf(ZnodePath queue) {
        int pathHash = hashOf(queue);
        int index = queues.size() - 1;
        while (index >= 0 && queues.get(index).pathHash() != pathHash) {
            index--;
        }
        return index;
    }

    /** {@link String#hashCode} would not do, because it is equal for many short names, such as "0p" and "22". */
    private static int hashOf(ZnodePath queue) {
        CRC32C checksum = new CRC32C();
        checksum.update(queue.value().getBytes(StandardCharsets.UTF_8));
        return (int) checksum.getValue();
    }
}
