package io.grove.tree;

/**
 * What makes a path valid, as in ZooKeeper's {@code PathUtils}. A path starts with a slash; only the root ends with
 * one. No name is empty, {@code .} or {@code ..}. Control characters, surrogates, private-use characters and U+FFF0 to
 * U+FFFF are forbidden.
 */
final class PathRules {
    private PathRules() {}

    static void check(String path) {
        if (path.isEmpty() || path.charAt(0) != '/') {
            throw new IllegalArgumentException("path '" + path + "' does not start with '/'");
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
            } else {
                checkCharacter(path, i);
            }
        }
    }

    /** Checks a single name. */
    static void checkName(String name) {
        if (name.indexOf('/') >= 0) {
            throw new IllegalArgumentException("name '" + name + "' has a '/'");
        }
        for (int i = 0; i < name.length(); i++) {
            checkCharacter(name, i);
        }
        checkName(name, 0, name.length());
    }

    private static void checkCharacter(String path, int offset) {
        char c = path.charAt(offset);
        if (isForbidden(c)) {
            throw new IllegalArgumentException(String.format(
                    "path has the forbidden character U+%04X after '%s'",
                    path.codePointAt(offset), path.substring(0, offset)));
        }
    }

    private static void checkName(String path, int start, int end) {
        int length = end - start;
        if (length == 0) {
            throw new IllegalArgumentException("path '" + path + "' has an empty name");
        }
        if (length <= 2 && path.charAt(start) == '.' && path.charAt(end - 1) == '.') {
            throw new IllegalArgumentException("path '" + path + "' has a relative name");
        }
    }

    private static boolean isForbidden(char c) {
        return c <= '\u001f' || (c >= '\u007f' && c <= '\u009f') || (c >= '\ud800' && c <= '\uf8ff') || c >= '\ufff0';
    }
}
