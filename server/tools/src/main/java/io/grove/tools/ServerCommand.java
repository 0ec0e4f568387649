package io.grove.tools;

import io.grove.server.ServerMain;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** {@code grove server}: runs one member. All its flags are passed to the server. */
@Command(
        name = "server",
        description = {
            "Runs one member.",
            "Settings come from --KEY=VALUE, from GROVE_KEY variables and from the file named by --config=FILE.",
            "Three are required: member (this member's ID), members (all members, each as"
                    + " ID=HOST:CLIENT_PORT:PEER_PORT:RAFT_PORT) and data (the data directory).",
            "docs/reference/configuration.md lists all settings."
        },
        footer = {"", "Exit codes: 0 stopped; 2 invalid configuration; 4 cannot start or continue."})
final class ServerCommand implements Callable<Integer> {
    @Unmatched
    private List<String> flags = new ArrayList<>();

    /**
     * Whether the arguments are {@code server} with only settings. The other commands then need not be loaded, which
     * would be half of the JVM's work before a member starts.
     */
    static boolean isPlain(List<String> arguments) {
        return !arguments.isEmpty()
                && arguments.getFirst().equals("server")
                && arguments.stream().skip(1).allMatch(flag -> flag.startsWith("--") && flag.contains("="));
    }

    @Override
    public Integer call() {
        return ServerMain.run(flags);
    }
}
