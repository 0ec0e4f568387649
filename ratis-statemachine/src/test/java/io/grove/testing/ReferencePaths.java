package io.grove.testing;

/** The rules for paths in {@link ReferenceModel}. */
final class ReferencePaths {
    private ReferencePaths() {}

    static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash == 0 ? "/" : path.substring(0, slash);
    }

    /** No empty or relative name, no forbidden character. */
    static boolean isValid(String path) {
        return path.equals("/")
                || (path.matches("(/[^/]+)+")
                        && !path.matches(".*/\\.\\.?(/.*)?")
                        && path.chars().noneMatch(ReferencePaths::isForbidden));
    }

    private static boolean isForbidden(int c) {
        return c < 0x20 || (c >= 0x7f && c < 0xa0) || (c >= 0xd800 && c < 0xf900) || c >= 0xfff0;
    }
}
