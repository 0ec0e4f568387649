package io.grove.tree;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The caller of an operation, with all known identities. Immutable. It is part of the command in the log, so that every
 * member makes the same decision.
 *
 * @param identities in the order in which they became known, without duplicates
 */
public record Caller(List<Identity> identities) {
    /** The ensemble itself, which may do everything. */
    public static final Caller ENSEMBLE = new Caller(List.of(new Identity(Identity.SUPER, "ensemble")));

    /** A member adds this identity to an administrator for one write, which then overrides the ACL of its znode. */
    public static final Identity ACL_RESET = new Identity(Identity.SUPER, "ACL reset");

    /** The anonymous caller. */
    public static final Caller ANONYMOUS = new Caller(List.of());

    /** Copies the list. */
    public Caller {
        identities = List.copyOf(identities);
    }

    /** This caller with one more identity. */
    public Caller with(Identity identity) {
        if (identities.contains(identity)) {
            return this;
        }
        List<Identity> all = new ArrayList<>(identities);
        all.add(identity);
        return new Caller(all);
    }

    /** This caller with another caller's identities added. */
    public Caller with(Caller other) {
        LinkedHashSet<Identity> all = new LinkedHashSet<>(identities);
        all.addAll(other.identities);
        return new Caller(List.copyOf(all));
    }

    /** Whether the caller passes every check. */
    public boolean isSuper() {
        for (Identity identity : identities) {
            if (identity.scheme().equals(Identity.SUPER)) {
                return true;
            }
        }
        return false;
    }

    /** The network address; empty if it is unknown. */
    public String address() {
        for (Identity identity : identities) {
            if (identity.scheme().equals(Identity.IP)) {
                return identity.id();
            }
        }
        return "";
    }

    /** Whether an ACL grants this permission to the caller. Only {@code Access} calls it. */
    public boolean may(Permission permission, Acl acl) {
        if (acl.isOpen()) {
            return true;
        }
        if (acl.entries().size() > AclSchemes.FIRST_ENTRIES_MAX) {
            return isSuper() || isInLongList(permission, acl);
        }
        for (AclEntry entry : acl.entries()) {
            if (entry.allows(permission) && is(entry.identity())) {
                return true;
            }
        }
        return isSuper();
    }

    /** Whether an identity in an ACL or a role matches this caller. */
    public boolean is(Identity listed) {
        if (listed.equals(Identity.ANYONE)) {
            return true;
        }
        boolean isNetwork = listed.scheme().equals(Identity.IP);
        for (Identity own : identities) {
            if (isNetwork
                    ? own.scheme().equals(Identity.IP) && IpRange.contains(listed.id(), own.id())
                    : own.equals(listed)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a long ACL grants this permission to the caller. Takes time linear in the entries plus the identities,
     * not in their product.
     */
    private boolean isInLongList(Permission permission, Acl acl) {
        Set<Identity> own = new LinkedHashSet<>(identities);
        own.add(Identity.ANYONE);
        Caller addresses = new Caller(identities.stream()
                .filter(identity -> identity.scheme().equals(Identity.IP))
                .toList());
        for (AclEntry entry : acl.entries()) {
            Identity listed = entry.identity();
            if (entry.allows(permission)
                    && (listed.scheme().equals(Identity.IP) ? addresses.is(listed) : own.contains(listed))) {
                return true;
            }
        }
        return false;
    }
}
