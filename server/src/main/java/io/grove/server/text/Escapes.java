package io.grove.server.text;

/**
 * Keeps text that clients have chosen from forging or hiding lines. Characters that a reader could take for the end of
 * a line, or a terminal for a command or a change of direction, become escape sequences as in JSON.
 */
public final class Escapes {
    private Escapes() {}

    /** A text on one line. Valid JSON without white space between its tokens stays valid, with the same meaning. */
    public static String line(String text) {
        return escaped(text, "");
    }

    /** The same for an output with line feeds and tabs of its own; the clients' parts of it must contain neither. */
    public static String lines(String text) {
        return escaped(text, "\n\t");
    }

    /** A text on one line and in quotes, so that it cannot look like another field. It is also a string of JSON. */
    public static String quoted(String text) {
        return '"' + line(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    private static String escaped(String text, String kept) {
        StringBuilder escaped = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isKept = (c >= ' ' && c <= '~') || isHarmless(c) || kept.indexOf(c) >= 0;
            if (!isKept && escaped == null) {
                escaped = new StringBuilder(text.length() + 32).append(text, 0, i);
            }
            if (escaped != null) {
                escaped.append(isKept ? String.valueOf(c) : String.format("\\u%04x", (int) c));
            }
        }
        return escaped == null ? text : escaped.toString();
    }

    /** Surrogates are not harmless: some pairs are invisible, and a single one cannot be encoded. */
    private static boolean isHarmless(char c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
