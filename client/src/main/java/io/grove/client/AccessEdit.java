package io.grove.client;

import java.util.HexFormat;
import java.util.Set;

/**
 * One edit of the {@link AccessPolicy}. Names of users and roles have 1 to 63 letters, digits, '.', '-' and '_'. Later
 * versions may add kinds of edits. Immutable.
 */
public sealed interface AccessEdit {
    /** Adds a user without a secret. The user must not exist. */
    record AddUser(String user) implements AccessEdit {}

    /** Removes a user with its secrets and bindings. Its streams end with AUTH_FAILED. */
    record RemoveUser(String user) implements AccessEdit {}

    /** Adds a secret, by its {@link UserSecret#sha256()}, to a user who has fewer than two. */
    record AddSecret(String user, String sha256) implements AccessEdit {
        /** Throws {@link IllegalArgumentException} unless the hash has 64 hexadecimal digits. */
        public AddSecret {
            if (sha256.length() != 64 || !sha256.chars().allMatch(HexFormat::isHexDigit)) {
                throw new IllegalArgumentException("the SHA-256 of a secret has 64 hexadecimal digits");
            }
        }

        /** Adds this secret. The edit contains only its hash. */
        public AddSecret(String user, UserSecret secret) {
            this(user, secret.sha256());
        }
    }

    /** Removes a secret, by its {@link UserSecret#id()}. The streams that have used it end with AUTH_FAILED. */
    record RemoveSecret(String user, String id) implements AccessEdit {}

    /** Adds a role, unless it exists. */
    record AddRole(String role) implements AccessEdit {}

    /** Removes a role. */
    record RemoveRole(String role) implements AccessEdit {}

    /** Sets the permissions of a role at and below a path. Without any it removes the grant, which must exist. */
    record SetGrant(String role, String path, Set<Permission> permissions) implements AccessEdit {
        /** Copies the set. */
        public SetGrant {
            permissions = AccessPolicy.inOrder(permissions);
        }
    }

    /** Makes an identity a member of a role, unless it is one. A {@code user} must exist. */
    record Bind(String role, Identity member) implements AccessEdit {}

    /** Removes a member from a role. Its streams end, and its sessions continue on new ones. */
    record Unbind(String role, Identity member) implements AccessEdit {}

    /** Replaces the duties of a role. */
    record SetDuties(String role, Set<Duty> duties) implements AccessEdit {
        /** Copies the set. */
        public SetDuties {
            duties = AccessPolicy.inOrder(duties);
        }
    }

    /** Sets the mode of a path, which need not exist. To be opened, it must have another mode. */
    record SetMode(String path, PathMode mode) implements AccessEdit {}

    /** Adds a tenant, and creates its root if that is missing; or changes its limits and whether it is frozen. */
    record SetTenant(Tenant tenant) implements AccessEdit {}

    /** Removes a tenant. Its znodes, its roles and the mode of its root stay. */
    record RemoveTenant(String name) implements AccessEdit {}
}
