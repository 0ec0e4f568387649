package io.grove.server.write;

import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.lock.QueueEntry;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Recognizes the second half of a lock handover: the session that has just released an exclusive lock queues for it
 * again, behind another contender. It cannot get the lock before the next release, so it loses nothing if its create
 * waits to share a log entry with that release. A busy lock then needs one entry per handover instead of two.
 * Not thread-safe.
 */
final class Requeues {
    /** How long a requeue waits for another command at most. */
    static final long WAIT_MS = 5;

    /** The next holder's release may arrive before the previous holder's requeue. */
    private static final int RELEASES_KEPT = 2;

    private final Deque<Release> releases = new ArrayDeque<>();

    private record Release(SessionId session, ZnodePath queue) {}

    /** Remembers a command that releases a lock for which its session had to compete. */
    void record(CommandEnvelope envelope, ZnodeTree tree) {
        if (envelope.command() instanceof Command.Delete delete && isContended(delete.path(), tree)) {
            if (releases.size() == RELEASES_KEPT) {
                releases.removeLast();
            }
            releases.addFirst(new Release(envelope.sessionId(), delete.path().parent()));
        }
    }

    /**
     * Whether the znode is a contender whose queue has changed since it joined. That excludes a lock with a single
     * user, and a client that withdraws at once because the lock is taken.
     */
    private static boolean isContended(ZnodePath path, ZnodeTree tree) {
        if (path.isRoot() || QueueEntry.of(path.name(), null).isEmpty()) {
            return false;
        }
        Znode queue = tree.find(path.parent());
        Znode contender = queue == null ? null : queue.child(path.name());
        return queue != null && contender != null && queue.pzxid() > contender.czxid();
    }

    /**
     * Whether a command is a requeue.
     *
     * @param commandsInFlight the commands that may not be in the tree yet; each could remove a contender
     */
    boolean isRequeue(CommandEnvelope envelope, ZnodeTree tree, int commandsInFlight) {
        if (!(envelope.command() instanceof Command.Create create)
                || create.mode() != CreateMode.EPHEMERAL_SEQUENTIAL) {
            return false;
        }
        int slash = create.path().lastIndexOf('/');
        String parent = create.path().substring(0, Math.max(0, slash));
        return releases.stream()
                        .filter(release -> release.session().equals(envelope.sessionId())
                                && release.queue().value().equals(parent))
                        .map(release -> tree.find(release.queue()))
                        .anyMatch(queue -> queue != null && queue.children().size() > commandsInFlight)
                && isExclusive(create.path().substring(slash + 1), LockNote.of(LockNote.head(create.data())));
    }

    /** Readers and the contenders of a semaphore may get the lock although others are before them. */
    private static boolean isExclusive(String prefix, LockNote note) {
        return note.holders() == 1
                && QueueEntry.of(prefix + "0".repeat(QueueEntry.DIGITS), note)
                        .filter(contender -> !contender.isReader())
                        .isPresent();
    }
}
