package io.grove.cli.shell;

import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.api.internal.text.SavedText;
import io.grove.cli.GroveCli;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/**
 * The shell's commands from a file or pipe. They are read without a line editor, which would act on tabs and control
 * characters, drop a last line that lacks a newline, and print prompts between the results.
 *
 * <p>Scripts for earlier releases keep their meaning: a line is split by {@link LiteralWords} if that yields a valid
 * command, and otherwise by {@link ShellWords}.
 */
final class ShellScript {
    /** A path that is evidently cut at a space that was meant to be quoted: {@code /a\ b}, {@code /"a b"}. */
    private static final Pattern CUT_PATH = Pattern.compile("/.*\\\\|(/.*)?/('[^']*|\"[^\"]*)");

    private final CommandLine commands;
    private final ShellRoot root;
    private final boolean isPosix;
    private @Nullable String ahead;
    private long lineNumber;
    private boolean hasRemarked;

    /** With {@code isPosix}, every line is split by POSIX rules, never by {@link LiteralWords}. */
    ShellScript(CommandLine commands, ShellRoot root, boolean isPosix) {
        this.commands = commands;
        this.root = root;
        this.isPosix = isPosix;
    }

    /** Runs the lines up to the first one that fails or ends the shell; returns its exit code. */
    int run(InputStream in) throws IOException {
        Output output = new Output(commands.getOut(), commands.getErr(), OutputFormat.TEXT);
        try {
            BufferedReader lines = SavedText.reader(in);
            int code = 0;
            while (code == 0 && !root.isLeaving()) {
                String line = next(lines);
                if (line == null) {
                    break;
                }
                if (line.isBlank() || line.stripLeading().startsWith("#")) {
                    continue;
                }
                code = output.isReaderGone() ? GroveCli.READER_GONE : execute(line, lines);
            }
            return code;
        } catch (NotUtf8Exception _) {
            Output.say(commands.getErr(), "grove: the script " + NotUtf8Exception.PROBLEM);
            return GroveCli.USAGE;
        }
    }

    private @Nullable String next(BufferedReader lines) throws IOException {
        String line = ahead != null ? ahead : lines.readLine();
        ahead = null;
        lineNumber++;
        return line;
    }

    private int execute(String line, BufferedReader lines) throws IOException {
        long number = lineNumber;
        ShellWords posix = new ShellWords().add(line);
        Optional<List<String>> literal = isPosix ? Optional.empty() : LiteralWords.of(line);
        if (literal.isPresent() && isMeant(literal.get(), posix, lines)) {
            return ShellCommand.execute(commands, literal.get());
        }
        while (posix.isOpen()) {
            String more = next(lines);
            posix.add(more == null ? "\n" : "\n" + more);
            if (more == null) {
                break;
            }
        }
        try {
            return ShellCommand.execute(commands, posix.end());
        } catch (TypeConversionException e) {
            Output.say(commands.getErr(), "grove: the command in line " + number + ": " + e.getMessage());
            return GroveCli.USAGE;
        }
    }

    /** Whether to split a line by the rules of {@link LiteralWords} rather than by POSIX rules. */
    private boolean isMeant(List<String> literal, ShellWords posix, BufferedReader lines) throws IOException {
        if (!posix.isOpen() && posix.end().equals(literal)) {
            return true;
        }
        boolean hasJson = literal.stream().anyMatch(word -> LiteralWords.isJson(word, 0));
        boolean isCut = literal.size() > 2 && CUT_PATH.matcher(literal.get(1)).matches();
        if ((isCut && !posix.isInQuotes()) || !isCommand(literal)) {
            return false;
        }
        if (posix.isOpen()) {
            return posix.isInQuotes() || !isContinuedBy(lines);
        }
        if (!hasRemarked && !hasJson && isCommand(posix.end())) {
            hasRemarked = true;
            Output.say(
                    commands.getErr(),
                    "grove: line " + lineNumber + " is read literally; --posix would interpret it as sh does");
        }
        return true;
    }

    /** Whether the next line must be a continuation of this line, because it is not a command. */
    private boolean isContinuedBy(BufferedReader lines) throws IOException {
        ahead = lines.readLine();
        String first = ahead == null ? "" : ahead.strip().split("\\s", 2)[0];
        return !first.isEmpty()
                && !first.startsWith("#")
                && !commands.getSubcommands().containsKey(first);
    }

    private boolean isCommand(List<String> words) {
        try {
            ParseResult command =
                    commands.parseArgs(words.toArray(String[]::new)).subcommand();
            return command != null && !hasIdleArguments(command);
        } catch (ParameterException e) {
            return false;
        }
    }

    /**
     * Whether the command has arguments that it would ignore. Picocli lets {@code watch} take any words after its path,
     * but only {@code --exec} has a use for them.
     */
    private static boolean hasIdleArguments(ParseResult command) {
        return command.commandSpec().findOption("--exec") != null
                && !command.hasMatchedOption("--exec")
                && command.hasMatchedPositional(1);
    }
}
