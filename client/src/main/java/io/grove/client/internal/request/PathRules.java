package io.grove.client.internal.request;

import io.grove.api.internal.text.PathSyntax;

/** The client checks paths, so that an invalid one costs neither a request nor a write number. */
public final class PathRules {
    private PathRules() {}

    /** Throws {@link IllegalArgumentException} for an invalid path. */
    public static void check(String path) {
        PathSyntax.check(path);
    }

    /**
     * The same for a path to which a number will be appended: it may end with "/", and the name is then only the
     * number.
     */
    static void checkSequential(String path) {
        check(path.endsWith("/") ? path + "0" : path);
    }

    /** The same for the path of a znode to delete. */
    static void checkDeletable(String path) {
        check(path);
        if (path.length() == 1) {
            throw new IllegalArgumentException("the root '/' can't be deleted");
        }
    }
}
