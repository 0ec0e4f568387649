package io.grove.server.audit;

import io.grove.command.Change;
import io.grove.server.request.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Divides the paths of a command's changes among its audit records. */
final class PathGroups {
    private static final int PATHS_MAX = 100;

    /** A group also ends when it has this many characters. Only ZooKeeper clients can have paths that are so long. */
    private static final int CHARS_MAX = PATHS_MAX * Request.PATH_CHARS_MAX;

    private PathGroups() {}

    /**
     * The paths for each record; one empty group if there is no change. A group's texts are built only when the stream
     * reaches it, because all texts together may not fit in the heap.
     */
    static Stream<List<String>> of(List<Change> changes) {
        List<List<Change>> groups = new ArrayList<>();
        int from = 0;
        long chars = 0;
        for (int i = 0; i < changes.size(); i++) {
            if (i - from == PATHS_MAX || chars >= CHARS_MAX) {
                groups.add(changes.subList(from, i));
                from = i;
                chars = 0;
            }
            chars += changes.get(i).path().length();
        }
        groups.add(changes.subList(from, changes.size()));
        return groups.stream()
                .map(group ->
                        group.stream().map(change -> change.path().value()).toList());
    }
}
