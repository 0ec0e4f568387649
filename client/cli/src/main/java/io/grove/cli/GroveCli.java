package io.grove.cli;

import io.grove.Grove;
import io.grove.cli.context.Reachability.ConnectionRefused;
import io.grove.cli.file.UserPath;
import io.grove.cli.past.PastException;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The client commands of {@code grove}. Other modules add theirs: {@code GroveCli.commandLine(new ServerCommand())}.
 *
 * <p>Exit codes: 0 done; 1 the operation was rejected; 2 usage; 3 no connection, no leader, or timeout; 4 internal; 5
 * ({@code status}, {@code doctor}) the ensemble works, but not all of its members do.
 */
@Command(
        name = "grove",
        mixinStandardHelpOptions = true,
        description = "Grove, a replicated coordination service.",
        footer = {
            "",
            "'grove COMMAND --help' explains a command, and 'grove help connection' lists",
            "the connection options.",
            "Exit codes: 0 success; 1 rejected or incomplete; 2 usage error; 3 no connection,",
            "no leader or timeout; 4 internal error; 5 the ensemble works but has a problem."
        })
public final class GroveCli implements ClientSource {
    /** The operation was rejected. */
    public static final int REFUSED = 1;

    /** Wrong usage or configuration. */
    public static final int USAGE = 2;

    /** No member could be reached, there is no leader, or no member responded in time. */
    public static final int NO_CONNECTION = 3;

    /** Internal error. */
    public static final int INTERNAL = 4;

    /** The ensemble works, but a member does not respond or differs from the others, or a check is incomplete. */
    public static final int DEGRADED = 5;

    /** The command did not finish because its output pipe was closed. Shells report SIGPIPE with this code. */
    public static final int READER_GONE = 141;

    /** The entry of an error's metadata which shows that the server has sent a bare gRPC status, and no Grove error. */
    private static final String GRPC_STATUS = "grpc_status";

    private static final CommandTable COMMANDS = loadCommands();

    private final Consumer<Thread> shutdownHooks;
    private final Map<String, String> environment;
    private @Nullable StopSignal signal;

    private GroveCli(Consumer<Thread> shutdownHooks, Map<String, String> environment) {
        this.shutdownHooks = shutdownHooks;
        this.environment = environment;
    }

    /** The command line with the client commands and the given ones. */
    public static CommandLine commandLine(Object... more) {
        return commandLine(Runtime.getRuntime()::addShutdownHook, more);
    }

    /**
     * The full command line, reduced for one invocation: if the arguments begin with a command name, the other commands
     * are omitted. Building all commands takes longer than most commands run.
     */
    public static CommandLine commandLineFor(List<String> arguments, Object... more) {
        if (!arguments.isEmpty()) {
            for (Object command : commands(more)) {
                Command about = typeOf(command).getAnnotation(Command.class);
                if (about.name().equals(arguments.getFirst()) && !COMMANDS.needsAllCommands(command)) {
                    GroveCli root = new GroveCli(Runtime.getRuntime()::addShutdownHook, System.getenv());
                    return configured(new CommandLine(
                                    CommandSpec.wrapWithoutInspection(root).name("grove"))
                            .addSubcommand(command));
                }
            }
        }
        return commandLine(more);
    }

    private static CommandTable loadCommands() {
        try {
            return Class.forName("io.grove.cli.shell.ClientCommands")
                    .asSubclass(CommandTable.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the program lacks its commands", e);
        }
    }

    /** The client commands, as classes, and the given ones. */
    private static List<Object> commands(Object... more) {
        return Stream.concat(COMMANDS.all().stream(), Stream.of(more)).toList();
    }

    private static Class<?> typeOf(Object command) {
        return command instanceof Class<?> type ? type : command.getClass();
    }

    /** A command line with a custom way to register shutdown hooks. */
    static CommandLine commandLine(Consumer<Thread> shutdownHooks, Object... more) {
        return commandLine(new GroveCli(shutdownHooks, System.getenv()), more);
    }

    /**
     * A command line with custom environment variables, for the commands that look up the user's files and executables.
     */
    static CommandLine commandLine(Map<String, String> environment) {
        return commandLine(new GroveCli(Runtime.getRuntime()::addShutdownHook, environment));
    }

    private static CommandLine commandLine(GroveCli root, Object... more) {
        CommandLine line = new CommandLine(root);
        // A loop, because a method reference to CommandLine would keep that class out of Java 25's class archive, which
        // speeds up startup.
        for (Object command : commands(more)) {
            line.addSubcommand(command);
        }
        return configured(line);
    }

    /** Sets the common behaviour of all command trees: errors are one line, with an exit code. */
    public static CommandLine configured(CommandLine line) {
        line.setCaseInsensitiveEnumValuesAllowed(true);
        // Arguments are taken literally: by default @name would be replaced by the content of a file.
        line.setExpandAtFiles(false);
        line.registerConverter(Path.class, GroveCli::path);
        line.setExecutionExceptionHandler((failure, command, parsed) -> exitCode(failure, command));
        line.setParameterExceptionHandler((failure, arguments) -> UsageErrors.report(failure, arguments));
        line.setHelpFactory((command, colors) -> new HelpLayout(command, colors));
        line.setExecutionStrategy(parsed -> execute(parsed));
        addCommonOptions(line);
        return line;
    }

    /** Gives every command {@code --help}, and lets options precede the names of subcommands. */
    private static void addCommonOptions(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        if (line.getParent() != null
                && command.findOption("--help") == null
                && !command.usageMessage().hidden()) {
            if (command.findOption("--version") == null) {
                command.mixinStandardHelpOptions(true);
            } else {
                command.addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help message and exit.")
                        .build());
            }
        }
        if (!line.getSubcommands().isEmpty() && command.findOption("--servers") == null) {
            command.preprocessor(new LeadingOptions()).usageMessage().synopsisSubcommandLabel("COMMAND");
        }
        for (CommandLine below : line.getSubcommands().values()) {
            addCommonOptions(below);
        }
    }

