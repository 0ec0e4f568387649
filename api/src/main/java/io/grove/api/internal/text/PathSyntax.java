package io.grove.api.internal.text;

/** Validates paths by ZooKeeper's rules, as the ensemble does. */
public final class PathSyntax {
    private PathSyntax() {}

    /** Throws {@link IllegalArgumentException} for an invalid path. */
    public static void check(String path) {
        if (path.isEmpty() || path.charAt(0) != '/') {
            throw new IllegalArgumentException("path '" + Secrets.shown(path) + "' does not start with '/'");
        }
        if (path.length() == 1) {
            return;
        }
        if (path.charAt(path.length() - 1) == '/') {
            throw new IllegalArgumentException("path '" + path + "' ends with '/'");
        }
        int start = 1;
        for (int i = 1; i <= path.length(); i++) {
            if (i == path.length() || path.charAt(i) == '/') {
                checkName(path, start, i);
                start = i + 1;
            } else if (isForbidden(path.charAt(i))) {
                throw new IllegalArgumentException(String.format(
                        "path has the forbidden character U+%04X after '%s'",
                        path.codePointAt(i), path.substring(0, i)));
            }
        }
    }

    private static void checkName(String path, int start, int end) {
        String name = path.substring(start, end);
        if (name.isEmpty()) {
            throw new IllegalArgumentException("path '" + path + "' has an empty name");
        }
        if (name.equals(".") || name.equals("..")) {
            throw new IllegalArgumentException("path '" + path + "' has a relative name");
        }
    }

    private static boolean isForbidden(char c) {
        return c <= '\u001f' || (c >= '\u007f' && c <= '\u009f') || (c >= '\ud800' && c <= '\uf8ff') || c >= '\ufff0';
    }
}
