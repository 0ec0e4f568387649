package io.grove.client;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rejects secrets in arguments that error messages quote, such as addresses and file names. */
final class MisplacedSecrets {
    /** A query, parameters, or the rest of a password with a slash, followed by a host. */
    private static final Pattern NOT_A_ROOT = Pattern.compile("\\?|[;&\\s].*=|@.*:[0-9]");

    private MisplacedSecrets() {}

    /** Throws {@link IllegalArgumentException} if the root in a server list is followed by what a URL could have. */
    static void rejectInRoot(String root) {
        if (NOT_A_ROOT.matcher(root).find()) {
            throw new IllegalArgumentException(
                    "an address must be host:port or host:port/root, without parameters; set credentials separately");
        }
    }

    /** Throws {@link IllegalArgumentException} if the text may contain a password or a token. */
    static void rejectInAddress(String text) {
        // A host name may start like a user's secret, but is then followed by a port.
        boolean hasSecret = text.contains(UserSecret.PREFIX) && !text.matches(".*:\\d+");
        if (hasSecret || text.contains("@") || text.contains("?")) {
            throw new IllegalArgumentException(
                    "an address must be host:port, without a user, a secret or a query; set credentials separately");
        }
    }

    /** Throws {@link IllegalArgumentException} if the path is the content of a file instead of its name. */
    static void rejectInFileName(@Nullable Path file) {
        String name = String.valueOf(file);
        if (name.contains("-----BEGIN") || name.startsWith("eyJ") || name.startsWith("digest:")) {
            throw new IllegalArgumentException(
                    "the name of a file is expected, not a key, a certificate or a credential");
        }
    }
}
