package io.grove.server.console;

import io.grove.server.pipeline.Proof;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * One login of a user.
 *
 * @param id what the cookie has
 * @param user the name
 * @param authorization what proves the identity to the services, as clients send it
 * @param proof the identities that the credential has proven, and when they expire
 * @param token what each request sends besides the cookie; only the answer to the login reveals it
 */
record Login(String id, String user, String authorization, Proof proof, String token) {
    /** The identities of a login; none without one. */
    static Caller proven(@Nullable Login login) {
        return login == null ? Caller.ANONYMOUS : login.proof().proven();
    }

    /** Whether a credential could have been wrong: the superuser's, a secret or a token, but no other password. */
    static boolean isVerified(Caller proven) {
        return proven.isSuper()
                || proven.identities().stream()
                        .anyMatch(one -> one.scheme().equals(Identity.USER)
                                || one.scheme().equals(Identity.JWT));
    }

    boolean hasToken(String given) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }

    /** Without what is secret. */
    @Override
    public String toString() {
        return "login of " + user;
    }
}
