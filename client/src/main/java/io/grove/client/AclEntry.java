package io.grove.client;

import io.grove.api.internal.text.Secrets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One entry of an ACL.
 *
 * @param identity the identity that the entry applies to
 * @param permissions the permissions that the entry grants
 */
public record AclEntry(Identity identity, Set<Permission> permissions) {
    /** Copies the set. */
    public AclEntry {
        EnumSet<Permission> copy = EnumSet.noneOf(Permission.class);
        copy.addAll(permissions);
        permissions = Collections.unmodifiableSet(copy);
    }

    /**
     * Parses {@code scheme:id:letters}, such as {@code world:anyone:r}; the id may contain colons. Throws
     * {@link IllegalArgumentException} for any other text.
     */
    public static AclEntry parse(String text) {
        int first = text.indexOf(':');
        int last = text.lastIndexOf(':');
        if (first < 1 || last == first) {
            String which = first < 0 ? Secrets.shown(text) : text.substring(0, first) + ":..."; // Omits a password.
            throw new IllegalArgumentException(
                    "'" + which + "' is not an ACL entry SCHEME:ID:PERMISSIONS, such as world:anyone:r or auth::rwcda");
        }
        EnumSet<Permission> permissions = EnumSet.noneOf(Permission.class);
        text.substring(last + 1).chars().forEach(letter -> permissions.add(Permission.ofLetter((char) letter)));
        return new AclEntry(new Identity(text.substring(0, first), text.substring(first + 1, last)), permissions);
    }

    /** {@code scheme:id:letters}. */
    @Override
    public String toString() {
        return identity + ":"
                + permissions.stream().map(p -> String.valueOf(p.letter())).collect(Collectors.joining());
    }
}
