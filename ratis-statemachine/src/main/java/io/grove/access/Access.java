package io.grove.access;

import io.grove.access.AccessIndex.Node;
import io.grove.access.AccessIndex.Numbers;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes every authorization decision for one caller under one policy. Immutable.
 *
 * <p>At and below a closed path, a request needs a grant from one of the caller's roles, and must also pass the ACLs
 * (ROLES_ONLY_RESTRICT). Check the grant before reading the tree, so that no error reveals which znodes exist
 * (CLOSED_IS_CLOSED). The superuser passes both checks. A caller whose secret was removed passes neither
 * (REVOKED_AT_ITS_ZXID).
 */
public final class Access {
    private final AccessTable table;
    private final Caller caller;
    private final boolean isSuper;
    private final boolean isRevoked;
    private final boolean closesReported;

    /** One set of roles for each of the caller's identities that has any. */
    private final List<Numbers> roles;

    private Access(AccessTable table, Caller caller, boolean closesReported) {
        this.table = table;
        this.caller = caller;
        this.closesReported = closesReported;
        AccessIndex index = table.index();
        boolean lacksSecret = false;
        for (Identity identity : caller.identities()) {
            lacksSecret |= identity.scheme().equals(Identity.SECRET) && !index.hasSecret(identity);
        }
        isRevoked = lacksSecret;
        isSuper = !isRevoked && caller.isSuper();
        roles = isRevoked || table.roles().isEmpty() ? List.of() : rolesOf(index, caller);
    }

    /** The rights of a caller. */
    public static Access of(AccessTable table, Caller caller) {
        return new Access(table, caller, false);
    }

    private static List<Numbers> rolesOf(AccessIndex index, Caller caller) {
        List<Numbers> found = new ArrayList<>(2);
        addRoles(found, index.rolesOf(Identity.ANYONE));
        for (Identity identity : caller.identities()) {
            addRoles(found, identity.scheme().equals(Identity.IP) ? null : index.rolesOf(identity));
        }
        for (Identity network : index.networks()) {
            addRoles(found, caller.is(network) ? index.rolesOf(network) : null);
        }
        return found;
    }

    private static void addRoles(List<Numbers> found, @Nullable Numbers more) {
        if (more != null) {
            found.add(more);
        }
    }

    /**
     * The rights that the caller would have if the paths in REPORT mode, where missing grants are only recorded, were
     * closed paths.
     */
    public Access ifReportedWereClosed() {
        return new Access(table, caller, true);
    }

    public Caller caller() {
        return caller;
    }

    /** Whether the caller has presented a secret that the policy no longer has. */
    public boolean isRevoked() {
        return isRevoked;
    }

    /** Whether the policy can deny this caller anything. If not, grant checks can be skipped. */
    public boolean canDeny() {
        return isRevoked
                || (!isSuper && (table.hasClosedPaths() || closesReported))
                || !table.index().frozen().isEmpty();
    }

    /** The names of the caller's roles. */
    public SortedSet<String> roleNames() {
        SortedSet<String> names = new TreeSet<>();
        for (Numbers some : roles) {
            for (int i = 0; i < some.size(); i++) {
                names.add(table.index().name(some.number(i)));
            }
        }
        return names;
    }

    /** The names of the caller's roles, except those managed by the owners of the tenants that match the predicate. */
    public SortedSet<String> roleNamesWithout(Predicate<Tenant> some) {
        SortedSet<String> names = roleNames();
        names.removeIf(name ->
                Optional.ofNullable(table.tenantOfRole(name)).filter(some).isPresent());
        return names;
    }

    /** A key such that callers with equal keys have the same roles. Its cost does not grow with the number of roles. */
    public List<?> rolesKey() {
        return roles;
    }

    /** The tenants that the caller owns, by name. */
    public List<Tenant> ownedTenants() {
        List<Tenant> owned = new ArrayList<>();
        for (String role : table.tenants().isEmpty() ? List.<String>of() : roleNames()) {
            Tenant tenant = table.tenants().get(Tenant.nameIn(role));
            if (tenant != null && tenant.ownerRole().equals(role)) {
                owned.add(tenant);
            }
        }
        return owned;
    }

