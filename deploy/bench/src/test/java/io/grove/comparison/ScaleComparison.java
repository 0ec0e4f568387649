package io.grove.comparison;

import static io.grove.comparison.ComparedWorkload.VALUE;

import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures each system with many sessions, and then with many znodes. The systems run sequentially, each on a new
 * ensemble. {@code deploy/bench/compare --help} explains the options.
 */
@Command(name = "compare --scale")
final class ScaleComparison implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int UNDER_WAY = 32;
    private static final int ZNODES_PER_COMMIT = 100;
    private static final int ZNODES_PER_DIRECTORY = 1_000;
    private static final int WRITERS = 4;
    private static final int COMMAND_RUNS = 11;
    private static final int ROUNDS = 5;
    private static final long WARMING_TIMES = 6;
    private static final long SETTLING_TIMES = 4;
    private static final double MB = 1e6;

    @Option(names = "--grove", required = true)
    private Path launcher;

    @Option(names = "--page", required = true)
    private Path page;

    @Option(names = "--print-only")
    private boolean isPrintOnly;

    @Option(names = "--systems", split = ",")
    private List<String> systems = List.of("grove", "zookeeper", "etcd");

    @Option(names = "--sessions")
    private int sessions = 5_000;

    @Option(names = "--znodes")
    private int znodes = 1_000_000;

    @Option(names = "--heap")
    private String heap = "2g";

    @Option(names = "--snapshot-entries")
    private int snapshotEntries = 5_000;

    @Option(names = "--seconds")
    private int seconds = 20;

    private final ScaleTable table = new ScaleTable();
    private int openings;

    /** Runs the comparison, prints its table, and writes it into the documentation page. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ScaleComparison()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("grove-scale");
        ProcessorTime before = ProcessorTime.now();
        for (String name : systems) {
            try (ComparedSystem system = ensembleOf(name, directory.resolve(name))) {
                start(system);
                measureSessions(system);
                measureZnodes(system);
                measureCommand(system);
                measureWrites(system);
                measureRestart(system);
            }
            // Startup is measured last, when this process has JIT-compiled the system's client.
            try (ComparedSystem system = ensembleOf(name, directory.resolve(name + "-new"))) {
                measureStart(system);
            }
        }
        String result =
                terms() + "\n" + ProcessorTime.now().since(before).describeStealTime() + "\n\n" + table.markdown();
        System.out.println(result);
        if (!isPrintOnly) {
            GeneratedSection.write(page, "scale", result);
        }
        return 0;
    }

    private ComparedSystem ensembleOf(String name, Path directory) throws Exception {
        return ComparedSystem.named(name, directory, new Launcher(launcher), new JvmTerms(heap, snapshotEntries));
    }

    /** Returns the CPU time that all members have used until they are ready. */
    private static Duration start(ComparedSystem system) throws Exception {
        // Members must not outlive this process when it is asked to terminate.
        Runtime.getRuntime().addShutdownHook(new Thread(system::close));
        system.start();
        system.awaitReady(Deadline.after(TIMEOUT));
        Duration cpu = system.totalCpu();
        EqualTerms.require(system);
        return cpu;
    }

    private void measureStart(ComparedSystem system) throws Exception {
        note(system, "new member's CPU time until ready, s", start(system).toMillis() / 3e3);
        note(system, "sessions opened per second on new members", openingRate(system));
    }

    private String terms() {
        return "%d cores, %s, JDK %s; %,d sessions, %,d znodes, %s heaps, snapshots every %,d log entries."
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("java.version"),
                        sessions,
                        znodes,
                        heap,
                        snapshotEntries);
    }

    private void note(ComparedSystem system, String figure, double value) {
        if (value > 0) {
            table.add(figure, system.name(), value);
        }
        System.err.printf("%s: %s: %.3f%n", system.name(), figure, value);
    }

    private void measureSessions(ComparedSystem system) throws Exception {
        Deadline limit = Deadline.after(Duration.ofSeconds(WARMING_TIMES * seconds));
        for (boolean isWarm = false; !isWarm && !limit.isOver(); ) {
            Compilers before = Compilers.of(system);
            Deadline begun = Deadline.after(TIMEOUT);
            openingRate(system);
            isWarm = Compilers.of(system).wereIdleSince(before, begun.elapsed());
        }
        note(system, "sessions with an ephemeral, opened per second", median(ROUNDS, () -> openingRate(system)));
        note(system, "members' idle CPU without sessions, % of a core", idleCpu(system));
        List<LoadClient> clients = openSessions(system);
        try {
            note(system, "idle CPU with all sessions", idleCpu(system));
        } finally {
            LoadClient.closeAll(clients);
        }
    }

    private static double median(int rounds, Callable<Double> measurement) throws Exception {
        List<Double> values = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            values.add(measurement.call());
        }
        return Spread.of(values.stream()).median();
    }

    private double openingRate(ComparedSystem system) throws Exception {
        Deadline begun = Deadline.after(TIMEOUT);
        List<LoadClient> clients = openSessions(system);
        double rate = perSecond(sessions, begun);
        LoadClient.closeAll(clients);
        return rate;
    }

    private List<LoadClient> openSessions(ComparedSystem system) throws Exception {
        String prefix = "/session" + ++openings + "-";
        List<LoadClient> clients = new ArrayList<>();
        Window opening = new Window(UNDER_WAY);
        try {
            for (int i = 0; i < sessions; i++) {
                opening.awaitSlot();
                LoadClient client = system.loadClient(ComparedSystem.members().get(i % 3));
                clients.add(client);
                opening.add(client.createEphemeral(prefix + i, VALUE));
            }
            opening.awaitAll();
            return clients;
        } catch (Exception e) {
            LoadClient.closeAll(clients);
            throw e;
        }
    }

    private static double perSecond(int count, Deadline begun) {
        return count * 1e9 / begun.elapsed().toNanos();
    }

    /**
     * Returns the members' total idle CPU use in percent of a core, after a pause in which the JVMs finish compiling
     * and Grove shrinks its heap.
     */
    private double idleCpu(ComparedSystem system) throws Exception {
        Duration calm = Duration.ofSeconds(seconds);
        Duration settling = calm.multipliedBy(SETTLING_TIMES);
        Deadline.after(settling).pause(settling);
        Duration before = system.totalCpu();
        Deadline.after(calm).pause(calm);
        return 100.0 * system.totalCpu().minus(before).toMillis() / calm.toMillis();
    }

    private void measureZnodes(ComparedSystem system) throws Exception {
        OptionalLong heapBefore = liveHeap(system);
        try (LoadClient client = system.loadClient(system.leader())) {
            Window creating = new Window(UNDER_WAY);
            for (int i = 0; i < znodes; i += ZNODES_PER_DIRECTORY) {
                creating.awaitSlot();
                creating.add(client.create(directory(i), VALUE));
            }
            creating.awaitAll();
            SplittableRandom random = new SplittableRandom(1);
            Deadline begun = Deadline.after(TIMEOUT);
            for (int i = 0; i < znodes; i += ZNODES_PER_COMMIT) {
                creating.awaitSlot();
                creating.add(client.createAll(
                        IntStream.range(i, i + ZNODES_PER_COMMIT)
                                .mapToObj(znode -> directory(znode) + "/" + znode)
                                .toList(),
                        () -> ManyZnodes.randomValue(random)));
            }
            creating.awaitAll();
            note(system, "znodes created per second, 100 per commit", perSecond(znodes, begun));
        }
        if (heapBefore.isPresent()) {
            double added = liveHeap(system).orElseThrow() - heapBefore.getAsLong();
            note(system, "heap per znode, bytes", added / znodes);
        }
        system.awaitReady(Deadline.after(TIMEOUT));
    }

    private static String directory(int znode) {
        return "/folder" + znode / ZNODES_PER_DIRECTORY;
    }

    /** Returns a follower's live heap, because a follower holds nothing but the data. */
    private OptionalLong liveHeap(ComparedSystem system) throws Exception {
        String follower = follower(system);
        return Memory.liveHeap(system.process(follower).pid(), system.data(follower));
    }

    private static String follower(ComparedSystem system) throws Exception {
        String leader = system.leader();
        return ComparedSystem.members().stream()
                .filter(member -> !member.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /** Records the median of several runs; the first run prepares the JVM for the others. */
    private void measureCommand(ComparedSystem system) throws Exception {
        List<String> command = system.readCommand(directory(0));
        if (command.isEmpty()) {
            return;
        }
        note(system, "command-line read, s", median(COMMAND_RUNS, () -> secondsOf(command)));
    }

    private static double secondsOf(List<String> command) throws Exception {
        Deadline begun = Deadline.after(TIMEOUT);
        Process reading = new ProcessBuilder(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
        if (reading.waitFor() != 0) {
            throw new IllegalStateException(command + " has failed");
        }
        return begun.elapsed().toMillis() / 1e3;
    }

    private void measureWrites(ComparedSystem system) throws Exception {
        List<Path> directories =
                ComparedSystem.members().stream().map(system::data).toList();
        GrowingFiles snapshots = new GrowingFiles(directories, SnapshotFiles.NAME);
        WriteDelays delays = new WriteDelays();
        List<LoadClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < WRITERS; i++) {
                LoadClient client = system.loadClient(ComparedSystem.members().get(i % 3));
                clients.add(client);
                delays.keepWriting(client, directory(0));
            }
            Deadline end = Deadline.after(Duration.ofSeconds(3L * seconds));
            while (!end.isOver()) {
                end.pause(POLL_INTERVAL);
                delays.snapshot(snapshots.haveGrown());
            }
        } finally {
            delays.end();
            LoadClient.closeAll(clients);
        }
        note(system, "p99 write latency, ms", delays.p99Ms(false));
        note(system, "p99 during a snapshot, ms", delays.p99Ms(true));
        long largest =
                directories.stream().mapToLong(SnapshotFiles::largest).max().orElse(0);
        note(system, "largest snapshot or database, MB", largest / MB);
    }

    private void measureRestart(ComparedSystem system) throws Exception {
        String member = follower(system);
        note(
                system,
                "memory per member, MB",
                Memory.resident(system.process(member).pid()) / MB);
        note(system, "restart after a kill, until ready, s", median(ROUNDS, () -> restartSeconds(system, member)));
    }

    private static double restartSeconds(ComparedSystem system, String member) throws Exception {
        system.process(member).kill();
        Deadline begun = Deadline.after(TIMEOUT);
        system.restart(member);
        begun.await(member + " to be ready", () -> system.isReady(member));
        double elapsed = begun.elapsed().toMillis() / 1e3;
        system.awaitReady(begun);
        return elapsed;
    }
}
