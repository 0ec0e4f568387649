package io.grove.tools;

import io.grove.api.internal.platform.Platform;
import io.grove.cli.GroveCli;
import io.grove.cli.StandardOutput;
import io.grove.cli.program.Supervisor;
import io.grove.ensemble.Launcher;
import io.grove.migration.ExportCommand;
import io.grove.migration.ImportCommand;
import io.grove.migration.MoveCheckCommand;
import io.grove.migration.MoveCommand;
import io.grove.migration.MoveFenceCommand;
import io.grove.server.ReloadSignal;
import io.grove.server.ServerMain;
import io.grove.server.ServerVersion;
import io.grove.server.config.SourceCommit;
import io.grove.tools.demo.DemoCommand;
import io.grove.tools.demo.WorkerCommand;
import io.grove.tools.kubernetes.PodCertificateCommand;
import io.grove.tools.kubernetes.PodInitCommand;
import io.grove.tools.rehearsal.PrepareCommand;
import io.grove.tools.snapshot.SnapshotCommand;
import io.grove.tools.up.UpCommand;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;

/** The entry point of {@code grove}: runs the commands of this module, the migration module and the client. */
public final class GroveMain {
    private GroveMain() {}

    /** Runs one command and exits with its exit code. */
    public static void main(String[] arguments) {
        String command = arguments.length > 0 ? arguments[0] : "";
        if (command.equals("server")) {
            ReloadSignal.handle(() -> {}); // First, or the reload signal would kill a starting member.
        }
        // Scripts parse the output, so digits and dates must not depend on the locale.
        Locale.setDefault(Locale.ROOT);
        SystemProperties.applyDefaults(command);
        if (Platform.isWindows()) {
            WindowsArguments.problem(arguments).ifPresent(GroveMain::exitWithUsageError);
        }
        List<String> given = List.of(arguments);
        Supervisor.connect(given);
        if (System.getenv(Launcher.STOP_WITH_PARENT) != null) {
            stopWithParent();
        }
        if (ServerCommand.isPlain(given)) {
            System.exit(ServerMain.run(given.subList(1, given.size())));
        }
        StandardOutput output = StandardOutput.install();
        try {
            System.exit(output.exitCode(commandLineFor(given).execute(arguments)));
        } catch (OutOfMemoryError e) {
            System.err.println(
                    "grove: the data does not fit into " + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB: GROVE_JAVA_OPTS=-Xmx4g gives a command more memory");
            System.exit(GroveCli.INTERNAL);
        }
    }

    private static void exitWithUsageError(String problem) {
        System.err.println("grove: " + problem);
        System.exit(CommandLine.ExitCode.USAGE);
    }

    /** The command line with all commands. */
    public static CommandLine commandLine() {
        return GroveCli.commandLine(ownCommands());
    }

    /** The command line with only the commands that these arguments need. */
    public static CommandLine commandLineFor(List<String> arguments) {
        CommandLine line = GroveCli.commandLineFor(arguments, ownCommands());
        // Read the version only on demand, because finding it opens most of the jars.
        line.getCommandSpec().versionProvider(() ->
                new String[] {"grove " + ServerVersion.read() + " (commit " + SourceCommit.NAME + ")"});
        return line;
    }

    /** The commands as classes, so that a call instantiates only the command that it needs. */
    private static Object[] ownCommands() {
        return new Object[] {
            ServerCommand.class,
            UpCommand.class,
            DemoCommand.class,
            PrepareCommand.class,
            WorkerCommand.class,
            PodCertificateCommand.class,
            PodInitCommand.class,
            SnapshotCommand.class,
            MoveCheckCommand.class,
            ImportCommand.class,
            MoveCommand.class,
            MoveFenceCommand.class,
            ExportCommand.class
        };
    }

    /** Exits when the parent process exits, even if the parent was killed. */
    private static void stopWithParent() {
        Supervisor.commandProcess().parent().map(ProcessHandle::onExit).ifPresent(end -> {
            CompletableFuture<Void> _ = end.thenRun(() -> System.exit(0));
        });
    }
}
