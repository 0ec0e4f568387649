package io.grove.tools.rehearsal;

import io.grove.cli.GroveCli;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Directories;
import io.grove.ensemble.EnsembleLayout;
import io.grove.server.GroveServer;
import io.grove.server.ServerStartException;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;

/**
 * A training run of everything that members do, in this process: three members on loopback, with a little of each
 * workload. The launcher runs it in a JVM that records the loaded classes and the hottest methods,
 * with which the members' JVMs then start.
 */
@Command(
        name = "prepare",
        description = {
            "Makes members start and warm up faster. Run it once after unpacking the distribution or replacing Java.",
            "Runs three members in one process for twenty seconds, and stores the classes that their Java VM loads."
        })
public final class PrepareCommand implements Callable<Integer> {
    private static final int MEMBERS = 3;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Low enough that some snapshots are taken during the load. */
    private static final int SNAPSHOT_ENTRIES = 1_000;

    /** The last workload should be the most important, because the JVM's profile reflects it best. */
    private static final List<String> WORKLOADS =
            List.of("create", "ephemeral", "watch", "lock", "session", "mixed", "get-linearizable", "set");

    @Override
    public Integer call()
            throws IOException, ConfigException, ServerStartException, InterruptedException, TimeoutException {
        Path directory = Files.createTempDirectory("grove-rehearsal");
        List<GroveServer> servers = new ArrayList<>();
        try {
            EnsembleLayout layout = EnsembleLayout.atFreePorts(directory, MEMBERS);
            for (String id : layout.ids()) {
                start(layout, id, servers);
            }
            awaitReady(servers);
            probe(servers.getFirst().adminPort());
            int exitCode = load(layout.clientAddresses());
            // Restart a member, so that a start with a snapshot and a log is also recorded.
            servers.remove(0).close();
            start(layout, layout.ids().getFirst(), servers);
            awaitReady(servers);
            return exitCode;
        } finally {
            servers.forEach(GroveServer::close);
            Directories.delete(directory);
        }
    }

    private static void start(EnsembleLayout layout, String id, List<GroveServer> servers)
            throws ConfigException, ServerStartException {
        List<String> flags = new ArrayList<>(layout.flags(id));
        flags.add("--bootstrap=true");
        flags.add("--development=true");
        flags.add("--snapshot.entries=" + SNAPSHOT_ENTRIES);
        GroveServer server = new GroveServer(ConfigLoader.load(flags, Map.of()).config(), end -> {});
        servers.add(server);
        server.start();
    }

    private static void awaitReady(List<GroveServer> servers) throws InterruptedException, TimeoutException {
        Deadline.after(START_TIMEOUT)
                .await("members that are ready", () -> servers.stream().allMatch(GroveServer::isReady));
    }

    /** Requests the pages that probes and monitoring request from startup on. */
    private static void probe(int adminPort) throws IOException {
        for (String page : List.of("readyz", "metrics")) {
            URL url = URI.create("http://127.0.0.1:" + adminPort + "/" + page).toURL();
            try (InputStream response = url.openStream()) {
                response.readAllBytes();
            }
        }
    }

    private int load(String addresses) {
        int worst = 0;
        for (String workload : WORKLOADS) {
            int exitCode = GroveCli.commandLine()
                    .execute("bench", "--servers=" + addresses, "--workload=" + workload, "--warmup=0", "--seconds=1");
            // A busy machine may complete no operation within the second; the ls below shows that members respond.
            if (exitCode != GroveCli.NO_CONNECTION) {
                worst = Math.max(worst, exitCode);
            }
        }
        return Math.max(worst, GroveCli.commandLine().execute("ls", "/", "--servers=" + addresses));
    }
}
