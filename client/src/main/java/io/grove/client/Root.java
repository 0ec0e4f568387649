package io.grove.client;

import io.grove.api.internal.text.PathSyntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The znode that a client sees as {@code /}, like a ZooKeeper chroot. A <em>whole</em> (absolute) path starts at the
 * top of the ensemble's tree, and a <em>relative</em> path starts at this znode. Immutable.
 *
 * @param path the root's absolute path, without a trailing slash unless it is {@code /}
 */
public record Root(String path) {
    /** No chroot: relative paths are absolute paths. */
    public static final Root NONE = new Root("/");

    /** Removes a trailing slash. Throws {@link IllegalArgumentException} for an invalid path. */
    public Root {
        if (path.length() > 1 && path.endsWith("/") && !path.endsWith("//")) {
            path = path.substring(0, path.length() - 1);
        }
        try {
            PathSyntax.check(path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the root is invalid: " + e.getMessage(), e);
        }
    }

    /**
     * Parses the root from a server list such as {@code a:4101,b:4101/billing}. One or several addresses may end in the
     * root.
     */
    static Root ofServers(String servers) {
        List<Root> named = parts(servers)
                .filter(part -> start(part) < part.length())
                .map(part -> ofEntry(part.substring(start(part))))
                .filter(root -> !root.isNone())
                .distinct()
                .toList();
        if (named.size() > 1) {
            throw new IllegalArgumentException(
                    "the servers have different roots, '" + named.getFirst() + "' and '" + named.get(1) + "'");
        }
        return named.isEmpty() ? NONE : named.getFirst();
    }

    private static Root ofEntry(String path) {
        MisplacedSecrets.rejectInRoot(path);
        return new Root(path);
    }

    /** The server list without its roots. */
    static String withoutRoots(String servers) {
        List<String> addresses =
                parts(servers).map(part -> part.substring(0, start(part))).toList();
        return addresses.isEmpty() ? servers : String.join(",", addresses);
    }

    private static Stream<String> parts(String servers) {
        return Stream.of(servers.strip().split(",")).map(String::strip);
    }

    /**
     * The index at which the root begins in one entry of a server list. A URL, or a path without an address, is not
     * split, and is later rejected as an address.
     */
    private static int start(String part) {
        int slash = part.indexOf('/');
        return slash <= 0 || part.startsWith("://", slash - 1) ? part.length() : slash;
    }

    /** Whether this is the top of the tree. */
    public boolean isNone() {
        return path.length() == 1;
    }

    /** Converts a relative path to an absolute path. Throws {@link IllegalArgumentException} for an invalid path. */
    public String whole(String relative) {
        PathSyntax.check(relative);
        if (isNone()) {
            return relative;
        }
        return relative.length() == 1 ? path : path + relative;
    }

    /** Converts an absolute path to a relative path; empty for a znode that is neither the root nor below it. */
    public Optional<String> relative(String whole) {
        if (isNone()) {
            return Optional.of(whole);
        }
        if (whole.equals(path)) {
            return Optional.of("/");
        }
        boolean isBelow = whole.startsWith(path) && whole.charAt(path.length()) == '/';
        return isBelow ? Optional.of(whole.substring(path.length())) : Optional.empty();
    }

    @Override
    public String toString() {
        return path;
    }
}
