package io.grove.cli.shell;

import io.grove.Grove;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.GroveCli;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import io.grove.client.GroveClient;
import io.grove.client.SessionEvent;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.DumbTerminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** {@code grove shell}: runs the client commands interactively, in one session. */
@Command(
        name = "shell",
        description = {
            "Runs commands interactively, with completion of commands and paths.",
            "All commands share one session, so an ephemeral znode lives until the shell exits.",
            "Quotes, backslashes and comments work as in a POSIX shell; nothing is expanded.",
            "A script from a file or pipe stops at the first failing command, and returns its exit code.",
            "Run scripts with --posix. Without it, do not rely on backslashes, or on quotes inside a word."
        })
public final class ShellCommand extends ConnectedCommand {
    @Option(names = "--posix", description = "Applies POSIX quoting to every line of a script.")
    private boolean isPosix;

    @Override
    public Integer call() throws IOException {
        ownConnection().requireReachable();
        try (Terminal terminal = terminal();
                GroveClient client = Grove.connect(ownConnection().clientConfig())) {
            boolean isScript = terminal instanceof DumbTerminal;
            PrintWriter out = terminal.writer();
            PrintWriter err = isScript ? spec().commandLine().getErr() : out;
            OutputFormat format = output().format();
            if (format == OutputFormat.TEXT) {
                client.addSessionListener(event -> print(event, err));
            }
            ShellRoot root = new ShellRoot(client, ownConnection(), format, terminal);
            CommandLine commands = commands(root).setOut(out).setErr(err);
            if (isScript) {
                return new ShellScript(commands, root, isPosix).run(System.in);
            }
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .parser(new ShellParser())
                    // An exclamation mark has no special meaning.
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .completer(new ShellCompleter(commands, client))
                    .build();
            converse(reader, commands, root, format == OutputFormat.TEXT ? prompt() : "");
            return 0;
        }
    }

    /** The terminal of the user, or a dumb one if the standard input and output are files or pipes. */
    private static Terminal terminal() throws IOException {
        // To detect support for grapheme clusters, JLine would query the terminal and discard what the user has typed.
        Terminal terminal =
                TerminalBuilder.builder().dumb(true).graphemeCluster(false).build();
        if (!(terminal instanceof DumbTerminal)) {
            if (terminal.getColumns() == 0) {
                // Serial lines and some containers report no size. The line editor would then show nothing of what is
                // typed.
                terminal.setSize(Size.of(80, 24));
            }
            return terminal;
        }
        terminal.close();
        return new DumbTerminal(System.in, System.out);
    }

    /** The commands of the shell. */
    public static CommandLine commands(ShellRoot root) {
        return GroveCli.configured(ClientCommands.addToShell(new CommandLine(root)))
                .setExecutionStrategy(ShellCommand::execute);
    }

    /** Rejects options that apply to the whole shell, because a single command would ignore them. */
    private static int execute(ParseResult parsed) {
        for (ParseResult part = parsed; part != null; part = part.subcommand()) {
            for (String option : ConnectionOptions.givenTo(part)) {
                throw new ParameterException(
                        part.commandSpec().commandLine(),
                        option + " must be given to 'grove shell' itself, and applies to all its commands");
            }
        }
        return GroveCli.execute(parsed);
    }

    /** The prompt names the context, so that no command reaches another ensemble by mistake. */
    private String prompt() {
        String context = ownConnection().contextName();
        return (context.isEmpty() ? "grove" : "grove " + context) + "> ";
    }

    private static void converse(LineReader reader, CommandLine commands, ShellRoot root, String prompt) {
        while (!root.isLeaving()) {
            try {
                execute(commands, ShellWords.of(reader.readLine(prompt)));
            } catch (UserInterruptException e) {
                // Ctrl-C clears the line.
            } catch (TypeConversionException e) {
                Output.say(commands.getErr(), "grove: " + e.getMessage());
            } catch (EndOfFileException e) {
                return;
            }
        }
    }

    /** Runs one command; returns its exit code. */
    public static int execute(CommandLine commands, List<String> words) {
        return words.isEmpty() ? 0 : commands.execute(words.toArray(new String[0]));
    }

    private static void print(SessionEvent event, PrintWriter out) {
        switch (event) {
            case SUSPENDED -> out.println("(connection lost, looking for another member)");
            case RECONNECTED -> out.println("(reconnected, same session)");
            case EXPIRED -> out.println("(the session has expired: leave the shell and start it again)");
            case CONNECTED, CLOSED -> {}
        }
        out.flush();
    }
}
