package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.AclOptions;
import io.grove.client.BlockingGrove;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.client.Permission;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The outcome of setting one access control list on a znode and its descendants.
 *
 * @param set the number of znodes that have the new list
 * @param failures why others lack it
 */
public record TreeLists(int set, List<GroveException> failures) {
    /**
     * Sets the lists, children before their parents, so that an interrupted run can still reach the rest. From above,
     * it leaves out the znodes of the ensemble itself, whose lists name its administrators.
     *
     * @throws GroveException for a failure that is not about one znode, with the number of lists that were set
     */
    public static TreeLists set(BlockingGrove grove, String top, Acl list) throws InterruptedException {
        boolean withSystem = Subtree.isOfTheSystem(grove.root(), top);
        Deque<String> paths = new ArrayDeque<>();
        List<GroveException> failures;
        try (CheckedScan scan = new CheckedScan(grove, top, ScanOptions.all(), ReadOptions.linearizable())) {
            scan.forEachRemaining(znode -> paths.push(znode.path()));
            Gaps gaps = withSystem ? scan.gaps() : scan.gaps().outsideTheSystem();
            failures = new ArrayList<>(gaps.failures(grove, "the ACLs there are unchanged"));
        }
        paths.removeIf(path -> !withSystem && Subtree.isOfTheSystem(grove.root(), path));
        int set = 0;
        for (String path : paths) {
            try {
                grove.setAcl(path, list, AclOptions.any());
                set++;
            } catch (GroveException e) {
                if (e.reason() == Reason.NO_AUTH) {
                    failures.add(new GroveException(
                            e.reason(), "the ACL of " + path + " is unchanged: " + e.getMessage(), Facts.ofPath(path)));
                } else if (e.reason() != Reason.NO_NODE) {
                    throw set == 0 ? e : Commits.with(e, "; ACLs that were set before: " + set);
                }
            }
        }
        return new TreeLists(set, failures);
    }

    /**
     * Overrides the ACLs as an administrator, parents before their children. A znode whose ACL hides its children lets
     * the caller read them in between. Like {@link #set}, it leaves out the znodes of the ensemble itself.
     *
     * @param reset replaces the ACL of one znode
     * @throws GroveException for the first failure, with the number of ACLs that were set
     */
    public static TreeLists reset(BlockingGrove grove, String top, Acl acl, BiConsumer<String, Acl> reset)
            throws InterruptedException {
        boolean withSystem = Subtree.isOfTheSystem(grove.root(), top);
        Deque<String> paths = new ArrayDeque<>(List.of(top));
        int set = 0;
        while (!paths.isEmpty()) {
            String path = paths.pop();
            try {
                reset.accept(path, acl);
                set++;
                children(grove, path, acl, reset).stream()
                        .map(name -> Subtree.join(path, "/" + name))
                        .filter(child -> withSystem || !Subtree.isOfTheSystem(grove.root(), child))
                        .forEach(paths::push);
            } catch (GroveException e) {
                if (set == 0 || e.reason() != Reason.NO_NODE) {
                    throw set == 0 ? e : Commits.with(e, "; ACLs that were set before: " + set);
                }
            }
        }
        return new TreeLists(set, List.of());
    }

    private static List<String> children(BlockingGrove grove, String path, Acl acl, BiConsumer<String, Acl> reset)
            throws InterruptedException {
        try {
            return grove.children(path, ReadOptions.linearizable()).names();
        } catch (GroveException e) {
            if (e.reason() != Reason.NO_AUTH) {
                throw e;
            }
        }
        List<AclEntry> readable = new ArrayList<>(acl.entries());
        readable.add(new AclEntry(Identity.CALLER, Set.of(Permission.READ)));
        reset.accept(path, new Acl(readable));
        try {
            return grove.children(path, ReadOptions.linearizable()).names();
        } finally {
            reset.accept(path, acl);
        }
    }
}
