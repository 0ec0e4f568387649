package io.grove.api.internal.lock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sorts znodes into the queues of their locks and elections, and determines which contenders hold them. Not
 * thread-safe.
 *
 * @param <T> the caller's znode type
 */
public final class LockQueues<T> {
    private final Map<String, List<Queued<T>>> queues = new TreeMap<>();

    /** Whether a contender holds the lock. */
    public enum Standing {
        HOLDS,
        WAITS
    }

    /** A contender: its znode, the znode's data, and whether it holds the lock. */
    public record Judged<T>(T znode, LockNote note, Standing standing) {}

    private record Queued<T>(T znode, LockNote note, QueueEntry entry) {}

    /** Adds a znode, or ignores it if it is not a contender. */
    public void add(T znode, String path, long ephemeralOwner, byte @Nullable [] data) {
        if (ephemeralOwner != 0) {
            int slash = path.lastIndexOf('/');
            String queue = slash == 0 ? "/" : path.substring(0, slash);
            LockNote note = LockNote.of(data);
            QueueEntry.of(path.substring(slash + 1), note)
                    .ifPresent(entry -> queues.computeIfAbsent(queue, key -> new ArrayList<>())
                            .add(new Queued<>(znode, note, entry)));
        }
    }

    /** Calls the action for each queue in path order, with the contenders in queue order. */
    public void forEach(BiConsumer<String, List<Judged<T>>> action) {
        queues.forEach((path, queue) -> {
            queue.sort(Comparator.comparing(Queued::entry, QueueEntry.ORDER));
            Standings standings = new Standings();
            List<Judged<T>> judged = new ArrayList<>();
            for (Queued<T> each : queue) {
                judged.add(new Judged<>(each.znode(), each.note(), standings.next(each.entry(), each.note())));
            }
            action.accept(path, judged);
        });
    }

    /** Counts the contenders seen so far. */
    private static final class Tally {
        private int count;
        private boolean hasWriter;

        void add(QueueEntry entry) {
            count++;
            hasWriter |= !entry.isReader();
        }

        boolean admits(QueueEntry entry, int slots) {
            return entry.isReader() ? !hasWriter : count < slots;
        }
    }

    /** Evaluates one queue's contenders in order, each by the rule of the library that created it. */
    private static final class Standings {
        private final Tally all = new Tally();
        private final Map<String, Tally> byGrovePrefix = new HashMap<>();
        private final Map<String, Tally> byFamily = new HashMap<>();
        private final Set<String> kinds = new HashSet<>();

        /** Whether the next contender in the queue holds the lock. */
        Standing next(QueueEntry entry, LockNote note) {
            Tally family = byFamily.computeIfAbsent(family(entry.marker()), key -> new Tally());
            Standing standing;
            if (entry.kind().isPresent()) {
                standing = ofGrove(entry, entry.prefix().equals(QueueEntry.LOCK) ? note.holders() : 1);
            } else {
                standing = (entry.isNamedByGrove() ? all : family).admits(entry, 1) ? Standing.HOLDS : Standing.WAITS;
            }
            all.add(entry);
            family.add(entry);
            return standing;
        }

        /**
         * Whether a contender of a Grove client holds the lock. It waits for contenders with other name prefixes, and
         * for those of another kind of recipe, which are about to leave.
         */
        private Standing ofGrove(QueueEntry entry, int slots) {
            Tally same = byGrovePrefix.computeIfAbsent(entry.prefix(), key -> new Tally());
            kinds.add(entry.kind().orElseThrow());
            boolean isAdmitted = same.admits(entry, slots);
            boolean waitsForForeign = entry.isReader() ? all.hasWriter : all.count > same.count;
            same.add(entry);
            return isAdmitted && !waitsForForeign && kinds.size() == 1 ? Standing.HOLDS : Standing.WAITS;
        }

        /**
         * Maps a name marker, such as {@code __READ__}, to the marker that represents its recipe. A Curator or kazoo
         * recipe sees only the znodes with its own markers.
         */
        private static String family(String marker) {
            return switch (marker) {
                case "__READ__" -> "__WRIT__";
                case "__rlock__" -> "__lock__";
                default -> marker;
            };
        }
    }
}
