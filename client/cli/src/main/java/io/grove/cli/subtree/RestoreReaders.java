package io.grove.cli.subtree;

import io.grove.cli.subtree.Change.Kind;
import io.grove.client.Acl;
import io.grove.client.Identity;
import io.grove.client.Permission;
import io.grove.client.Root;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the readers of restored values with the policies and ACLs that have protected those values over time.
 *
 * @param source the path from which the subtree is restored
 * @param top the path at which it is restored
 * @param earlier the policies that have protected the source
 * @param now the current policy
 */
public record RestoreReaders(Root root, String source, String top, List<Grants> earlier, Grants now) {
    /** Adds the new readers of these changes. Returns the ACLs of the subtree's restored values by relative path. */
    public Map<String, Acl> addTo(Exposure exposure, Recovery recovery, List<Change> changes) {
        Map<String, List<Change>> byPath = changes.stream()
                .filter(change -> change.kind() != Kind.DELETE)
                .collect(Collectors.groupingBy(Change::path, LinkedHashMap::new, Collectors.toList()));
        Map<String, Acl> restored = new LinkedHashMap<>();
        byPath.forEach((path, own) -> {
            Acl old = Objects.requireNonNull(recovery.then().znodes().get(path)).acl();
            Set<Identity> granted = now.at(root.whole(path)).of(Permission.READ);
            boolean writesData = own.getFirst().kind() != Kind.ACL;
            if (writesData) {
                boolean isAncestor = !(path + "/").startsWith(Subtree.join(top, "/"));
                String origin = root.whole(isAncestor ? path : Subtree.join(source, Subtree.end(top, path)));
                earlier.forEach(
                        policy -> exposure.addReaders(path, policy.at(origin).of(Permission.READ), granted, old));
                exposure.addReaders(path, readers(recovery.laterAcls().getOrDefault(path, old)), granted, old);
                if (!isAncestor) {
                    restored.put(Subtree.end(top, path), old);
                }
            }
            // Also checks the intermediate state. The ACL is set before or after the commit, so in between, the old
            // data has the new ACL or vice versa.
            Acl replaced = own.getLast().aclBefore();
            if (replaced != null && writesData && AclChanges.isSetLast(replaced, old)) {
                exposure.addReaders(path, readers(old), granted, replaced);
            } else if (replaced != null) {
                exposure.addReaders(path, readers(replaced), granted, old);
            }
        });
        return restored;
    }

    private static Set<Identity> readers(Acl acl) {
        return Exposure.listed(Permission.READ, acl);
    }
}
