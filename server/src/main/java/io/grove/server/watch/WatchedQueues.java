package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The {@link QueueHead}s, such as the holder positions of locks, that watched znodes are waiting to reach, by queue.
 * Guarded by the state lock.
 */
final class WatchedQueues {
    /** The heads of each queue, with the number of watches for each head. */
    private final Map<ZnodePath, Map<QueueHead, Integer>> byQueue = new HashMap<>();

    void add(QueueHead head) {
        byQueue.computeIfAbsent(head.queue(), queue -> new HashMap<>()).merge(head, 1, Integer::sum);
    }

    void remove(QueueHead head) {
        byQueue.computeIfPresent(head.queue(), (queue, heads) -> {
            heads.merge(head, -1, (count, less) -> count + less == 0 ? null : count + less);
            return heads.isEmpty() ? null : heads;
        });
    }

    /**
     * The queue heads that a waiting znode may have reached through these changes. Only a deletion advances a queue.
     */
    Set<QueueHead> movedBy(List<Change> changes) {
        if (byQueue.isEmpty()) {
            return Set.of();
        }
        Set<QueueHead> moved = new LinkedHashSet<>();
        for (Change change : changes) {
            if (change instanceof Change.NodeDeleted) {
                ZnodePath deleted = change.path();
                byQueue.getOrDefault(deleted.parent(), Map.of()).keySet().stream()
                        .filter(head -> deleted.name().startsWith(head.prefix()))
                        .forEach(moved::add);
            }
        }
        return Collections.unmodifiableSet(moved);
    }
}