    /**
     * The tenant that contains every path at which a role lets the caller write; null if there is no such tenant. The
     * roles of {@code world:anyone} are ignored, because they say nothing about the caller's team.
     */
    public @Nullable Tenant homeTenant() {
        Tenant home = null;
        for (String name : roleNames()) {
            Role role = Objects.requireNonNull(table.roles().get(name));
            for (var grant : role.grants()) {
                if (grant.getValue() != Permission.READ.bit() && !role.members().containsKey(Identity.ANYONE)) {
                    Tenant tenant = table.tenantAt(grant.getKey().value());
                    if (tenant == null || (home != null && !home.equals(tenant))) {
                        return null;
                    }
                    home = tenant;
                }
            }
        }
        return home;
    }

    /** Whether an ACL gives a permission. That alone is not enough: the policy must grant the path, too. */
    public boolean isAllowedByAcl(Permission permission, Acl acl) {
        return !isRevoked && caller.may(permission, acl);
    }

    /** Whether the caller has a permission for the znode at a path, which has this ACL. */
    public boolean may(Permission permission, ZnodePath path, Acl acl) {
        return isAllowedByAcl(permission, acl) && isGranted(permission, path);
    }

    /** Whether the policy allows a permission at a path: the path is open, or a role has a grant. */
    public boolean isGranted(Permission permission, ZnodePath path) {
        return !isRevoked && closing(permission, path) == null && !isHidden(path);
    }

    /** Why the policy rejects a permission at a path; null if it does not. */
    public @Nullable Denial ungranted(Permission permission, ZnodePath path) {
        if (isRevoked) {
            return new Denial("the caller's secret was removed", permission, false, path);
        }
        Node closed = closing(permission, path);
        return closed == null
                ? frozen(permission, path, false)
                : new Denial(
                        closed.path() + " is a closed path, and no role of the caller grants " + permission + " at "
                                + path,
                        permission,
                        false,
                        closed.path());
    }

    /**
     * Why a tenant that is frozen for a move to another ensemble denies this access; null if none does. Even the
     * superuser's writes are denied, because they would be lost.
     */
    private @Nullable Denial frozen(Permission permission, ZnodePath path, boolean isWholeTree) {
        for (Tenant tenant : table.index().frozen()) {
            boolean isRejected = permission == Permission.READ
                    ? hides(tenant, path)
                    : path.isWithin(tenant.root())
                            || (isWholeTree && tenant.root().isWithin(path));
            if (isRejected) {
                return new Denial(tenant.whyFrozen(), permission, false, tenant.root());
            }
        }
        return null;
    }

    private boolean isHidden(ZnodePath path) {
        return !table.index().frozen().isEmpty() && frozen(Permission.READ, path, false) != null;
    }

    private boolean hides(Tenant tenant, ZnodePath path) {
        return tenant.moveState().isAway() && !isSuper && path.isWithin(tenant.root());
    }

    /**
     * Why the policy denies reading whether a znode exists, and its metadata; null if it does not. Libraries check all
     * ancestors of their znodes, so any grant at or below the path is enough.
     */
    public @Nullable Denial existsDenial(ZnodePath path) {
        if (isGranted(Permission.READ, path)) {
            return null;
        }
        Node node = table.index().find(path);
        boolean leadsToGrant = node != null
                && (firstRole(node.grantsBelow(), 1) >= 0 || firstRole(node.grants(), Permission.ALL) >= 0);
        return leadsToGrant && !isHidden(path) ? null : ungranted(Permission.READ, path);
    }

    /** Why the policy rejects a permission at a path or somewhere below it; null if it does not. */
    public @Nullable Denial ungrantedInTree(Permission permission, ZnodePath top) {
        Denial own = ungranted(permission, top);
        if (own != null) {
            return own;
        }
        boolean isGrantedBelow = isSuper || grantingRole(permission, top) != null;
        // The denial does not name the closed path: the caller may have no right to list its ancestors.
        return !isGrantedBelow && hasClosedBelow(top, permission.bit())
                ? new Denial(
                        "a closed path is below " + top + ", and no role of the caller grants " + permission + " there",
                        permission,
                        false,
                        top)
                : frozen(permission, top, true);
    }

