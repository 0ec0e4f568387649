package io.grove.tree;

/** Measures text without encoding it. */
final class Utf8 {
    private Utf8() {}

    /** Bytes of a text in UTF-8. */
    static long length(String text) {
        long bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next >= 0x80) {
                bytes += next < 0x800 || Character.isSurrogate(next) ? 1 : 2;
            }
        }
        return bytes;
    }
}
