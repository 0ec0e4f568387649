package io.grove.cli.subtree;

import io.grove.cli.subtree.Change.Kind;
import io.grove.client.AccessPolicy;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.Root;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the data that a restore would make readable to more clients. To read, a client needs both a role's grant and an
 * ACL entry. So data is not exposed if everyone with a grant after the restore, or everyone in the ACL after the
 * restore, was already admitted by the earlier policy or ACL.
 *
 * @param source the path from which the subtree is restored
 * @param top the path at which it is restored
 * @param policies the policies that have protected the source, with the current policy last
 * @param caller the caller's identities, which are not new readers because the caller has read the history
 */
public record Exposure(Root root, String source, String top, List<AccessPolicy> policies, List<Identity> caller) {
    /** A warning for each group of identities that the restore would newly allow to read data. */
    public List<String> of(Recovery recovery, List<Change> changes) {
        Map<String, List<Change>> byPath = changes.stream()
                .filter(change -> change.kind() != Kind.DELETE)
                .collect(Collectors.groupingBy(Change::path, LinkedHashMap::new, Collectors.toList()));
        List<Grants> grants = policies.stream().map(Grants::of).toList();
        Losses exposed = new Losses();
        byPath.forEach((path, own) -> {
            List<String> readers = newReaders(recovery, path, own, grants).stream()
                    .map(Exposure::name)
                    .sorted()
                    .toList();
            if (!readers.isEmpty()) {
                exposed.add("protected data becomes readable to " + Losses.first(readers), List.of(path));
            }
        });
        return exposed.sentences();
    }

    /** A reader's display name, without any password hash. */
    private static String name(Identity reader) {
        return reader.equals(Identity.ANYONE)
                ? "every client"
                : reader.toString().replaceFirst("^(digest:[^:]*):.*", "$1");
    }

    private Set<Identity> newReaders(Recovery recovery, String path, List<Change> changes, List<Grants> grants) {
        Acl old = Objects.requireNonNull(recovery.then().znodes().get(path)).acl();
        Set<Identity> granted = grants.getLast().readers(root.whole(path));
        Set<Identity> found = new HashSet<>();
        boolean writesData = changes.getFirst().kind() != Kind.ACL;
        if (writesData) {
            boolean isAncestor = !(path + "/").startsWith(Subtree.join(top, "/"));
            String origin = root.whole(isAncestor ? path : Subtree.join(source, Subtree.end(top, path)));
            grants.forEach(policy -> found.addAll(beyond(policy.readers(origin), granted, readers(old))));
            found.addAll(beyond(readers(recovery.laterAcls().getOrDefault(path, old)), granted, readers(old)));
        }
        Acl replaced = changes.getLast().aclBefore();
        if (replaced != null) {
            // Also checks the intermediate state. The ACL is set before or after the commit, so in between, the old
            // data has the new ACL or vice versa.
            found.addAll(
                    writesData && AclChanges.isSetLast(replaced, old)
                            ? beyond(readers(old), granted, readers(replaced))
                            : beyond(readers(replaced), granted, readers(old)));
        }
        return found;
    }

    /**
     * The identities that can read with these grants and ACL entries, but that an earlier policy or ACL did not admit.
     */
    private Set<Identity> beyond(Set<Identity> admitted, Set<Identity> granted, Set<Identity> listed) {
        Set<Identity> byGrant = others(granted, admitted);
        Set<Identity> byAcl = others(listed, admitted);
        if (admitted.contains(Identity.ANYONE) || byGrant.isEmpty() || byAcl.isEmpty()) {
            return Set.of();
        }
        return byAcl.contains(Identity.ANYONE) ? byGrant : byAcl;
    }

    private Set<Identity> others(Set<Identity> readers, Set<Identity> admitted) {
        return readers.stream()
                .filter(reader -> !admitted.contains(reader) && !(Caller.isProven(reader) && caller.contains(reader)))
                .collect(Collectors.toSet());
    }

    private static Set<Identity> readers(Acl acl) {
        return acl.entries().stream()
                .filter(entry -> entry.permissions().contains(Permission.READ))
                .map(AclEntry::identity)
                .collect(Collectors.toSet());
    }

    /** A policy's path modes, and the role members with a read grant, by path. */
    private record Grants(Map<String, PathMode> modes, Map<String, Set<Identity>> members) {
        static Grants of(AccessPolicy policy) {
            Map<String, Set<Identity>> members = new LinkedHashMap<>();
            policy.roles()
                    .values()
                    .forEach(role -> role.grants().forEach((path, permissions) -> {
                        if (permissions.contains(Permission.READ)) {
                            members.computeIfAbsent(path, first -> new HashSet<>())
                                    .addAll(role.members());
                        }
                    }));
            return new Grants(policy.paths(), members);
        }

        Set<Identity> readers(String path) {
            Set<Identity> readers = new HashSet<>();
            boolean isClosed = false;
            for (String above = path; !above.isEmpty(); above = Subtree.parent(above)) {
                readers.addAll(members.getOrDefault(above, Set.of()));
                isClosed |= modes.get(above) == PathMode.CLOSED;
            }
            return isClosed ? readers : Set.of(Identity.ANYONE);
        }
    }
}