    /**
     * The paths below {@code top} at which the caller's READ permission can differ from that of the parent: those with
     * a mode, and those at which the caller has a grant. {@link AccessTable#pathsBelow} estimates the cost.
     */
    public List<ZnodePath> readBoundariesBelow(ZnodePath top) {
        List<ZnodePath> boundaries = new ArrayList<>();
        Node start = table.index().find(top);
        Deque<Node> open = new ArrayDeque<>(start == null ? List.of() : List.of(start));
        while (!open.isEmpty()) {
            for (Node child : open.removeLast().children()) {
                if (child.mode() != PathMode.OPEN || firstRole(child.grants(), Permission.READ.bit()) >= 0) {
                    boundaries.add(child.path());
                }
                if (child.hasModeBelow() || firstRole(child.grantsBelow(), 1) >= 0) {
                    open.add(child);
                }
            }
        }
        return boundaries;
    }

    /** Whether an ACL lets the caller read a znode together with that ACL, as a backup or the history shows them. */
    public boolean isAllowedToCopy(Acl acl) {
        return isAllowedByAcl(Permission.READ, acl)
                && (isAllowedByAcl(Permission.ADMIN, acl) || !acl.hasPasswordHashes());
    }

    /**
     * Whether the caller has ADMIN on {@code /zookeeper}, which is all that a logged command requires of an
     * administrator. Members require more before they log it: see {@link #isAdministrator}.
     */
    public boolean hasAdminPermission(ZnodeTree tree) {
        return may(Permission.ADMIN, SystemPaths.ZOOKEEPER, tree);
    }

    /**
     * Whether the caller may change the policy and reset ACLs, and has all duties. ADMIN on {@code /zookeeper} counts
     * only if not everyone has it (NO_POWER_UNLESS_NAMED).
     */
    public boolean isAdministrator(ZnodeTree tree) {
        return hasAdminPermission(tree) && (isSuper || Administrators.areNamed(table, tree));
    }

    /** Whether the caller was given a duty, by a role or as an administrator. */
    public boolean isNamedFor(Duty duty, ZnodeTree tree) {
        return roleWith(duty) != null || isAdministrator(tree);
    }

    /**
     * Whether the caller has a duty. While no administrator is named, everyone has the duties until an ACL protects a
     * znode.
     */
    public boolean has(Duty duty, ZnodeTree tree) {
        return isNamedFor(duty, tree) || (hasAdminPermission(tree) && !tree.isProtected());
    }

    /**
     * Whether the caller may see the policy and the members' setup. They name nothing that is protected while no
     * administrator is named, because no path is closed then.
     */
    public boolean maySeeSetup(ZnodeTree tree) {
        return lackingInLog(Duty.OBSERVE, tree) == null;
    }

    /** Why the caller lacks a duty; null if the caller has it. */
    public @Nullable Denial lacking(Duty duty, ZnodeTree tree) {
        Denial denial = lackingInLog(duty, tree);
        return denial != null || has(duty, tree)
                ? denial
                : Administrators.operatorNeeded("ACLs protect some znodes, so the duty " + duty);
    }

    /** Why a logged command that needs a duty fails for the caller; null if it does not. */
    public @Nullable Denial lackingInLog(Duty duty, ZnodeTree tree) {
        return roleWith(duty) != null || hasAdminPermission(tree)
                ? null
                : new Denial(
                        "this needs ADMIN on " + SystemPaths.ZOOKEEPER + ", or a role with the duty " + duty,
                        Permission.ADMIN,
                        true,
                        SystemPaths.ZOOKEEPER);
    }

    /**
     * Why the caller may not set the quota of a path; null if the caller may. At, above or below a closed path this
     * needs the QUOTAS duty, because a quota can block writes to a whole subtree.
     */
    public @Nullable Denial quotaDenial(ZnodePath path, ZnodeTree tree) {
        boolean isNearClosed = closedAbove(path) != null || hasClosedBelow(path, 0);
        return isNearClosed ? lackingInLog(Duty.QUOTAS, tree) : openQuotaDenial(tree);
    }

    /**
     * Whether the caller's right to set quotas rests only on the open ACL of {@code /zookeeper/quota}, although ACLs
     * protect some znodes. Such a caller may limit only the znodes that it administers.
     */
    public boolean setsOnlyOwnQuotas(ZnodeTree tree) {
        return tree.isProtected()
                && !isNamedFor(Duty.QUOTAS, tree)
                && Access.of(table, Caller.ANONYMOUS).may(Permission.ADMIN, SystemPaths.QUOTA, tree);
    }

