package io.grove.server.console;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * One login of a user.
 *
 * @param id what the cookie has
 * @param user the name
 * @param authorization what proves the identity to the services, as clients send it
 * @param isSuper whether it is the superuser
 * @param token what each request sends besides the cookie; only the answer to the login reveals it
 */
record Login(String id, String user, String authorization, boolean isSuper, String token) {
    boolean hasToken(String given) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }

    /** Without what is secret. */
    @Override
    public String toString() {
        return "login of " + user;
    }
}
