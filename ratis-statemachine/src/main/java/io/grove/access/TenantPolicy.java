package io.grove.access;

import io.grove.collection.PersistentSortedMap;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The part of a policy that moves with a tenant. */
public record TenantPolicy(AccessTable table, Tenant tenant) {
    /**
     * Returns the policy that moves: the tenant, its roles with their grants in its subtree, the path modes there, and
     * the users that these roles name.
     *
     * @param listed further identities whose users move with the tenant
     */
    public AccessTable part(Set<Identity> listed) {
        Set<Identity> named = new TreeSet<>(listed);
        PersistentSortedMap<String, Role> roles = PersistentSortedMap.empty();
        for (Map.Entry<String, Role> role : table.roles()) {
            if (moves(role)) {
                roles = roles.plus(
                        role.getKey(),
                        new Role(
                                role.getValue().members(),
                                within(role.getValue().grants()),
                                0));
                role.getValue().members().forEach((member, _) -> named.add(member));
            }
        }
        PersistentSortedMap<String, List<Secret>> users = PersistentSortedMap.empty();
        for (Identity identity : named) {
            List<Secret> secrets =
                    identity.scheme().equals(Identity.USER) ? table.users().get(identity.id()) : null;
            users = secrets == null ? users : users.plus(identity.id(), secrets);
        }
        PersistentSortedMap<ZnodePath, PathMode> paths = within(table.paths());
        for (Map.Entry<ZnodePath, PathMode> above : table.paths()) {
            if (above.getValue() == PathMode.CLOSED && tenant.root().isWithin(above.getKey())) {
                paths = paths.plus(tenant.root(), PathMode.CLOSED);
            }
        }
        return new AccessTable(
                table.version(),
                users,
                roles,
                paths,
                PersistentSortedMap.<String, Tenant>empty().plus(tenant.name(), tenant));
    }

    private boolean moves(Map.Entry<String, Role> role) {
        return role.getKey().startsWith(tenant.rolePrefix())
                || (!role.getValue().grants().isEmpty() && tenant.confines(role.getValue()));
    }

    private <V> PersistentSortedMap<ZnodePath, V> within(PersistentSortedMap<ZnodePath, V> all) {
        PersistentSortedMap<ZnodePath, V> some = PersistentSortedMap.empty();
        for (Map.Entry<ZnodePath, V> entry : all) {
            some = entry.getKey().isWithin(tenant.root()) ? some.plus(entry.getKey(), entry.getValue()) : some;
        }
        return some;
    }

    /**
     * A sentence for each role and user that the tenant's clients may need, and that its {@link #part} lacks in whole
     * or in part. Each begins with "The role NAME " or "The user NAME ".
     */
    public List<String> omissions(AccessTable part) {
        List<String> omissions = new ArrayList<>();
        Set<Identity> granted = new TreeSet<>();
        for (Map.Entry<String, Role> role : table.roles()) {
            List<Identity> members = new ArrayList<>();
            role.getValue().members().forEach((member, _) -> members.add(member));
            boolean reaches = false;
            for (Map.Entry<ZnodePath, Integer> grant : role.getValue().grants()) {
                reaches |=
                        grant.getKey().isWithin(tenant.root()) || tenant.root().isWithin(grant.getKey());
            }
            granted.addAll(reaches ? members : List.of());
            if (!tenant.confines(role.getValue())
                    && (moves(role) || reaches || members.stream().anyMatch(part::names))) {
                omissions.add("The role " + role.getKey() + " grants permissions outside of " + tenant.root()
                        + (moves(role) ? ", which are left out." : ", and is left out.") + " Its members: "
                        + members.stream().map(Identity::masked).toList() + ".");
            }
        }
        // If the tenant's root is not a closed path, no grant is needed, so any user may be a client of the tenant.
        boolean isClosed = part.paths().get(tenant.root()) == PathMode.CLOSED;
        table.users().forEach((name, secrets) -> {
            if (!part.users().containsKey(name) && (!isClosed || granted.contains(new Identity(Identity.USER, name)))) {
                omissions.add("The user " + name + " has access to " + tenant.root() + ", and is left out.");
            }
        });
        return omissions;
    }

    /** Describes what in this policy conflicts with the tenant's policy part from another ensemble. */
    public List<String> conflicts(AccessTable part) {
        List<String> conflicts = new ArrayList<>();
        for (Map.Entry<String, Role> role : table.roles()) {
            if (moves(role) || part.roles().containsKey(role.getKey())) {
                conflicts.add("the role " + role.getKey());
            }
        }
        conflictingUsers(part).forEach(name -> conflicts.add("the user " + name + " with other secrets"));
        within(table.paths()).forEach((path, mode) -> {
            if (!part.paths().containsKey(path)) {
                conflicts.add("the closed path " + path);
            }
        });
        return conflicts;
    }

    /** The users of the tenant's policy part that this policy has with other secrets. */
    public List<String> conflictingUsers(AccessTable part) {
        List<String> names = new ArrayList<>();
        part.users().forEach((name, secrets) -> {
            List<Secret> own = table.users().get(name);
            if (own != null && !hashes(own).equals(hashes(secrets))) {
                names.add(name);
            }
        });
        return names;
    }

    private static List<String> hashes(List<Secret> secrets) {
        return secrets.stream().map(Secret::hash).sorted().toList();
    }

    /**
     * The edits that add a tenant's policy from another ensemble, which must have no {@link #conflicts}. Users that
     * already exist here are not added again.
     */
    public List<AccessEdit> arrival(AccessTable part) {
        return part.edits().stream()
                .filter(edit -> !(edit instanceof AccessEdit.AddUser add
                        && table.users().containsKey(add.user())))
                .filter(edit -> !(edit instanceof AccessEdit.AddSecret add
                        && table.users().containsKey(add.user())))
                .toList();
    }

    /**
     * The edits that remove the tenant and the roles that serve only this tenant. The tenant's root stays closed, and
     * users stay.
     */
    public List<AccessEdit> removal() {
        List<AccessEdit> edits = new ArrayList<>();
        edits.add(new AccessEdit.SetTenant(tenant.in(MoveState.settled(0))));
        edits.add(new AccessEdit.RemoveTenant(tenant.name()));
        for (Map.Entry<String, Role> role : table.roles()) {
            if (moves(role) && tenant.confines(role.getValue())) {
                edits.add(new AccessEdit.RemoveRole(role.getKey()));
            }
        }
        within(table.paths()).forEach((path, mode) -> edits.add(new AccessEdit.SetMode(path, PathMode.OPEN)));
        edits.add(new AccessEdit.SetMode(tenant.root(), PathMode.CLOSED));
        return edits;
    }
}
