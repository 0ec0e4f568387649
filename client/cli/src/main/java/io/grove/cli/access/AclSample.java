package io.grove.cli.access;

import static io.grove.cli.ConnectedCommand.await;

import io.grove.cli.subtree.Subtree;
import io.grove.client.Acl;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.PageOptions;
import io.grove.client.Read;
import io.grove.client.ReadOptions;
import io.grove.client.ReadResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ACLs of a bounded part of a subtree. An application's ACLs differ by directory rather than among siblings, so the
 * walk is breadth-first, and takes only some children of each znode.
 *
 * @param paths the first path with each distinct ACL
 * @param unreadable the znodes whose ACLs do not let the caller read them
 * @param size the number of znodes in the sample
 * @param isTruncated whether children of a readable znode were omitted
 */
record AclSample(Map<Acl, String> paths, List<String> unreadable, int size, boolean isTruncated) {
    static final AclSample EMPTY = new AclSample(Map.of(), List.of(), 0, false);

    private static final int ZNODES_MAX = 1_000;
    private static final int CHILDREN_MAX = 100;

    /** Reads the sample. It has no ACLs if the top znode does not exist. */
    static AclSample of(GroveReader reader, String top) {
        Map<Acl, String> paths = new LinkedHashMap<>();
        List<String> unreadable = new ArrayList<>();
        int size = 1;
        boolean isTruncated = false;
        Deque<List<String>> pending = new ArrayDeque<>(List.of(List.of(top)));
        while (!pending.isEmpty()) {
            List<String> siblings = pending.remove();
            List<Read> reads = siblings.stream().map(Read::acl).toList();
            List<ReadResult> results =
                    await(reader.batchRead(reads, ReadOptions.linearizable())).results();
            for (int i = 0; i < siblings.size(); i++) {
                String path = siblings.get(i);
                if (results.get(i) instanceof ReadResult.GotAcl got) {
                    paths.putIfAbsent(got.acl().acl(), path);
                    int childCount = got.acl().stat().numChildren();
                    int wanted = Math.min(childCount, Math.min(CHILDREN_MAX, ZNODES_MAX - size));
                    List<String> children = wanted == 0 ? List.of() : children(reader, path, wanted);
                    if (!children.isEmpty()) {
                        pending.add(children);
                    }
                    size += children.size();
                    isTruncated |= children.size() < childCount;
                } else if (results.get(i) instanceof ReadResult.Failed failed && isDeniedByAcl(failed.why())) {
                    unreadable.add(path);
                }
            }
        }
        return new AclSample(Collections.unmodifiableMap(paths), List.copyOf(unreadable), size, isTruncated);
    }

    private static boolean isDeniedByAcl(GroveException failure) {
        return failure.reason() == Reason.NO_AUTH && !failure.metadata().containsKey("closed_path");
    }

    /** The paths of a znode's first children; empty if it was deleted, or the caller has ADMIN but not READ. */
    private static List<String> children(GroveReader reader, String path, int count) {
        try {
            return await(reader.childrenPage(path, PageOptions.first(count))).names().stream()
                    .map(name -> Subtree.join(path, "/" + name))
                    .toList();
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_NODE && e.reason() != Reason.NO_AUTH) {
                throw e;
            }
            return List.of();
        }
    }
}
