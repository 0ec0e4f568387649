package io.grove.cli.subtree;

import io.grove.cli.subtree.Change.Kind;
import io.grove.cli.subtree.Description.Content;
import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.client.ScannedZnode;
import io.grove.client.SetOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What brings the tree into a described state. Its operations are refused when another client has changed one of the
 * znodes since the plan was made.
 *
 * @param changes for people
 * @param operations one for each change
 */
public record Plan(List<Change> changes, List<Operation> operations) {

    /**
     * Compares a description with the tree.
     *
     * @param isPruning whether to delete what the description does not have below its tops. Ephemerals and znodes with
     *     a time to live stay, because they belong to running programs
     * @param acl access control list of created znodes, null for an open one
     * @throws GroveException NO_AUTH when the caller may not read a described znode, or one that may have to be deleted
     */
    public static Plan of(Description wanted, BlockingReader reader, boolean isPruning, @Nullable Acl acl)
            throws InterruptedException {
        Map<String, ScannedZnode> present = new LinkedHashMap<>();
        List<Gaps> gaps = new ArrayList<>();
        for (String top : wanted.tops()) {
            Subtree subtree = read(reader, top);
            if (subtree != null) {
                subtree.znodes().values().forEach(znode -> present.put(znode.path(), znode));
                gaps.add(subtree.gaps());
            }
        }
        for (Gaps some : gaps) {
            if (isPruning) {
                some.outsideTheSystem().refuse(reader, "--prune has to read everything, so nothing was changed");
            }
            for (String parent : wanted.znodes().keySet()) {
                if (some.isAt(parent)) {
                    requireDescribedChildren(reader, parent, wanted, present.keySet());
                }
            }
        }
        Plan plan = new Plan(new ArrayList<>(), new ArrayList<>());
        wanted.znodes().forEach((path, content) -> plan.reach(path, content, present.get(path), acl));
        if (isPruning) {
            plan.prune(present, wanted.znodes().keySet());
        }
        return plan;
    }

    /** Returns null if the top does not exist. */
    private static @Nullable Subtree read(BlockingReader reader, String top) {
        try {
            return Subtree.read(reader, top, ReadOptions.linearizable());
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_NODE) {
                throw e;
            }
            return null;
        }
    }

    /** A described child that exists but was not read would be planned as a new one. */
    private static void requireDescribedChildren(
            BlockingReader reader, String parent, Description wanted, Set<String> present) throws InterruptedException {
        for (String name : reader.children(parent)) {
            String path = Subtree.join(parent, "/" + name);
            if (wanted.znodes().containsKey(path) && !present.contains(path)) {
                throw new GroveException(
                        Reason.NO_AUTH,
                        "you may not read " + path + ", which the file describes; nothing was changed",
                        GroveException.Facts.ofPath(path));
            }
        }
    }

    private void reach(String path, Content content, @Nullable ScannedZnode present, @Nullable Acl acl) {
        if (present == null) {
            CreateOptions options = CreateOptions.persistent().withParents(CreateParents.PERSISTENT);
            changes.add(new Change(Kind.CREATE, path, null, content.data()));
            operations.add(Operation.create(path, content.data(), acl == null ? options : options.withAcl(acl)));
        } else if (content.isGiven() && !Arrays.equals(present.data(), content.data())) {
            changes.add(new Change(Kind.SET, path, present.data(), content.data()));
            operations.add(Operation.set(path, content.data(), new SetOptions(version(present), mzxid(present))));
        }
    }

    private void prune(Map<String, ScannedZnode> present, Set<String> wanted) {
        Set<String> kept = new HashSet<>();
        List<ScannedZnode> childrenFirst = new ArrayList<>(present.values());
        Collections.reverse(childrenFirst);
        for (ScannedZnode znode : childrenFirst) {
            String path = znode.path();
            if (wanted.contains(path) || kept.contains(path) || !Subtree.isLasting(znode)) {
                kept.add(Subtree.parent(path));
            } else {
                changes.add(new Change(Kind.DELETE, path, znode.data(), null));
                operations.add(deletion(znode));
            }
        }
    }

    /** Deletes a znode if it is still the same. */
    static Operation deletion(ScannedZnode znode) {
        return Operation.delete(znode.path(), new DeleteOptions(version(znode), mzxid(znode)));
    }

    private static OptionalLong version(ScannedZnode znode) {
        return OptionalLong.of(znode.stat().version());
    }

    /** The mzxid of the znode; it differs when the znode was deleted and created again. */
    private static OptionalLong mzxid(ScannedZnode znode) {
        return OptionalLong.of(znode.stat().mzxid());
    }
}
