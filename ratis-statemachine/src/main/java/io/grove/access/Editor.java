package io.grove.access;

import io.grove.access.EditRejectedException.Kind;
import io.grove.collection.PersistentSortedMap;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The policy while edits are applied to it. */
final class Editor {
    private PersistentSortedMap<String, List<Secret>> users;
    private PersistentSortedMap<String, Role> roles;
    private PersistentSortedMap<ZnodePath, PathMode> paths;

    private PersistentSortedMap<String, Tenant> tenants;

    /**
     * Removed users that still have to be removed from their roles. They are collected so that consecutive removals
     * need only one pass over the roles.
     */
    private final Set<Identity> removed = new TreeSet<>();

    private int index;

    Editor(AccessTable table) {
        users = table.users();
        roles = table.roles();
        paths = table.paths();
        tenants = table.tenants();
    }

    AccessTable apply(List<AccessEdit> edits, long version) throws EditRejectedException {
        for (index = 0; index < edits.size(); index++) {
            apply(edits.get(index), version);
        }
        unbindRemoved();
        index = Math.max(0, edits.size() - 1);
        checkTenants();
        return new AccessTable(version, users, roles, paths, tenants);
    }

    private void apply(AccessEdit edit, long version) throws EditRejectedException {
        switch (edit) {
            case AccessEdit.AddUser(String user) -> addUser(user);
            case AccessEdit.RemoveUser(String user) -> removeUser(user);
            case AccessEdit.AddSecret(String user, Secret secret) -> addSecret(user, secret);
            case AccessEdit.RemoveSecret(String user, String id) -> removeSecret(user, id);
            case AccessEdit.AddRole(String name) ->
                roles = roles.containsKey(name) ? roles : roles.plus(name, Role.EMPTY);
            case AccessEdit.RemoveRole(String name) -> {
                role(name);
                roles = roles.minus(name);
            }
            case AccessEdit.SetGrant grant -> setGrant(grant);
            case AccessEdit.Bind(String name, Identity member) -> bind(name, member);
            case AccessEdit.Unbind(String name, Identity member) -> unbind(name, member);
            case AccessEdit.SetDuties(String name, int duties) -> {
                Role role = role(name);
                roles = roles.plus(name, new Role(role.members(), role.grants(), duties));
            }
            case AccessEdit.SetMode set -> setMode(set);
            case AccessEdit.SetTenant(Tenant tenant) -> setTenant(tenant, version);
            case AccessEdit.RemoveTenant(String name) -> removeTenant(name);
        }
    }

    private void setTenant(Tenant tenant, long version) throws EditRejectedException {
        Tenant old = tenants.get(tenant.name());
        if (old != null && !old.root().equals(tenant.root())) {
            throw new EditRejectedException(
                    Kind.EXISTS, index, "the tenant " + old.name() + " exists, with the root " + old.root());
        }
        // The zxid at which the tenant was added. An edit that is loaded from a snapshot carries the original value.
        long since = old != null ? old.sinceZxid() : tenant.sinceZxid() != 0 ? tenant.sinceZxid() : version;
        tenants = tenants.plus(tenant.name(), (old == null ? tenant : changed(old, tenant)).since(since));
    }

    private void removeTenant(String name) throws EditRejectedException {
        require(tenants.containsKey(name), Kind.MISSING, "there is no tenant " + name);
        requireServed(Objects.requireNonNull(tenants.get(name)));
        tenants = tenants.minus(name);
    }

    /**
     * Returns the updated tenant. It keeps the old move state if the edit carries none, as a client's edit does not.
     * Such an edit must not unfreeze a tenant whose znodes are outdated or incomplete because of a move.
     */
    private Tenant changed(Tenant old, Tenant next) throws EditRejectedException {
        if (!next.moveState().equals(MoveState.NONE)) {
            return next;
        }
        if (!next.isFrozen()) {
            requireServed(old);
        }
        return new Tenant(next.name(), next.root(), next.limits(), next.isFrozen(), old.moveState());
    }

    private void requireServed(Tenant tenant) throws EditRejectedException {
        require(
                !tenant.moveState().isAway(),
                Kind.LIMIT,
                tenant.whyFrozen() + ": see `grove tenant move`, `unfreeze` and `discard`");
    }

    /**
     * Checks, after all edits, that each tenant has its owner role, and a root that has the mode REPORT or CLOSED and
     * overlaps no other tenant.
     */
    private void checkTenants() throws EditRejectedException {
        Map<ZnodePath, Tenant> byRoot = new LinkedHashMap<>();
        for (Map.Entry<String, Tenant> entry : tenants) {
            Tenant tenant = entry.getValue();
            requireApart(tenant, byRoot.put(tenant.root(), tenant));
            require(
                    roles.containsKey(tenant.ownerRole()),
                    Kind.LIMIT,
                    "the tenant " + tenant.name() + " needs the role " + tenant.ownerRole() + " for its owners");
            require(
                    paths.containsKey(tenant.root()),
                    Kind.LIMIT,
                    tenant.root() + " is the root of the tenant " + tenant.name() + ", so it cannot be an open path");
        }
        for (Tenant tenant : byRoot.values()) {
            for (ZnodePath above = tenant.root().parent(); !above.isRoot(); above = above.parent()) {
                requireApart(tenant, byRoot.get(above));
            }
        }
    }

