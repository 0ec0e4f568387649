package io.grove.cli.subtree;

import io.grove.client.Acl;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A difference between two states of a znode.
 *
 * @param kind what makes the second state out of the first
 * @param path the znode
 * @param before its data in the first state, null without
 * @param after its data in the second state, null without
 * @param listBefore its access control list in the first state, if that changes
 * @param listAfter its list in the second state, if that changes or is given for a new znode
 */
public record Change(
        Kind kind,
        String path,
        byte @Nullable [] before,
        byte @Nullable [] after,
        @Nullable Acl listBefore,
        @Nullable Acl listAfter) {
    /** What happens. */
    public enum Kind {
        /** It is created. */
        CREATE,
        /** Its data is set. */
        SET,
        /** It is deleted. */
        DELETE,
        /** Its access control list is set. */
        ACL
    }

    /** A change that involves no list. */
    Change(Kind kind, String path, byte @Nullable [] before, byte @Nullable [] after) {
        this(kind, path, before, after, null, null);
    }

    static Change ofList(String path, Acl before, Acl after) {
        return new Change(Kind.ACL, path, null, null, before, after);
    }

    /**
     * What makes the second subtree out of the first, in the order of the paths below their tops. A znode that a gap of
     * one subtree may hide is left out.
     *
     * @param firstLists the access control lists of the first subtree by path
     * @param secondLists those of the second
     */
    public static List<Change> between(
            Subtree first, Map<String, Acl> firstLists, Subtree second, Map<String, Acl> secondLists) {
        List<Map.Entry<String, Change>> changes = new ArrayList<>();
        second.znodes().forEach((end, znode) -> {
            var old = first.znodes().get(end);
            if (first.lacks(end)) {
                changes.add(Map.entry(end, new Change(Kind.CREATE, znode.path(), null, znode.data())));
            } else if (old != null) {
                if (!Arrays.equals(old.data(), znode.data())) {
                    changes.add(Map.entry(end, new Change(Kind.SET, znode.path(), old.data(), znode.data())));
                }
                Acl before = firstLists.get(old.path());
                Acl after = secondLists.get(znode.path());
                if (before != null && after != null && !AccessLists.areAlike(before, after)) {
                    changes.add(Map.entry(end, ofList(znode.path(), before, after)));
                }
            }
        });
        first.znodes().forEach((end, znode) -> {
            if (second.lacks(end)) {
                changes.add(Map.entry(end, new Change(Kind.DELETE, znode.path(), znode.data(), null)));
            }
        });
        changes.sort(Map.Entry.comparingByKey());
        return changes.stream().map(Map.Entry::getValue).toList();
    }
}
