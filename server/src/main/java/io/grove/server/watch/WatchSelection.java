package io.grove.server.watch;

import io.grove.tree.ZnodePath;
import java.util.Set;

/** Selects watches of a sink. */
public sealed interface WatchSelection {
    /**
     * The watch with an id.
     *
     * @param watchId the id
     */
    record ById(long watchId) implements WatchSelection {}

    /**
     * The watches of a znode.
     *
     * @param path the znode
     * @param modes only watches with these modes, empty for every mode
     */
    record OfPath(ZnodePath path, Set<WatchMode> modes) implements WatchSelection {
        /** Copies the set. */
        public OfPath {
            modes = Set.copyOf(modes);
        }
    }

    /** All watches. */
    record All() implements WatchSelection {}

    /** Whether a watch is selected. */
    default boolean has(Watch watch) {
        return switch (this) {
            case ById(long watchId) -> watch.id() == watchId;
            case OfPath(ZnodePath path, Set<WatchMode> modes) ->
                watch.path().equals(path) && (modes.isEmpty() || modes.contains(watch.mode()));
            case All _ -> true;
        };
    }
}
