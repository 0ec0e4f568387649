package io.grove.server.write;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.lock.QueueEntry;
import io.grove.command.Command;
import io.grove.server.time.Ticker;
import io.grove.tree.CreateMode;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the second half of a lock handover: the session that has just released an exclusive lock queues for it
 * again, behind another contender. It cannot get the lock before the next release, so its create may wait to share a
 * log entry with that release. A busy lock then needs one entry per handover instead of two. Reads that the same
 * session sends meanwhile wait too, because a session's requests are ordered. Not thread-safe.
 */
final class Requeues {
    /** How long a requeue waits for another command at most. */
    static final long WAIT_MS = 5;

    /** A create that comes later than this after the release is not part of the handover. */
    static final long HANDOVER_MS = 50;

    /** The next holder's release may arrive before the previous holder's requeue. */
    private static final int RELEASES_KEPT = 2;

    /** Limits the work for a long queue. */
    private static final int CHILDREN_EXAMINED = 16;

    private final Ticker ticker;
    private final Deque<Release> releases = new ArrayDeque<>();

    private record Release(SessionId holder, ZnodePath queue, long nanos) {
        /** Whether the former holder joins the same queue with this command. */
        boolean isFollowedBy(Command.Create create) {
            return create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL
                    && holder.equals(create.owner())
                    && create.path().lastIndexOf('/') == queue.value().length()
                    && create.path().startsWith(queue.value());
        }
    }

    Requeues(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Notes a command that is about to be proposed. Each release is followed by at most one requeue. */
    void record(Command command, ZnodeTree tree) {
        if (command instanceof Command.Delete delete) {
            recordIfRelease(delete, tree);
        } else if (command instanceof Command.Create create && !releases.isEmpty()) {
            releases.removeIf(release -> release.isFollowedBy(create));
        }
    }

    /** A release deletes the oldest contender of a lock, for which others are waiting. */
    private void recordIfRelease(Command.Delete delete, ZnodeTree tree) {
        if (delete.path().isRoot() || !isExclusive(delete.path().name(), null)) {
            return;
        }
        ZnodePath queue = delete.path().parent();
        Znode deleted = tree.find(delete.path());
        List<Znode> contenders = firstContenders(queue, tree);
        if (deleted != null
                && contenders.size() > 1
                && contenders.stream().allMatch(contender -> contender.czxid() >= deleted.czxid())) {
            if (releases.size() == RELEASES_KEPT) {
                releases.removeLast();
            }
            releases.addFirst(new Release(deleted.owner(), queue, ticker.nanos()));
        }
    }

    /**
     * Whether a command is a requeue.
     *
     * @param commandsInFlight the commands that may not be in the tree yet; each could remove a contender
     */
    boolean isRequeue(Command command, ZnodeTree tree, int commandsInFlight) {
        if (!(command instanceof Command.Create create)) {
            return false;
        }
        for (Release release : releases) {
            if (release.isFollowedBy(create)
                    && ticker.nanos() - release.nanos() < TimeUnit.MILLISECONDS.toNanos(HANDOVER_MS)) {
                String name =
                        create.path().substring(create.path().lastIndexOf('/') + 1) + "0".repeat(QueueEntry.DIGITS);
                return isExclusive(name, create.data())
                        && firstContenders(release.queue(), tree).size() > commandsInFlight;
            }
        }
        return false;
    }

    private static List<Znode> firstContenders(ZnodePath path, ZnodeTree tree) {
        Znode queue = tree.find(path);
        if (queue == null) {
            return List.of();
        }
        return StreamSupport.stream(queue.children().spliterator(), false)
                .limit(CHILDREN_EXAMINED)
                .filter(child -> child.getValue().kind() == NodeKind.EPHEMERAL
                        && QueueEntry.of(child.getKey(), null).isPresent())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Readers and the contenders of a semaphore may get the lock although others are before them. */
    private static boolean isExclusive(String name, byte @Nullable [] data) {
        return QueueEntry.of(name, null)
                        .filter(contender -> !contender.isReader() && !endsInAnotherWord(contender))
                        .isPresent()
                && LockNote.of(LockNote.head(data)).holders() == 1;
    }

    /** Whether the marker is only the end of a word, as {@code lock-} is in {@code block-}. */
    private static boolean endsInAnotherWord(QueueEntry entry) {
        int start = entry.prefix().length() - entry.marker().length();
        return start > 0
                && Character.isLetter(entry.marker().charAt(0))
                && Character.isLetter(entry.prefix().charAt(start - 1));
    }
}
