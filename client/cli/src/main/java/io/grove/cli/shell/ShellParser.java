package io.grove.cli.shell;

import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Gives the line editor the rules of {@link ShellWords}: when a command continues, and how a completion is quoted. */
final class ShellParser implements Parser {
    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        if (context == ParseContext.ACCEPT_LINE && new ShellWords().add(line).isOpen()) {
            throw new EOFError(-1, -1, "the command continues in the next line");
        }
        ShellWords typed = new ShellWords().add(line.substring(0, cursor));
        return new Typed(line, cursor, typed.begun(), cursor - typed.wordBegin());
    }

    /** The words of a line up to the cursor. */
    private record Typed(String line, int cursor, List<String> words, int rawWordCursor)
            implements CompletingParsedLine {
        @Override
        public String word() {
            return words.get(wordIndex());
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        @Override
        public int wordIndex() {
            return words.size() - 1;
        }

        @Override
        public int rawWordLength() {
            return rawWordCursor;
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean isComplete) {
            return ShellWords.escape(candidate.toString());
        }
    }
}
