package io.grove.cli;

import java.util.HexFormat;

/**
 * The one rule for what commands print: a character that moves the cursor, ends a line, changes the direction of
 * writing or has no width appears as an escape. So no name, identity or value can forge or hide a line.
 */
public final class SafeText {
    private static final char BYTE_ORDER_MARK = 0xfeff;

    private SafeText() {}

    /** Whether this character is never printed as it is. The joiners that scripts and emoji need are not among them. */
    static boolean isUnsafe(int c) {
        return Character.isISOControl(c)
                // Marks of direction.
                || c == 0x061c
                || c == 0x200e
                || c == 0x200f
                // Separators of lines and paragraphs; embeddings and overrides of direction.
                || (c >= 0x2028 && c <= 0x202e)
                // The word joiner, invisible operators, and isolates of direction.
                || (c >= 0x2060 && c <= 0x206f)
                // Spaces without a width.
                || c == 0x200b
                || c == BYTE_ORDER_MARK;
    }

    /** The text as one line. JSON and YAML read the escapes as the characters that they replace. */
    public static String line(String text) {
        if (text.chars().noneMatch(SafeText::isUnsafe)) {
            return text;
        }
        StringBuilder line = new StringBuilder();
        text.chars().forEach(c -> line.append(isUnsafe(c) ? escape((char) c) : String.valueOf((char) c)));
        return line.toString();
    }

    /** The text as a document: it keeps its tabs, its line ends (LF or CR LF), and a byte order mark at its start. */
    static String lines(String text) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isLayout = c == '\n' || c == '\t' || text.startsWith("\r\n", i) || (i == 0 && c == BYTE_ORDER_MARK);
            if (isUnsafe(c) && !isLayout) {
                lines.append(escape(c));
            } else {
                lines.append(c);
            }
        }
        return lines.toString();
    }

    /** The escape of a character. */
    static String escape(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }
}
