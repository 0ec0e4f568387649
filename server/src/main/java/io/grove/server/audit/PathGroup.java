package io.grove.server.audit;

import io.grove.command.Change;
import io.grove.server.request.Request;
import java.util.ArrayList;
import java.util.List;

/** The changes of a command whose paths one audit record lists. */
record PathGroup(String operation, List<Change> changes) {
    private static final int PATHS_MAX = 100;

    /** A group also ends when it has this many characters. Only ZooKeeper clients can have paths that are so long. */
    private static final int CHARS_MAX = PATHS_MAX * Request.PATH_CHARS_MAX;

    /** Divides changes into groups; one empty group if there is no change. */
    static List<PathGroup> divide(String operation, List<Change> changes) {
        List<PathGroup> groups = new ArrayList<>();
        int from = 0;
        long chars = 0;
        for (int i = 0; i < changes.size(); i++) {
            if (i - from == PATHS_MAX || chars >= CHARS_MAX) {
                groups.add(new PathGroup(operation, changes.subList(from, i)));
                from = i;
                chars = 0;
            }
            chars += changes.get(i).path().length();
        }
        groups.add(new PathGroup(operation, changes.subList(from, changes.size())));
        return groups;
    }

    List<String> paths() {
        return changes.stream().map(change -> change.path().value()).toList();
    }
}
