package io.grove.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/**
 * A credential that authenticates an identity.
 *
 * @param scheme {@code digest}, or the scheme of a plug-in
 * @param proof the secret in the scheme's format: {@code user:password} in UTF-8 for {@code digest}. The array is
 *     copied
 */
public record Credential(String scheme, byte[] proof) {
    /** Copies the proof. Throws {@link IllegalArgumentException} if the scheme is empty or contains a colon. */
    public Credential {
        if (scheme.isEmpty()) {
            throw new IllegalArgumentException("the scheme is empty");
        }
        if (scheme.indexOf(':') >= 0) {
            throw new IllegalArgumentException("a scheme has no ':'; the user and the password belong in the proof");
        }
        proof = proof.clone();
    }

    /**
     * A user name and password. The ensemble computes the hash that ACLs contain. Throws
     * {@link IllegalArgumentException} if the name is a {@link UserSecret}.
     */
    public static Credential digest(String user, String password) {
        Objects.requireNonNull(password, "password");
        if (user.startsWith(UserSecret.PREFIX)) {
            throw new IllegalArgumentException("the user name is a secret; the name comes first, then the secret");
        }
        return new Credential("digest", (user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Parses {@code scheme:proof}, such as {@code digest:user:password}. The scheme must be {@code digest} or a
     * plug-in's {@code x-...}. Any other scheme, which usually means that it was omitted, causes an
     * {@link IllegalArgumentException} whose message does not contain the text.
     */
    public static Credential parse(String text) {
        int colon = text.indexOf(':');
        int secret = text.indexOf(UserSecret.PREFIX);
        boolean isBehindUser = text.startsWith("digest:") && text.lastIndexOf(':', secret) > colon;
        if (secret >= 0 && !isBehindUser && !text.startsWith("x-")) {
            throw new IllegalArgumentException("a user's secret must be given as digest:NAME:SECRET");
        }
        if (!text.startsWith("digest:") && !(text.startsWith("x-") && colon > 0)) {
            throw new IllegalArgumentException(
                    "a credential must be SCHEME:PROOF with the scheme digest or x-..., such as digest:user:password");
        }
        return new Credential(
                text.substring(0, colon), text.substring(colon + 1).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a copy of the proof. */
    @Override
    public byte[] proof() {
        return proof.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Credential that && scheme.equals(that.scheme) && Arrays.equals(proof, that.proof);
    }

    @Override
    public int hashCode() {
        return scheme.hashCode() * 31 + Arrays.hashCode(proof);
    }

    /** Shows only the scheme, because the proof is secret. */
    @Override
    public String toString() {
        return scheme + ":***";
    }
}
