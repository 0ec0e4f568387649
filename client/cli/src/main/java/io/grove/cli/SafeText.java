package io.grove.cli;

import io.grove.api.internal.text.Escapes;

/**
 * The one rule for what commands print: a character that moves the cursor, ends a line, changes the direction of
 * writing or has no width appears as an escape. So no name, identity or value can forge or hide a line.
 */
public final class SafeText {
    private SafeText() {}

    /** The text as one line. JSON and YAML read the escapes as the characters that they replace. */
    public static String line(String text) {
        return Escapes.TERMINAL.line(text);
    }

    /** The text as a document: it keeps its tabs, its line ends (LF or CR LF), and a byte order mark at its start. */
    public static String lines(String text) {
        return Escapes.TERMINAL.lines(text);
    }
}
