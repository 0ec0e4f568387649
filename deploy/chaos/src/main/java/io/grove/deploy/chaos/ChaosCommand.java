package io.grove.deploy.chaos;

import static io.grove.ensemble.Deadline.seconds;

import io.grove.api.internal.health.InitialMembers;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Network;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.chaos.locks.LocksCommand;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Directories;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove chaos}: injects faults into real processes, and checks every guarantee. */
@Command(
        name = "chaos",
        mixinStandardHelpOptions = true,
        subcommands = {CheckCommand.class, LocksCommand.class},
        description = {
            "Starts members as processes, each in its own network where that is possible, and injects faults while"
                    + " clients work: rounds with one kind of fault, then one with all, again and again. The results of"
                    + " the clients are recorded, and checked after each round. Stops at the first violation.",
            "While a fault leaves a majority of voters intact, write outages must stay within the guaranteed bound.",
            "Some faults need root, loop devices, xfsprogs, iproute2, nftables, libfaketime or a C compiler, and are"
                    + " left out without."
        },
        footer = {"", "Exit codes: 0 every promise held, 1 one did not (history and logs are kept), 2 usage."})
public final class ChaosCommand implements Callable<Integer> {
    private static final int PROMISE_BROKEN = 1;
    private static final int USAGE = 2;

    @Option(names = "--members", paramLabel = "N", description = "Number of members, 1, 3 or 5. Default: 3")
    private int memberCount = 3;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Seconds in which new rounds start; at least one of each kind runs. Default: 180")
    private int seconds = 180;

    @Option(
            names = "--round",
            paramLabel = "N",
            description = "Duration of a round in seconds, without its end. Default: 20")
    private int roundSeconds = 20;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed of the faults and operations, to repeat them. Default: a new one")
    private @Nullable Long seed;

    @Option(
            names = "--mixed",
            description = "Only rounds with all of these faults. Default: those with one of them come first.")
    private boolean onlyMixed;

    @Option(
            names = "--faults",
            paramLabel = "LIST",
            split = ",",
            description = "Of restart, kill, power, crash, pause, transfer, partition, loss, connections, mtu,"
                    + " bandwidth, link, clock, disk, stall, leader-stall, catch-up, flap, session, members, slow-disk."
                    + " Default: all but slow-disk")
    private List<String> faults = List.of();

    @Option(
            names = "--loopback",
            description = "Runs all members on loopback, without the faults that need separate networks.")
    private boolean loopback;

    @Option(
            names = "--rtt",
            paramLabel = "MS",
            description = "Round-trip time between members, up to 40; jitter adds up to as much again. Needs a C"
                    + " compiler, and a network fault, such as partition, loss or flap. Default: 0")
    private int roundTripMs;

    @Option(names = "--json", description = "Prints a summary as one line of JSON, and the progress to standard error.")
    private boolean json;

    @Option(names = "--markdown", description = "Ends with tables of faults, promises and write outages.")
    private boolean markdown;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "A new folder for data and logs, which are kept. Default: a temporary one")
    private @Nullable Path data;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Set<Theme> themes = EnumSet.noneOf(Theme.class);
        for (String word : faults) {
            Theme theme = Nemesis.theme(word);
            if (theme == null || theme == Theme.MIXED) {
                System.err.println("grove: no fault is called " + word);
                return USAGE;
            }
            themes.add(theme);
        }
        if (!InitialMembers.isValidCount(memberCount)) {
            System.err.println("grove: --members is " + memberCount + ", and has to be " + InitialMembers.COUNTS);
            return USAGE;
        }
        if (themes.isEmpty()) {
            // Slow disks accompany half of the other faults and prolong them, so far fewer of those would be tested.
            themes = EnumSet.complementOf(EnumSet.of(Theme.MIXED, Theme.SLOW_DISK));
        }
        return run(themes);
    }

    private int run(Set<Theme> themes) throws IOException, InterruptedException {
        PrintStream out = json ? System.err : System.out;
        Deadline clock = Deadline.after(Duration.ofDays(1));
        Consumer<String> progressLog = line -> out.printf("%8s  %s%n", seconds(clock.elapsed()), line);
        boolean mayHaveNetwork = !loopback && Network.isPossible();
        Set<Theme> missing = Equipment.missing(themes, mayHaveNetwork);
        missing.forEach(
                theme -> progressLog.accept("left out: " + theme.title() + ", which needs " + Equipment.need(theme)));
        if (themes.contains(Theme.FLAP) && !mayHaveNetwork) {
            progressLog.accept("left out: links that stall, which need " + Equipment.need(Theme.PARTITION));
        }
        List<Theme> possible = new ArrayList<>(themes);
        possible.removeAll(missing);
        if (possible.isEmpty()) {
            System.err.println("grove: this machine supports none of these faults");
            return USAGE;
        }
        if (roundTripMs != 0
                && (roundTripMs < 0 || roundTripMs > 40 || !Equipment.isNetwork(possible, mayHaveNetwork))) {
            System.err.println("grove: --rtt must be 0 to 40, and needs a network for each member; see --help");
            return USAGE;
        }
        Path directory = data == null
                ? Files.createTempDirectory("grove-chaos")
                : Files.createDirectories(data).toAbsolutePath();
        long chosen = seed == null ? ThreadLocalRandom.current().nextLong(1_000_000) : seed;
        progressLog.accept("seed " + chosen + ", " + memberCount + " members, in " + directory);
        Duration length = Duration.ofSeconds(seconds);
        Duration round = Duration.ofSeconds(roundSeconds);
        Campaign.Plan plan = new Campaign.Plan(directory, memberCount, length, round, possible, onlyMixed, chosen);
        return play(plan, mayHaveNetwork, progressLog);
    }

    private int play(Campaign.Plan plan, boolean mayHaveNetwork, Consumer<String> progressLog)
            throws InterruptedException, IOException {
        Report report;
        try (Equipment equipment = Equipment.of(
                        plan.directory(), plan.memberCount(), EnumSet.copyOf(plan.themes()), mayHaveNetwork);
                Campaign campaign = Campaign.of(plan, Launcher.ofEnvironment().shortLived(), equipment, progressLog)) {
            // Stops the members on Ctrl-C too. Closing the campaign twice is harmless.
            Runtime.getRuntime().addShutdownHook(new Thread(campaign::close, "stop-chaos"));
            equipment.delayPackets(roundTripMs);
            report = campaign.run();
        } catch (EnsembleException | TimeoutException e) {
            progressLog.accept("FAILED: " + e.getMessage() + "; seed " + plan.seed() + ", logs in " + plan.directory());
            return PROMISE_BROKEN;
        }
        report.outages().lines().forEach(progressLog);
        progressLog.accept(report.summary() + "; seed " + plan.seed());
        if (markdown) {
            System.out.println(report.toMarkdown());
        }
        if (json) {
            System.out.println(report.toJson(plan.seed()));
        }
        if (report.isClean() && data == null) {
            Directories.delete(plan.directory());
        }
        return report.isClean() ? 0 : PROMISE_BROKEN;
    }
}
