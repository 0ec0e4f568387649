package io.grove.client;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * An identity in an authentication scheme.
 *
 * @param scheme {@code world}, {@code auth}, {@code digest}, {@code ip}, {@code x509}, {@code super}, or the scheme of
 *     a plug-in
 * @param id {@code anyone} for {@code world}; empty for {@code auth}; {@code user:base64(sha1(user:password))} for
 *     {@code digest}; an address, with {@code /bits} for a network, for {@code ip}; a subject's distinguished name by
 *     RFC 2253 for {@code x509}
 */
public record Identity(String scheme, String id) {
    /** Everyone. */
    public static final Identity ANYONE = new Identity("world", "anyone");

    /** In an ACL, stands for every authenticated identity of the caller who sets the ACL. */
    public static final Identity CALLER = new Identity("auth", "");

    /** Throws {@link IllegalArgumentException} if the scheme is empty or contains a colon. */
    public Identity {
        if (scheme.isEmpty() || scheme.indexOf(':') >= 0) {
            throw new IllegalArgumentException("a scheme must be a name without ':', such as digest");
        }
    }

    /** The identity that {@link Credential#digest} authenticates for the same user and password. */
    public static Identity digest(String user, String password) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-1").digest((user + ":" + password).getBytes(StandardCharsets.UTF_8));
            return new Identity("digest", user + ":" + Base64.getEncoder().encodeToString(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }

    /** {@code scheme:id}. */
    @Override
    public String toString() {
        return scheme + ":" + id;
    }
}
