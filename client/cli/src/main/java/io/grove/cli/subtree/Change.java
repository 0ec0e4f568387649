package io.grove.cli.subtree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A difference between two states of a znode.
 *
 * @param kind what makes the second state out of the first
 * @param path the znode
 * @param before its data in the first state, null without
 * @param after its data in the second state, null without
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Change(Kind kind, String path, byte @Nullable [] before, byte @Nullable [] after) {
    /** What happens. */
    public enum Kind {
        /** It is created. */
        CREATE,
        /** Its data is set. */
        SET,
        /** It is deleted. */
        DELETE
    }

    /**
     * What makes the second subtree out of the first, in the order of the paths below their tops. A znode that a gap of
     * one subtree may hide is left out.
     */
    public static List<Change> between(Subtree first, Subtree second) {
        Map<String, Change> changes = new TreeMap<>();
        second.znodes().forEach((end, znode) -> {
            var old = first.znodes().get(end);
            if (first.lacks(end)) {
                changes.put(end, new Change(Kind.CREATE, znode.path(), null, znode.data()));
            } else if (old != null && !Arrays.equals(old.data(), znode.data())) {
                changes.put(end, new Change(Kind.SET, znode.path(), old.data(), znode.data()));
            }
        });
        first.znodes().forEach((end, znode) -> {
            if (second.lacks(end)) {
                changes.put(end, new Change(Kind.DELETE, znode.path(), znode.data(), null));
            }
        });
        return new ArrayList<>(changes.values());
    }
}
