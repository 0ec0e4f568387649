package io.grove.comparison;

import io.grove.cli.bench.BenchResult;
import io.grove.cli.bench.ClosedLoop;
import io.grove.deploy.ensemble.ChildProcess;
import io.grove.deploy.ensemble.Launcher;
import io.grove.deploy.time.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The same loads on each system, in rounds: all systems measure a workload before the next one begins. Each ensemble is
 * started once and runs through all rounds, so that its JVMs have compiled their code; the others are paused meanwhile.
 * The first round does not count. {@code deploy/bench/compare --help} explains the options.
 */
@Command(name = "compare")
final class ThroughputComparison implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Members that stood still choose another leader, and claim to be ready until they notice. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    @Option(names = "--grove", required = true)
    private Path launcher;

    @Option(names = "--page", required = true)
    private Path page;

    @Option(names = "--print-only")
    private boolean isPrintOnly;

    @Option(names = "--systems", split = ",")
    private List<String> systems = List.of("grove", "zookeeper", "etcd");

    @Option(names = "--workloads", split = ",")
    private List<ComparedWorkload> workloads = List.of(ComparedWorkload.values());

    @Option(names = "--rounds")
    private int rounds = 5;

    /** Duration of the round that does not count: Java VMs on two busy cores take minutes to compile their code. */
    @Option(names = "--first")
    private int firstSeconds = 15;

    @Option(names = "--warmup")
    private int warmupSeconds = 2;

    @Option(names = "--seconds")
    private int seconds = 3;

    private final List<ComparedSystem> started = new CopyOnWriteArrayList<>();
    private final ComparisonTable table = new ComparisonTable();

    /** Runs the comparison, prints its table, and writes it into the page. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ThroughputComparison()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path folder = Files.createTempDirectory("grove-comparison");
        // A process that is paused would outlive an interrupt.
        Runtime.getRuntime().addShutdownHook(new Thread(this::killAll));
        int ofRound = workloads.size() * systems.size();
        int pauses = (rounds + 1) * (warmupSeconds + 3);
        say("%d measurements, about %d minutes"
                .formatted((rounds + 1) * ofRound, 1 + ofRound * (firstSeconds + rounds * seconds + pauses) / 60));
        say("first what the machine can do");
        String limits = MachineLimits.markdown(folder);
        try {
            for (String name : systems) {
                start(ComparedSystem.named(name, folder.resolve(name), new Launcher(launcher)));
            }
            for (int round = 0; round <= rounds; round++) {
                for (ComparedWorkload workload : workloads) {
                    measure(round, workload);
                }
            }
        } finally {
            killAll();
        }
        String result = table.markdown(terms()) + "\n" + limits;
        System.out.println(result);
        if (!isPrintOnly) {
            GeneratedSection.write(page, "comparison", result);
        }
        return 0;
    }

    private String terms() {
        return ("%d cores, %s, Java %s. Medians of %d rounds, each %d s after %d s of warm-up, "
                        + "after a round of %d s each that is not counted.")
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("java.version"),
                        rounds,
                        seconds,
                        warmupSeconds,
                        firstSeconds);
    }

    private void start(ComparedSystem system) throws Exception {
        system.start();
        started.add(system);
        system.awaitReady(Deadline.after(PATIENCE));
        EqualTerms.require(system);
        system.pause();
        say(system.name() + " is ready");
    }

    /** All systems, beginning with another one in each round. */
    private void measure(int round, ComparedWorkload workload) throws Exception {
        for (int i = 0; i < started.size(); i++) {
            ComparedSystem system = started.get((round + i) % started.size());
            system.resume();
            Deadline.after(SETTLING).pause(SETTLING);
            system.awaitReady(Deadline.after(PATIENCE));
            BenchResult result = measure(system, workload, round == 0 ? firstSeconds : seconds);
            system.pause();
            if (round > 0) {
                table.add(workload, system.name(), result);
            }
            say("round %d of %d, %s, %s: %,.0f op/s, %d failed"
                    .formatted(round, rounds, workload, system.name(), result.rate(), result.failures()));
        }
    }

    private BenchResult measure(ComparedSystem system, ComparedWorkload workload, int lasting) throws Exception {
        ClosedLoop loop = new ClosedLoop();
        List<LoadClient> clients = connect(system, workload);
        try {
            operations(clients, workload).forEach(loop::keep);
            return loop.measure(
                    Duration.ofSeconds(warmupSeconds), Duration.ofSeconds(lasting), system::cpu, progress -> {});
        } finally {
            loop.end();
            LoadClient.closeAll(clients);
        }
    }

    private static List<LoadClient> connect(ComparedSystem system, ComparedWorkload workload) throws Exception {
        int leader = ComparedSystem.members().indexOf(system.leader());
        List<LoadClient> clients = new ArrayList<>();
        for (int i = 0; i < workload.clients(); i++) {
            clients.add(system.loadClient(ComparedSystem.members().get((leader + workload.placeOf(i)) % 3)));
        }
        return clients;
    }

    /** All concurrent operations. The key of each client exists, and so does the common one. */
    private static List<Supplier<CompletableFuture<?>>> operations(
            List<LoadClient> clients, ComparedWorkload workload) {
        List<CompletableFuture<?>> created = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            for (String key : List.of(key(i), ComparedWorkload.SHARED)) {
                // It is there from the second time on.
                created.add(clients.get(i).create(key, ComparedWorkload.VALUE).handle((done, exists) -> true));
            }
        }
        created.forEach(CompletableFuture::join);
        ComparedWorkload.Load load = workload.load();
        List<Supplier<CompletableFuture<?>>> operations = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            for (int j = 0; j < workload.outstanding(); j++) {
                operations.add(load.operation(clients.get(i), key(i)));
            }
        }
        return operations;
    }

    private static String key(int client) {
        return "/c" + client;
    }

    private synchronized void killAll() {
        for (ComparedSystem system : started) {
            ComparedSystem.members().forEach(member -> kill(system.process(member)));
            system.close();
        }
        started.clear();
    }

    private static void kill(ChildProcess process) {
        try {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void say(String line) {
        System.err.println(line);
    }
}
