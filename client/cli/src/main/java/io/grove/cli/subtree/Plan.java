package io.grove.cli.subtree;

import io.grove.cli.subtree.Change.Kind;
import io.grove.cli.subtree.Description.Content;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.BlockingReader;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.client.NodeKind;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.client.ScannedZnode;
import io.grove.client.SetOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations that bring the tree into a described state. They are rejected if another client has changed one of the
 * znodes since the plan was made. ACLs that the description does not specify are unchanged.
 */
public final class Plan {
    private final BlockingReader reader;
    private final Description description;
    private final Map<String, Content> wanted;
    private final @Nullable Acl defaultAcl;
    private final Caller caller;

    /** The znodes that exist now, by path. Ancestors come before their descendants. */
    private final Map<String, ScannedZnode> present = new LinkedHashMap<>();

    /** The znodes that the operations create, and their ancestors. */
    private final Set<String> provided = new HashSet<>(Set.of("", "/"));

    private final List<Change> changes = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final AclChanges aclChanges = new AclChanges();
    private final Map<String, Acl> fromClosedPaths = new LinkedHashMap<>();

    private Plan(BlockingReader reader, Description description, @Nullable Acl defaultAcl) throws InterruptedException {
        this.reader = reader;
        this.description = description;
        this.wanted = description.znodes();
        this.defaultAcl = defaultAcl;
        this.caller = new Caller(reader.whoAmI());
    }

    /**
     * Compares a description with the tree.
     * @param isPruning whether to delete the znodes below the description's paths that it does not contain. Ephemeral
     *     and TTL znodes are kept, because they belong to running applications
     * @param acl the ACL for new znodes that have none in the description; null for the open ACL
     * @throws GroveException NO_AUTH if the caller may not read a described znode, or a znode that may have to be
     *     deleted
     */
    public static Plan of(Description description, BlockingReader reader, boolean isPruning, @Nullable Acl acl)
            throws InterruptedException {
        Plan plan = new Plan(reader, description, acl);
        plan.read(description.tops(), isPruning);
        plan.planChanges();
        if (isPruning) {
            plan.prune();
        }
        return plan;
    }

    /** The planned changes. */
    public List<Change> changes() {
        return changes;
    }

    /** The znodes that get data from a closed path, with the ACLs that they will have. */
    public Map<String, Acl> fromClosedPaths() {
        return fromClosedPaths;
    }

    /** Makes the changes. */
    public void run(Writing writing) throws InterruptedException {
        aclChanges.around(operations, writing);
    }

    private void read(Set<String> tops, boolean isPruning) throws InterruptedException {
        List<Subtree> subtrees = new ArrayList<>();
        for (String top :
                tops.stream().sorted(Comparator.comparingInt(String::length)).toList()) {
            try {
                if (!present.containsKey(top)) {
                    Subtree subtree = Subtree.read(reader, top, ReadOptions.linearizable());
                    subtree.znodes().values().forEach(znode -> present.put(znode.path(), znode));
                    subtrees.add(subtree);
                }
            } catch (GroveException e) {
                if (e.reason() != Reason.NO_NODE) {
                    throw e;
                }
            }
        }
        for (Subtree subtree : subtrees) {
            if (isPruning) {
                subtree.gaps()
                        .outsideTheSystem()
                        .reject(reader, "--prune has to read everything, so nothing was changed");
            }
            for (ScannedZnode parent : subtree.znodes().values()) {
                if (subtree.gaps().isAt(parent.path()) && wanted.containsKey(parent.path())) {
                    requireDescribedChildren(parent.path());
                }
            }
        }
    }

    /** Fails if a described child exists but is unreadable, because the plan would treat it as new. */
    private void requireDescribedChildren(String parent) throws InterruptedException {
        for (String name : reader.children(parent)) {
            String path = Subtree.join(parent, "/" + name);
            if (wanted.containsKey(path) && !present.containsKey(path)) {
                throw rejected(path, "you may not read " + path + ", which the file describes");
            }
        }
    }

    private void planChanges() throws InterruptedException {
        List<ScannedZnode> listed = present.values().stream()
                .filter(znode -> wanted.getOrDefault(znode.path(), Content.ANY).acl() != null
                        || (wanted.containsKey(znode.path()) && description.isClosed(znode.path())))
                .toList();
        Map<String, Acl> acls = SubtreeAcls.read(reader, listed, ReadOptions.linearizable());
        for (Map.Entry<String, Content> entry : wanted.entrySet()) {
            String path = entry.getKey();
            Content content = entry.getValue();
            ScannedZnode znode = present.get(path);
            if (znode == null) {
                create(path, content);
                continue;
            }
            if (content.isGiven()
                    && (!Arrays.equals(znode.data(), content.data())
                            || (isContainer(znode) && znode.stat().dataLength() > 0))) {
                changes.add(new Change(Kind.SET, path, znode.data(), content.data()));
                operations.add(Operation.set(path, content.data(), new SetOptions(version(znode), mzxid(znode))));
                noteOrigin(path, content.acl() == null ? acls.get(path) : content.acl());
            }
            if (content.acl() != null) {
                planAclChange(znode, acls.get(path), resolved(content.acl()));
            }
        }
    }

