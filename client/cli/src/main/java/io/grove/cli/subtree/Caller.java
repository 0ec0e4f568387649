package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.Identity;
import io.grove.client.Permission;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The identities by which the ensemble knows this client. */
record Caller(List<Identity> identities) {

    /** Whether a list is certain to allow all of this. Entries for networks do not count. */
    boolean may(Set<Permission> permissions, Acl list) {
        return identities.stream().anyMatch(identity -> identity.scheme().equals("super"))
                || permissions.stream()
                        .allMatch(permission -> list.entries().stream()
                                .anyMatch(entry -> entry.permissions().contains(permission) && is(entry.identity())));
    }

    private boolean is(Identity listed) {
        return listed.equals(Identity.ANYONE)
                || identities.contains(listed)
                || (listed.equals(Identity.CALLER) && proven().isPresent());
    }

    /** The first identity that needed a password, a certificate or the like. */
    Optional<Identity> proven() {
        return identities.stream().filter(Caller::isProven).findFirst();
    }

    private static boolean isProven(Identity identity) {
        return !Set.of("world", "ip", "super").contains(identity.scheme());
    }

    /** Whether a list lets some clients read that have no credentials. */
    static boolean isReadWithoutProof(Acl list) {
        return list.entries().stream()
                .anyMatch(entry -> entry.permissions().contains(Permission.READ) && !isProven(entry.identity()));
    }

    /** The identity of the caller that the fewest others share; if possible, one that the list lets read. */
    Identity narrowest(Acl list) {
        return list.entries().stream()
                .filter(entry -> entry.permissions().contains(Permission.READ))
                .map(AclEntry::identity)
                .filter(identity -> isProven(identity) && identities.contains(identity))
                .findFirst()
                .or(this::proven)
                .or(() -> identities.stream()
                        .filter(identity -> identity.scheme().equals("ip"))
                        .findFirst())
                .orElse(Identity.ANYONE);
    }
}