    /** Why the caller may not set every quota; null if the caller may. */
    @Nullable Denial quotasDenial(ZnodeTree tree) {
        Denial denial = setsOnlyOwnQuotas(tree) ? lacking(Duty.QUOTAS, tree) : quotaDenial(ZnodePath.ROOT, tree);
        return denial != null || closedAbove(ZnodePath.ROOT) != null ? denial : openQuotaDenial(tree);
    }

    /**
     * Why the caller may not set a quota that affects no closed path; null if the caller may. Without the QUOTAS duty,
     * the caller needs ADMIN on {@code /zookeeper/quota}.
     */
    private @Nullable Denial openQuotaDenial(ZnodeTree tree) {
        if (roleWith(Duty.QUOTAS) != null) {
            return null;
        }
        Denial denial = ungranted(Permission.ADMIN, SystemPaths.QUOTA);
        return denial != null || may(Permission.ADMIN, SystemPaths.QUOTA, tree)
                ? denial
                : Denial.byAcl(Permission.ADMIN, SystemPaths.QUOTA);
    }

    /** Whether the znode at a path exists, and the caller has a permission for it. */
    public boolean may(Permission permission, ZnodePath path, ZnodeTree tree) {
        Znode znode = tree.find(path);
        return znode != null && may(permission, path, znode.acl());
    }

    /** The first role of the caller with this duty; null if there is none. */
    public @Nullable String roleWith(Duty duty) {
        for (Numbers some : roles) {
            for (int i = 0; i < some.size(); i++) {
                if (duty.isIn(table.index().role(some.number(i)).duties())) {
                    return table.index().name(some.number(i));
                }
            }
        }
        return null;
    }

    /**
     * The caller's role whose grant of this permission is closest to the root, at or above a path; null if there is
     * none.
     */
    @Nullable String grantingRole(Permission permission, ZnodePath path) {
        for (Node node = table.index().root(); node != null; node = node.towards(path.value())) {
            int role = firstRole(node.grants(), permission.bit());
            if (role >= 0) {
                return table.index().name(role);
            }
        }
        return null;
    }

    /** The highest closed path at or above a path; null if there is none. */
    @Nullable ZnodePath closedAbove(ZnodePath path) {
        for (Node node = table.index().root(); node != null; node = node.towards(path.value())) {
            if (isClosed(node)) {
                return node.path();
            }
        }
        return null;
    }

    /** The highest closed path at or above a path, unless the permission is granted there. */
    private @Nullable Node closing(Permission permission, ZnodePath path) {
        if (isSuper || !canDeny()) {
            return null;
        }
        Node closed = null;
        for (Node node = table.index().root(); node != null; node = node.towards(path.value())) {
            if (firstRole(node.grants(), permission.bit()) >= 0) {
                return null;
            }
            closed = closed == null && isClosed(node) ? node : closed;
        }
        // ZooKeeper and Grove clients read the member list from the config znode, so that needs no grant.
        return closed != null && permission == Permission.READ && path.equals(SystemPaths.CONFIG) ? null : closed;
    }

    /**
     * Whether there is a closed path below {@code top} for which the caller has no grant, below {@code top}, with one
     * of these permission bits.
     */
    private boolean hasClosedBelow(ZnodePath top, int bits) {
        Node start = table.index().find(top);
        Deque<Node> open = new ArrayDeque<>(start == null ? List.of() : List.of(start));
        while (!open.isEmpty()) {
            for (Node child : open.removeLast().children()) {
                boolean isUngranted = firstRole(child.grants(), bits) < 0;
                if (isUngranted && isClosed(child)) {
                    return true;
                }
                if (isUngranted && child.hasModeBelow()) {
                    open.add(child);
                }
            }
        }
        return false;
    }

    private boolean isClosed(Node node) {
        return node.mode() == PathMode.CLOSED || (closesReported && node.mode() == PathMode.REPORT);
    }

    private int firstRole(@Nullable Numbers grants, int bits) {
        for (int i = 0; grants != null && i < roles.size(); i++) {
            int role = grants.firstOf(roles.get(i), bits);
            if (role >= 0) {
                return role;
            }
        }
        return -1;
    }
}
