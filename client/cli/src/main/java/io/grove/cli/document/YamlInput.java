package io.grove.cli.document;

import java.io.IOException;
import java.io.Reader;
import java.util.HashSet;
import java.util.Set;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** The characters for the scanner of YAML. It names the line of a character that YAML forbids. Not thread-safe. */
final class YamlInput extends Reader {
    private static final char NO_BREAK_SPACE = '\u00A0';
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final Reader text;
    private int line = 1;
    private boolean isAtLineStart = true;
    private int lineOfNoBreakSpace;

    /** By the index of their code points. */
    private final Set<Integer> indentingTabs = new HashSet<>();

    private int codePoints;
    private boolean isInIndentation = true;

    YamlInput(Reader text) {
        this.text = text;
    }

    /**
     * Leaves the last place of the buffer free: after the first half of a surrogate pair the scanner reads the second
     * half into it. Fills all others, because the scanner takes a short read for all that there is.
     */
    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int limit = offset + Math.max(1, length - 1);
        int end = offset;
        while (end < limit) {
            int count = text.read(buffer, end, limit - end);
            if (count < 0) {
                break;
            }
            int readEnd = end + count;
            for (int i = end; i < readEnd; i++) {
                if (isKept(buffer[i])) {
                    buffer[end++] = buffer[i];
                }
            }
        }
        return end == offset ? -1 : end - offset;
    }

    /** Each of several concatenated files may begin with a byte order mark. */
    private boolean isKept(char c) {
        if (!Character.isSurrogate(c) && !StreamReader.isPrintable(c)) {
            throw new DocumentException(
                    line, "YAML allows the character U+%04X only as an escape in double quotes".formatted((int) c));
        }
        if (c == NO_BREAK_SPACE && lineOfNoBreakSpace == 0) {
            lineOfNoBreakSpace = line;
        }
        boolean isMark = isAtLineStart && c == BYTE_ORDER_MARK;
        isAtLineStart = c == '\n';
        line += isAtLineStart ? 1 : 0;
        if (!isMark && !Character.isLowSurrogate(c)) {
            noteIndentation(c);
        }
        return !isMark;
    }

    private void noteIndentation(char c) {
        if (isInIndentation && c == '\t') {
            indentingTabs.add(codePoints);
        }
        isInIndentation = c == '\n' || c == '\r' || (isInIndentation && c == ' ');
        codePoints++;
    }

    /** Whether the code point with this index is a tab that has only spaces before it on its line. */
    boolean isIndentingTab(int index) {
        return indentingTabs.contains(index);
    }

    /** An addition to an error message: text from web pages has spaces that look like others. */
    String invisibleCause() {
        return lineOfNoBreakSpace == 0
                ? ""
                : "; line " + lineOfNoBreakSpace
                        + " has a no-break space (U+00A0), which YAML does not treat as a space";
    }

    /** The line that has been reached. */
    int line() {
        return line;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
