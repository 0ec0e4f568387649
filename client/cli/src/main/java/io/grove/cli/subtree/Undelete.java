package io.grove.cli.subtree;

import io.grove.api.internal.undelete.UndeleteRules;
import io.grove.cli.subtree.Change.Kind;
import io.grove.cli.subtree.Recovery.Branch;
import io.grove.cli.subtree.Recovery.Listed;
import io.grove.cli.subtree.Recovery.Used;
import io.grove.client.Acl;
import io.grove.client.CreateOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.NodeKind;
import io.grove.client.Operation;
import io.grove.client.SetOptions;
import io.grove.client.Stat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The writes that restore a subtree to an earlier state. Each write is conditional on the znode that it changes. The
 * plan depends only on the two states, so planning again continues an interrupted restore.
 */
public final class Undelete {
    private final Recovery recovery;
    private final Map<String, Listed> now;
    private final Choice choice;
    private final List<Change> changes = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, Long> counters = new LinkedHashMap<>();
    private final AclChanges aclChanges = new AclChanges();
    private final Map<String, Acl> unfinishedAcls = new LinkedHashMap<>();
    private final Losses losses = new Losses();

    /**
     * What the user requests.
     *
     * @param top where the subtree is restored
     * @param isOverwriting whether existing znodes get their old data and ACLs
     * @param isPruning whether newer znodes are deleted
     */
    public record Choice(String top, boolean isOverwriting, boolean isPruning) {
        private boolean covers(String path) {
            return top.equals("/") || (path + "/").startsWith(top + "/");
        }
    }

    /**
     * Compares the earlier state with the current state.
     *
     * @throws GroveException NO_NODE if the parent of the top neither exists nor can be restored
     */
    public Undelete(Recovery recovery, Branch present, Choice choice) {
        this.recovery = recovery;
        this.now = present.znodes();
        this.choice = choice;
        // Deletions come first, so that they free up quota.
        prune();
        Set<String> filled = filled();
        Set<String> parents = new HashSet<>(Set.of(""));
        now.forEach((path, znode) -> {
            if (!isEphemeral(znode)) {
                parents.add(path);
            }
        });
        recovery.then().znodes().forEach((path, old) -> restore(path, old, filled, parents));
        advanceExistingCounters();
        losses.add(
                "quotas are not restored; 'grove quota set' sets them",
                recovery.then().quotas().stream()
                        .filter(path -> !present.quotas().contains(path))
                        .toList());
    }

    private static boolean isEphemeral(Listed listed) {
        return listed.znode().stat().kind() == NodeKind.EPHEMERAL;
    }

    private void note(String kind, String path) {
        losses.add(kind, List.of(path));
    }

    private void prune() {
        List<Listed> childrenFirst = new ArrayList<>(now.values());
        Collections.reverse(childrenFirst);
        Set<String> needed = new HashSet<>();
        for (Listed znode : childrenFirst) {
            String path = znode.znode().path();
            Listed old = recovery.then().znodes().get(path);
            boolean isNewer = choice.covers(path) && (old == null || isEphemeral(old));
            if (isNewer && choice.isPruning() && !isEphemeral(znode) && !needed.contains(path)) {
                operations.add(Plan.deletion(znode.znode()));
                changes.add(new Change(Kind.DELETE, path, znode.znode().data(), null));
                continue;
            }
            needed.add(Subtree.parent(path));
            if (isNewer && !choice.isPruning() && !isEphemeral(znode)) {
                note("newer znodes stay; --prune deletes them", path);
            } else if (isNewer && choice.isPruning() && old == null) {
                note("newer ephemerals and their ancestors stay", path);
            }
        }
    }

    /**
     * The paths of the earlier state that can be restored: omits ephemerals, and containers that the ensemble would
     * delete because they get no child.
     */
    private Set<String> filled() {
        List<Listed> childrenFirst = new ArrayList<>(recovery.then().znodes().values());
        Collections.reverse(childrenFirst);
        Set<String> filled = new HashSet<>();
        for (Listed old : childrenFirst) {
            String path = old.znode().path();
            boolean isContainer = old.znode().stat().kind() == NodeKind.CONTAINER;
            if (!isEphemeral(old)
                    && (!UndeleteRules.needsChild(isContainer, nextSequence(old)) || filled.contains(path))) {
                filled.add(path);
                filled.add(Subtree.parent(path));
            }
        }
        return filled;
    }

    private void restore(String path, Listed old, Set<String> filled, Set<String> parents) {
        Listed present = now.get(path);
        if (isEphemeral(old)) {
            if (present == null || !isEphemeral(present)) {
                note("ephemerals are never restored; their owners must create them again", path);
            }
        } else if (present != null) {
            compare(path, old, present);
        } else if (!filled.contains(path)) {
            note("empty containers are left out, because the ensemble would delete them", path);
        } else if (parents.contains(Subtree.parent(path))) {
            create(path, old);
            parents.add(path);
        } else if (path.equals(choice.top()) && !now.containsKey(Subtree.parent(path))) {
            throw new GroveException(
                    Reason.NO_NODE,
                    "the parent of " + path + " does not exist, and cannot be restored: create it first",
                    Facts.ofPath(Subtree.parent(path)));
        } else {
            note("znodes below a znode that is now ephemeral are left out", path);
        }
    }