    private void requireApart(Tenant tenant, @Nullable Tenant outer) throws EditRejectedException {
        if (outer != null) {
            throw new EditRejectedException(
                    Kind.LIMIT,
                    index,
                    "the tenant " + tenant.name() + " at " + tenant.root() + " would be within the tenant "
                            + outer.name() + " at " + outer.root());
        }
    }

    private void addUser(String user) throws EditRejectedException {
        require(!users.containsKey(user), Kind.EXISTS, "the user " + user + " already exists");
        if (removed.contains(new Identity(Identity.USER, user))) {
            unbindRemoved();
        }
        users = users.plus(user, List.of());
    }

    private void removeUser(String user) throws EditRejectedException {
        secretsOf(user);
        users = users.minus(user);
        removed.add(new Identity(Identity.USER, user));
    }

    private void addSecret(String user, Secret secret) throws EditRejectedException {
        List<Secret> secrets = new ArrayList<>(secretsOf(user));
        require(
                secrets.stream().noneMatch(other -> other.id().equals(secret.id())),
                Kind.EXISTS,
                "the user " + user + " already has the secret " + secret.id());
        require(
                secrets.size() < Secret.PER_USER_MAX,
                Kind.LIMIT,
                "the user " + user + " has " + Secret.PER_USER_MAX + " secrets: remove one first");
        secrets.add(secret);
        users = users.plus(user, List.copyOf(secrets));
    }

    private void removeSecret(String user, String id) throws EditRejectedException {
        List<Secret> secrets = new ArrayList<>(secretsOf(user));
        boolean existed = secrets.removeIf(secret -> secret.id().equals(id));
        require(existed, Kind.MISSING, "the user " + user + " has no secret " + id);
        users = users.plus(user, List.copyOf(secrets));
    }

    private void bind(String name, Identity member) throws EditRejectedException {
        Role role = role(name);
        if (member.scheme().equals(Identity.USER)) {
            secretsOf(member.id());
        }
        roles = roles.plus(name, role.withMembers(role.members().plus(member, true)));
    }

    private void unbind(String name, Identity member) throws EditRejectedException {
        Role role = role(name);
        require(
                role.members().containsKey(member),
                Kind.MISSING,
                member.masked() + " is not a member of the role " + name);
        roles = roles.plus(name, role.withMembers(role.members().minus(member)));
    }

    private void setGrant(AccessEdit.SetGrant grant) throws EditRejectedException {
        Role role = role(grant.role());
        require(
                grant.permissions() != 0 || role.grants().containsKey(grant.path()),
                Kind.MISSING,
                "the role " + grant.role() + " has no grant at " + grant.path());
        PersistentSortedMap<ZnodePath, Integer> grants = grant.permissions() == 0
                ? role.grants().minus(grant.path())
                : role.grants().plus(grant.path(), grant.permissions());
        roles = roles.plus(grant.role(), new Role(role.members(), grants, role.duties()));
    }

    private void setMode(AccessEdit.SetMode set) throws EditRejectedException {
        boolean opens = set.mode() == PathMode.OPEN;
        require(!opens || paths.containsKey(set.path()), Kind.MISSING, set.path() + " is not a closed path");
        paths = opens ? paths.minus(set.path()) : paths.plus(set.path(), set.mode());
    }

    private void unbindRemoved() {
        if (removed.isEmpty()) {
            return;
        }
        for (Map.Entry<String, Role> role : roles) {
            PersistentSortedMap<Identity, Boolean> members = role.getValue().members();
            for (Map.Entry<Identity, Boolean> member : members) {
                members = removed.contains(member.getKey()) ? members.minus(member.getKey()) : members;
            }
            roles = roles.plus(role.getKey(), role.getValue().withMembers(members));
        }
        removed.clear();
    }

    private List<Secret> secretsOf(String user) throws EditRejectedException {
        List<Secret> secrets = users.get(user);
        if (secrets == null) {
            throw new EditRejectedException(Kind.MISSING, index, "there is no user " + user);
        }
        return secrets;
    }

    private Role role(String name) throws EditRejectedException {
        Role role = roles.get(name);
        if (role == null) {
            throw new EditRejectedException(Kind.MISSING, index, "there is no role " + name);
        }
        return role;
    }

    private void require(boolean holds, Kind kind, String otherwise) throws EditRejectedException {
        if (!holds) {
            throw new EditRejectedException(kind, index, otherwise);
        }
    }
}