    /** A container would vanish with its data and ACL, so these are set even if equal, which makes it persistent. */
    private static boolean isContainer(ScannedZnode znode) {
        return znode.stat().kind() == NodeKind.CONTAINER;
    }

    private void create(String path, Content content) throws InterruptedException {
        Acl given = content.acl();
        Acl own = given == null || caller.missesEntriesOf(given) ? given : caller.withoutHidden(given);
        String parent = Subtree.parent(path);
        // Creates a missing parent explicitly, because implicitly created ancestors would get the znode's ACL.
        if (own != null && !provided.contains(parent) && !present.containsKey(parent) && isMissing(parent)) {
            create(parent, Content.ANY);
        }
        Acl list = own == null || (SubtreeAcls.isHidden(own) && defaultAcl != null) ? defaultAcl : own;
        if (own != null && list != null && SubtreeAcls.isHidden(list)) {
            throw hidden(path, ", or give the ACL with --acl");
        }
        CreateOptions options = CreateOptions.persistent().withParents(CreateParents.PERSISTENT);
        changes.add(new Change(Kind.CREATE, path, null, content.data(), null, own == null ? null : list));
        operations.add(Operation.create(path, content.data(), list == null ? options : options.withAcl(list)));
        noteOrigin(path, list);
        String above = path;
        while (provided.add(above)) {
            above = Subtree.parent(above);
        }
    }

    private void noteOrigin(String path, @Nullable Acl acl) {
        if (description.isClosed(path)) {
            fromClosedPaths.put(path, acl == null ? Acl.open() : caller.stored(acl));
        }
    }

    private boolean isMissing(String path) throws InterruptedException {
        try {
            return !reader.exists(path, ReadOptions.linearizable()).exists();
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_AUTH) {
                throw e;
            }
            return false;
        }
    }

    private void planAclChange(ScannedZnode znode, @Nullable Acl before, Acl after) {
        if (before == null) {
            throw SubtreeAcls.changed(znode.path());
        }
        boolean mayVanish = isContainer(znode) && !after.equals(Acl.open()) && !SubtreeAcls.isHidden(after);
        if (!SubtreeAcls.areAlike(before, after) || mayVanish) {
            if (SubtreeAcls.isHidden(after)) {
                throw hidden(znode.path(), "");
            }
            changes.add(Change.ofAcl(znode.path(), before, after));
            aclChanges.add(znode.path(), znode.stat().aversion(), before, after);
        }
    }

    /** The ACL as the ensemble would store it, with the caller's authenticated identities instead of {@code auth}. */
    private Acl resolved(Acl list) {
        List<Identity> proven =
                caller.identities().stream().filter(Caller::isProven).toList();
        return new Acl(list.entries().stream()
                .flatMap(entry -> entry.identity().scheme().equals(Identity.CALLER.scheme()) && !proven.isEmpty()
                        ? proven.stream().map(identity -> new AclEntry(identity, entry.permissions()))
                        : Stream.of(entry))
                .toList());
    }

    private static GroveException hidden(String path, String alternative) {
        return rejected(
                path,
                "the ACL of " + path + " in the file lacks password hashes: run 'grove tree' with ADMIN on the original"
                        + alternative);
    }

    private static GroveException rejected(String path, String why) {
        return new GroveException(Reason.NO_AUTH, why + "; nothing was changed", Facts.ofPath(path));
    }

    private void prune() {
        Set<String> kept = new HashSet<>(provided);
        List<ScannedZnode> childrenFirst = new ArrayList<>(present.values());
        Collections.reverse(childrenFirst);
        for (ScannedZnode znode : childrenFirst) {
            String path = znode.path();
            if (wanted.containsKey(path) || kept.contains(path) || !Subtree.isLasting(reader.root(), znode)) {
                kept.add(Subtree.parent(path));
            } else {
                changes.add(new Change(Kind.DELETE, path, znode.data(), null));
                operations.add(deletion(znode));
            }
        }
    }

    /** Deletes a znode only if it is unchanged. */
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
