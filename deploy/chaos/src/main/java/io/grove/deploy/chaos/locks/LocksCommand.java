package io.grove.deploy.chaos.locks;

import static io.grove.ensemble.Deadline.seconds;

import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Network;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Directories;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove chaos locks}: cuts off hosts with lock holders, and checks that no lock has two holders. */
@Command(
        name = "locks",
        mixinStandardHelpOptions = true,
        description = {
            "Cuts off hosts that have a member and lock holders in Java, Python, TypeScript, Go, `grove lock`,"
                    + " kazoo and the two reference clients, and checks by the machine's clock that no holder overlaps"
                    + " with the next one. In some tests, it also kills the holders' sessions.",
            "Needs root, iproute2, nftables, and the programs that deploy/chaos/holders/install builds."
        },
        footer = {
            "",
            "Exit codes: 0 all cuts were made and every promise held, 1 otherwise (logs are kept), 2 usage, or"
                    + " something is not installed."
        })
public final class LocksCommand implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int CUTS_MAX = 100_000;
    private static final int ENSEMBLES_MAX = 16;

    @Option(
            names = "--holders",
            paramLabel = "FOLDER",
            required = true,
            description = "The folder into which the holders were installed.")
    private Path holders = Path.of("");

    @Option(
            names = "--cuts",
            paramLabel = "N",
            description = "Number of cuts of a host. One cut of a member alone is added for every five. Default: 8")
    private int cuts = 8;

    @Option(
            names = "--ensembles",
            paramLabel = "N",
            description = "Number of ensembles that share the cuts, and run at the same time. Default: 1")
    private int ensembles = 1;

    @Option(names = "--continue", description = "Continues after a violation. Default: stops at the first one.")
    private boolean continues;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "A new folder for data and logs, which are kept. Default: a temporary one")
    private @Nullable Path data;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            System.err.println("grove: " + obstacle.get());
            return USAGE;
        }
        Path directory = data == null
                ? Files.createTempDirectory("grove-chaos")
                : Files.createDirectories(data).toAbsolutePath();
        Deadline clock = Deadline.after(Duration.ofDays(1));
        Consumer<String> progressLog = line -> System.out.printf("%8s  %s%n", seconds(clock.elapsed()), line);
        progressLog.accept("data and logs in " + directory);
        LockReport report = new LockReport();
        boolean hasPassed = play(directory, report, progressLog) && report.isClean();
        System.out.println("\n" + report.summary());
        progressLog.accept(hasPassed ? "passed" : "FAILED; logs in " + directory);
        if (hasPassed && data == null) {
            Directories.delete(directory);
        }
        return hasPassed ? 0 : FAILED;
    }

    /** Why the campaign cannot start, if there is a reason. */
    Optional<String> obstacle() {
        if (cuts < 1 || cuts > CUTS_MAX) {
            return Optional.of("--cuts is " + cuts + ", and has to be 1 to " + CUTS_MAX);
        }
        if (ensembles < 1 || ensembles > ENSEMBLES_MAX) {
            return Optional.of("--ensembles is " + ensembles + ", and has to be 1 to " + ENSEMBLES_MAX);
        }
        for (HolderKind kind : HolderKind.values()) {
            String program = kind.command(holders).getFirst();
            if (!Files.isExecutable(Path.of(program))) {
                return Optional.of("there is no holder " + program + "; run deploy/chaos/holders/install " + holders);
            }
        }
        return Network.isPossible()
                ? Optional.empty()
                : Optional.of("this campaign needs " + Equipment.need(Theme.PARTITION));
    }

    /** Runs the campaign, and returns whether it could inject its network failures. */
    private boolean play(Path directory, LockReport report, Consumer<String> progressLog)
            throws IOException, InterruptedException {
        try (LockSites sites = new LockSites(
                directory, holders.toAbsolutePath(), Launcher.ofEnvironment().shortLived())) {
            Runtime.getRuntime().addShutdownHook(new Thread(sites::close, "stop-chaos"));
            new LockCampaign(CutPlan.schedule(cuts), continues, report, progressLog).run(sites.start(ensembles));
            return true;
        } catch (EnsembleException | TimeoutException e) {
            progressLog.accept("cannot continue: " + e.getMessage());
            return false;
        }
    }
}
