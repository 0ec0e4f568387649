package io.grove.cli.subtree;

import io.grove.client.Acl;
import io.grove.client.Identity;
import java.util.regex.Pattern;

/**
 * Detects passwords and secrets that were typed instead of an identity. The ensemble would store them, and no client
 * would have that identity. The checks throw {@link IllegalArgumentException}, whose message never repeats the text.
 */
public final class TypedPasswords {
    private static final String SECRET_PREFIX = "grove-secret-";

    /** A user's secret, or a JWT. */
    private static final Pattern SECRET = Pattern.compile(SECRET_PREFIX + "[\\w-]{20,}|eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*");

    /** A user, and the padded Base64 of a hash of 16 to 64 bytes. */
    private static final Pattern HASHED =
            Pattern.compile("[^:]*:(?=.{24,88}\\z)([A-Za-z0-9+/]{4})*+([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?");

    private TypedPasswords() {}

    /** Parses an ACL in short form. */
    public static Acl acl(String text) {
        rejectSecret(text);
        Acl acl;
        try {
            acl = Acl.parse(text);
        } catch (IllegalArgumentException e) {
            throw text.contains("digest:")
                    ? new IllegalArgumentException(
                            "an ACL is SCHEME:ID:PERMISSIONS,... such as digest:USER:HASH:rwcda,world:anyone:r")
                    : e;
        }
        acl.entries().forEach(entry -> reject(entry.identity()));
        return acl;
    }

    /** Rejects a {@code digest} identity without a hash. */
    public static void reject(Identity identity) {
        if (identity.scheme().equals("digest") && !HASHED.matcher(identity.id()).matches()) {
            throw new IllegalArgumentException(
                    identity.id().endsWith(":x")
                            ? "digest:USER:x is what callers without ADMIN see in place of a hash, and names no client"
                            : "digest:USER:HASH takes the hash of the password, not the password;"
                                    + " 'grove whoami' prints it for that user");
        }
    }

    /** Redacts user secrets and tokens in a message. */
    public static String withoutSecrets(String message) {
        return SECRET.matcher(message).replaceAll("<secret>");
    }

    /** Rejects text that contains a user secret. */
    public static void rejectSecret(String text) {
        if (text.contains(SECRET_PREFIX)) {
            throw new IllegalArgumentException("a secret was given in place of a name; a user is written user:NAME");
        }
    }
}
