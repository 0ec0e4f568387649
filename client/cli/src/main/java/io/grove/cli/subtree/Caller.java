package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.Identity;
import io.grove.client.Permission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The identities by which the ensemble knows this client. */
public record Caller(List<Identity> identities) {

    /** Whether a list is certain to allow all of this. Entries for networks do not count. */
    public boolean may(Set<Permission> permissions, Acl list) {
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

    /** The first identity that needed a password, a certificate or the like, and that a list can name. */
    Optional<Identity> proven() {
        return identities.stream().filter(Caller::isProven).findFirst();
    }

    /** Whether {@link Identity#CALLER} represents it. No list can name the secret of a user, or a group. */
    static boolean isProven(Identity identity) {
        return !Set.of("world", "ip", "super", "secret", "group").contains(identity.scheme());
    }

    /** Whether a list lets some clients read that have no credentials. */
    static boolean isReadWithoutProof(Acl list) {
        return list.entries().stream()
                .anyMatch(entry -> entry.permissions().contains(Permission.READ) && !isProven(entry.identity()));
    }

    /** The list as the ensemble stores it, with the proven identities instead of {@link Identity#CALLER}. */
    public Acl stored(Acl list) {
        return new Acl(list.entries().stream()
                .flatMap(entry -> entry.identity().equals(Identity.CALLER)
                        ? identities.stream()
                                .filter(Caller::isProven)
                                .map(own -> new AclEntry(own, entry.permissions()))
                        : Stream.of(entry))
                .distinct()
                .toList());
    }

    /** Whether a list has entries of others whose hashes the ensemble hides, because the caller lacks ADMIN. */
    boolean missesEntriesOf(Acl list) {
        return list.entries().stream()
                .anyMatch(
                        entry -> AccessLists.isHidden(entry) && own(entry, list).isEmpty());
    }

    /** The list with the caller in each hidden entry. A caller without a proven identity leaves them out. */
    Acl withoutHidden(Acl list) {
        return new Acl(list.entries().stream()
                .flatMap(entry -> AccessLists.isHidden(entry)
                        ? own(entry, list).or(this::proven).stream()
                                .map(identity -> new AclEntry(identity, entry.permissions()))
                        : Stream.of(entry))
                .distinct()
                .toList());
    }

    /** The caller's identity with the user of a hidden entry. If such an entry gives ADMIN, its password differs. */
    private Optional<Identity> own(AclEntry hidden, Acl list) {
        String user = hidden.identity().id().substring(0, hidden.identity().id().length() - 1);
        boolean isOfAnother = list.entries().stream()
                .anyMatch(entry -> entry.identity().equals(hidden.identity())
                        && entry.permissions().contains(Permission.ADMIN));
        return identities.stream()
                .filter(identity -> !isOfAnother
                        && identity.scheme().equals("digest")
                        && identity.id().startsWith(user))
                .findFirst();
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