    private void create(String path, Listed old) {
        byte[] data = old.znode().data();
        long version = version(old);
        if (version > Counters.FIRST_NUMBER_MAX) {
            note("versions of more than 15 digits restart", path);
            version = 0;
        }
        CreateOptions options = TreeCopy.options(old.znode(), old.acl()).continuing(version, 0);
        operations.add(Operation.create(path, data, options));
        changes.add(new Change(Kind.CREATE, path, null, data, null, old.acl().equals(Acl.open()) ? null : old.acl()));
        if (nextSequence(old) > 0) {
            counters.put(path, nextSequence(old));
        }
        if (old.znode().stat().ttlMs() > 0) {
            note("TTLs restart", path);
        }
    }

    private long version(Listed old) {
        Used used = recovery.used().get(old.znode().path());
        if (used == null) {
            return old.znode().stat().version();
        }
        boolean isSame =
                used.isDataKnown() && Arrays.equals(used.data(), old.znode().data());
        return UndeleteRules.firstVersion(old.znode().stat().version(), used.version(), isSame);
    }

    /**
     * The next sequence number of a restored parent. Numbers that were issued after the restored state also count as
     * used (invariant SEQUENCE_NEVER_REUSED).
     */
    private long nextSequence(Listed old) {
        Used used = recovery.used().get(old.znode().path());
        return Math.max(Counters.of(old.znode().stat()), used == null ? 0 : used.nextSequence());
    }

    private void compare(String path, Listed old, Listed present) {
        Optional<Acl> unfinished = InterimAcls.finalOf(present.acl());
        boolean isSameAcl = SubtreeAcls.areAlike(unfinished.orElse(present.acl()), old.acl());
        if (unfinished.isPresent() && isSameAcl) {
            unfinishedAcls.put(path, old.acl());
            changes.add(Change.ofAcl(path, present.acl(), old.acl()));
        }
        if (!choice.covers(path)) {
            return;
        }
        Stat stat = present.znode().stat();
        if (stat.kind() != old.znode().stat().kind()
                || stat.ttlMs() != old.znode().stat().ttlMs()) {
            note("a changed kind or TTL is not restored; delete the znode first to restore it", path);
        }
        if (isEphemeral(present)) {
            return;
        }
        byte[] data = old.znode().data();
        boolean isSameData = Arrays.equals(present.znode().data(), data);
        if (!choice.isOverwriting()) {
            if (!isSameData || !isSameAcl) {
                note("changed data and ACLs are kept; --overwrite restores them", path);
            }
            return;
        }
        if (!isSameData) {
            SetOptions unchanged = new SetOptions(OptionalLong.of(stat.version()), OptionalLong.of(stat.mzxid()));
            operations.add(Operation.set(path, data, unchanged));
            changes.add(new Change(Kind.SET, path, present.znode().data(), data));
        }
        if (!isSameAcl) {
            aclChanges.add(path, stat.aversion(), present.acl(), old.acl());
            changes.add(Change.ofAcl(path, present.acl(), old.acl()));
        }
    }

    /** A parent that a client has recreated counts from 0, so it must skip the numbers that its predecessor used. */
    private void advanceExistingCounters() {
        Map<String, Long> children = Counters.newChildren(operations);
        recovery.then().znodes().forEach((path, old) -> {
            Listed present = now.get(path);
            if (present == null
                    || isEphemeral(present)
                    || Counters.of(present.znode().stat()) >= nextSequence(old)) {
                return;
            }
            boolean isLasting = choice.covers(path) && present.znode().stat().kind() == NodeKind.PERSISTENT;
            if (isLasting || children.containsKey(path)) {
                counters.put(path, nextSequence(old));
            }
        });
    }

    /** What the writes change, in their order. */
    public List<Change> changes() {
        return changes;
    }

    /** The existing parents whose sequence numbers advance, as a sentence; empty if there are none. */
    public Optional<String> advance() {
        List<String> behind =
                counters.keySet().stream().filter(now::containsKey).toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Parents that were created again skip the used sequence numbers: " + Losses.first(behind));
    }

    /** Describes what is not restored, or remains different. */
    public List<String> losses() {
        List<String> sentences = new ArrayList<>(losses.sentences());
        sentences.addAll(recovery.unknown());
        return sentences;
    }

    /** Applies the writes. */
    public void run(Writing writing) throws InterruptedException {
        Map<String, Long> wanted = new LinkedHashMap<>(counters);
        if (writing.limits().isInParts()) {
            // With several commits, clients may add children in between, so a parent's counter must be above the used
            // numbers even before its children are restored.
            Counters.newChildren(operations)
                    .forEach((path, count) -> wanted.computeIfPresent(path, (same, next) -> next + count));
        }
        aclChanges.around(operations, wanted, writing);
        InterimAcls.set(writing.grove(), unfinishedAcls);
    }
}
