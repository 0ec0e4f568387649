package io.grove.server.console;

import io.grove.server.pipeline.checks.Proof;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * One login of a user.
 *
 * @param id the cookie's value
 * @param user the name
 * @param authorization the authorization header for calls to the services, as clients send it
 * @param proof the identities that the credential has proven, and when they expire
 * @param token sent with each request in addition to the cookie; only the login response reveals it
 */
record Login(String id, String user, String authorization, Proof proof, String token) {
    /** The identities of a login; anonymous if the login is null. */
    static Caller proven(@Nullable Login login) {
        return login == null ? Caller.ANONYMOUS : login.proof().proven();
    }

    /**
     * Whether a credential was actually verified: the superuser's password, a secret or a token. Other passwords are
     * never wrong.
     */
    static boolean isVerified(Caller proven) {
        return proven.isSuper()
                || proven.identities().stream()
                        .anyMatch(one -> one.scheme().equals(Identity.USER)
                                || one.scheme().equals(Identity.JWT));
    }

    boolean hasToken(String given) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "login of " + user;
    }
}
