package io.grove.server.security;

import io.grove.access.AccessTable;
import io.grove.access.Secret;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A user's or an operator's secret that a client has given in place of a password.
 *
 * @param user the name; empty if it is not a valid user name
 * @param hash the hash of the secret, as in {@link Secret}
 */
public record ShownSecret(String user, String hash) {
    /**
     * The secret in a {@code digest} credential; null for an ordinary password. A secret anywhere in the credential
     * counts, because it must never become a part of an identity.
     */
    public static @Nullable ShownSecret in(byte[] credential) {
        String text = new String(credential, StandardCharsets.UTF_8);
        if (!text.contains(Secret.PREFIX)) {
            return null;
        }
        int colon = text.indexOf(':');
        String user = text.substring(0, Math.max(0, colon));
        boolean isValid = Identity.isName(user.replaceFirst("^" + OperatorSecret.USER_PREFIX, ""));
        return new ShownSecret(
                isValid && !user.contains(Secret.PREFIX) ? user : "",
                Sha256.hex(text.substring(colon + 1).strip()));
    }

    /** The member whose {@link OperatorSecret} this claims to be; null for a user's secret. */
    public @Nullable String member() {
        return user.startsWith(OperatorSecret.USER_PREFIX) ? user.substring(OperatorSecret.USER_PREFIX.length()) : null;
    }

    /** The identities that the secret proves under a policy; null if it proves none. */
    public @Nullable Caller provenUnder(AccessTable table) {
        // The comparison's timing leaks only the hash, from which the secret cannot be derived.
        for (Secret secret : Objects.requireNonNullElse(table.users().get(user), List.<Secret>of())) {
            if (secret.hash().equals(hash)) {
                return new Caller(List.of(new Identity(Identity.USER, user), secret.identity(user)));
            }
        }
        return null;
    }
}
