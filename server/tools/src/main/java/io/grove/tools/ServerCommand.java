package io.grove.tools;

import io.grove.server.ServerMain;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code grove server}: runs one member. All its flags are passed to the server. */
@Command(
        name = "server",
        description =
                "Runs one member. Reads its settings from flags --key=value, from variables GROVE_KEY and from the"
                        + " file that --config names; the documentation of the configuration lists them.",
        footer = {"", "Exit codes: 0 stopped, 2 configuration, 4 it could not start or can't continue."})
final class ServerCommand implements Callable<Integer> {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    @SuppressWarnings("UnusedVariable")
    private boolean help;

    @Unmatched
    private List<String> flags = new ArrayList<>();

    /**
     * Whether these arguments are this command with settings only. Such a command need not load all others, which would
     * be half of the work of the Java VM before a member starts.
     */
    static boolean isPlain(List<String> arguments) {
        return !arguments.isEmpty()
                && arguments.get(0).equals("server")
                && arguments.stream().skip(1).allMatch(flag -> flag.startsWith("--") && flag.contains("="));
    }

    @Override
    public Integer call() {
        return ServerMain.run(flags);
    }
}