    /**
     * Runs a parsed command. A subcommand accepts {@code --version} only without other arguments, because users could
     * mistake it for a condition on a znode's version.
     */
    public static int execute(ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        CommandLine last = commands.getLast();
        if (last.isVersionHelpRequested() && last.getParent() != null) {
            if (parsed.originalArgs().size() > commands.size()
                    || parsed.commandSpec().version().length == 0) {
                throw new ParameterException(
                        last, "this command cannot check a version; 'grove --version' prints Grove's");
            }
            last.getCommandSpec().version(parsed.commandSpec().version());
        }
        if (commands.stream().noneMatch(CommandLine::isUsageHelpRequested)) {
            ArgumentRules.check(last);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static Path path(String text) {
        try {
            return UserPath.of(text);
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }

    private static int exitCode(Exception failure, CommandLine command) {
        if (failure instanceof ParameterException
                || (failure instanceof PastException past && past.reason().equals(PastException.FUTURE))) {
            String[] arguments = command.getParseResult().originalArgs().toArray(new String[0]);
            return UsageErrors.report(new ParameterException(command, failure.getMessage()), arguments);
        }
        if (command.getCommand() instanceof ConnectedCommand client) {
            if (failure instanceof ConnectionRefused unreachable) {
                client.output().failure("NO_CONNECTION", String.valueOf(unreachable.getMessage()), Optional.empty());
                return NO_CONNECTION;
            }
            if (failure instanceof PastException missing) {
                client.output().failure(missing.reason(), String.valueOf(missing.getMessage()), Optional.empty());
                return REFUSED;
            }
            if (failure instanceof GroveException rejected) {
                GroveException explained = client.explained(rejected);
                client.output().failure(explained);
                return exitCode(explained);
            }
        }
        if (failure instanceof UncheckedIOException notWritten) {
            Output.say(command.getErr(), "grove: " + notWritten.getMessage());
            return REFUSED;
        }
        if (failure instanceof AccessDeniedException closed) {
            Output.say(command.getErr(), "grove: permission denied: " + closed.getFile());
            return REFUSED;
        }
        Output.say(command.getErr(), "grove: internal error: " + failure);
        return INTERNAL;
    }

    /** The exit code for this failure. */
    public static int exitCode(GroveException failure) {
        return switch (failure.reason()) {
            case REQUEST_TIMEOUT, TLS_FAILED, OUTCOME_UNKNOWN, SESSION_EXPIRED, NO_LEADER, ISSUER_UNAVAILABLE, CLOSED ->
                NO_CONNECTION;
            // A server that is not a member has rejected nothing, and scripts take code 1 for "does not exist".
            case UNIMPLEMENTED -> failure.metadata().containsKey(GRPC_STATUS) ? NO_CONNECTION : REFUSED;
            case INTERNAL -> INTERNAL;
            default -> REFUSED;
        };
    }

    @Override
    public ConnectionOptions effective(ConnectionOptions own) {
        return own;
    }

    @Override
    public Map<String, String> environment() {
        return environment;
    }

    @Override
    public OutputFormat effective(OutputOptions own) {
        return own.format();
    }

    @Override
    public GroveClient take(ConnectionOptions own) {
        ClientConfig config = own.clientConfig();
        own.requireReachable();
        return Grove.connect(config);
    }

    @Override
    public GroveReader takeReader(ConnectionOptions own) {
        ClientConfig config = own.clientConfig();
        own.requireReachable();
        return ConnectionOptions.needsSession(config) ? Grove.connect(config) : Grove.reader(config);
    }

    /** Closes the client and its session. A process that has received a termination signal may then exit. */
    @Override
    public void giveBack(GroveReader taken) {
        taken.close();
        if (signal != null) {
            signal.finished();
        }
    }

    @Override
    public StopSignal takeStopSignal() {
        StopSignal taken = new StopSignal();
        shutdownHooks.accept(taken.shutdownHook());
        signal = taken;
        return taken;
    }

    @Override
    public void giveBack(StopSignal taken) {
        // Nothing to release: the process exits after its single command, once the client has been closed.
    }

    @Override
    public boolean isSessionShared() {
        return false;
    }

    @Override
    public OutputStream bytesOut() {
        return System.out;
    }
}
