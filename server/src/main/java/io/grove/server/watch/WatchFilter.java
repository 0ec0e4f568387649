package io.grove.server.watch;

import io.grove.tree.ZnodePath;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Selects the events of a watch, and their content. A one-shot watch ignores the events that it does not select, and
 * continues to wait.
 *
 * @param types only these types, empty for all
 * @param depth when present, only znodes at most this number of levels below the watched one; not negative
 * @param withStat whether events contain the znode's metadata
 * @param withData whether events contain the znode's metadata and data
 */
public record WatchFilter(Set<WatchEventType> types, OptionalInt depth, boolean withStat, boolean withData) {
    /** Selects all events, without the znode. */
    public static final WatchFilter NONE = new WatchFilter(Set.of(), OptionalInt.empty(), false, false);

    /** Copies the set. */
    public WatchFilter {
        types = Set.copyOf(types);
    }

    boolean passes(WatchEventType type, ZnodePath watched, ZnodePath changed) {
        return (types.isEmpty() || type == WatchEventType.RESYNC || types.contains(type))
                && (depth.isEmpty() || changed.depth() - watched.depth() <= depth.getAsInt());
    }
}
