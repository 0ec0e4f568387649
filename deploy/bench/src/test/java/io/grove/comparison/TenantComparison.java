package io.grove.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how a noisy team's floods affect a quiet team, on one system at a time. {@code deploy/bench/compare --help}
 * explains the options.
 */
@Command(name = "compare --tenants")
final class TenantComparison implements Callable<Integer> {
    private static final String ALONE = "none";
    private static final JvmTerms TERMS = new JvmTerms("2g", 100_000);

    @Option(names = "--grove", required = true)
    private Path launcher;

    @Option(names = "--page", required = true)
    private Path page;

    @Option(names = "--print-only")
    private boolean isPrintOnly;

    @Option(names = "--systems", split = ",")
    private List<String> systems = List.of("grove", "zookeeper", "etcd");

    @Option(names = "--floods", split = ",")
    private List<String> floods = Flood.KINDS;

    @Option(names = "--sessions")
    private int sessions = 1_000;

    @Option(names = "--requests", split = ",")
    private List<Integer> requests = List.of(2_000, 500);

    @Option(names = "--rounds")
    private int rounds = 2;

    @Option(names = "--seconds")
    private int seconds = 10;

    /**
     * The totals of one flood's rounds: the quiet team's results, the flood's operations, and the members' CPU time.
     */
    private record Sum(QuietTeam.Seen seen, long operations, Duration cpu) {
        Sum plus(Sum other) {
            return new Sum(seen.plus(other.seen), operations + other.operations, cpu.plus(other.cpu));
        }
    }

    /** Runs the comparison, prints its table, and writes it into the documentation page. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new TenantComparison()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (!Flood.KINDS.containsAll(floods)) {
            System.err.println("compare: the floods are " + String.join(", ", Flood.KINDS));
            return 2;
        }
        Path directory = Files.createTempDirectory("grove-tenants");
        ProcessorTime before = ProcessorTime.now();
        StringBuilder table = new StringBuilder("| system | flood | flood ops/s | members' CPU, cores |"
                + " quiet p50, ms | p99, ms | p99 slowdown | failed writes, lost sessions, RESYNC |\n"
                + "|---|---|---:|---:|---:|---:|---:|---:|\n");
        for (String name : systems) {
            try (ComparedSystem system =
                    ComparedSystem.named(name, directory.resolve(name), new Launcher(launcher), TERMS)) {
                Runtime.getRuntime().addShutdownHook(new Thread(system::close));
                system.start();
                system.awaitReady(Deadline.after(Duration.ofMinutes(2)));
                EqualTerms.require(system);
                table.append(measure(name, system, directory.resolve(name)));
            }
        }
        String result = "%d cores, JDK %s; %,d sessions, %d rounds of %d s.\n%s\n\n%s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("java.version"),
                        sessions,
                        rounds,
                        seconds,
                        ProcessorTime.now().since(before).describeStealTime(),
                        table);
        System.out.println(result);
        if (!isPrintOnly) {
            GeneratedSection.write(page, "tenants", result);
        }
        return 0;
    }

    /** Returns the rows of a system: without a limit, and for Grove then with each limit. */
    private String measure(String name, ComparedSystem system, Path members) throws Exception {
        Teams teams = new Teams(
                name, ComparedSystem.members().stream().map(system::address).toList());
        teams.create(members);
        Process flood = start(teams);
        try (QuietTeam quiet = new QuietTeam(teams)) {
            rounds(system, quiet, flood, 1);
            StringBuilder rows = new StringBuilder(rows(system.name(), rounds(system, quiet, flood, rounds)));
            for (int limit : teams.isGrove() ? requests : List.<Integer>of()) {
                teams.limit(limit);
                rows.append(rows("%s, %,d/s".formatted(system.name(), limit), rounds(system, quiet, flood, rounds)));
            }
            System.err.print(rows);
            return rows.toString();
        } finally {
            flood.destroyForcibly().waitFor();
        }
    }

    private Map<String, Sum> rounds(ComparedSystem system, QuietTeam quiet, Process flood, int count) throws Exception {
        Map<String, Sum> sums = new LinkedHashMap<>();
        List<String> kinds = new ArrayList<>(floods);
        kinds.add(0, ALONE);
        for (int round = 0; round < count; round++) {
            for (String kind : kinds) {
                Sum sum = sample(system, quiet, kind.equals(ALONE) ? null : flood, kind);
                System.err.printf(
                        "%s, %s: p99 %.1f ms%n", system.name(), kind, sum.seen().percentile(0.99));
                sums.merge(kind, sum, Sum::plus);
            }
        }
        return sums;
    }

    /** Starts the flood's process at the lowest CPU priority, as if its clients ran on other machines. */
    private Process start(Teams teams) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "nice", "-n", "19", ProcessHandle.current().info().command().orElseThrow()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-Xmx4g", "-cp", System.getProperty("java.class.path"), Flood.class.getName()));
        command.addAll(List.of(teams.system(), String.join(",", teams.addresses()), Integer.toString(sessions)));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private Sum sample(ComparedSystem system, QuietTeam quiet, @Nullable Process flood, String kind) throws Exception {
        long mark = quiet.mark();
        ask(flood, kind);
        Duration cpuBefore = system.totalCpu();
        List<CompletableFuture<Double>> writes = quiet.write(Duration.ofSeconds(seconds));
        Duration cpu = system.totalCpu().minus(cpuBefore);
        long operations = Long.parseLong(ask(flood, "end"));
        if (flood != null) {
            flood.inputReader(UTF_8).readLine();
        }
        return new Sum(quiet.check(writes, mark), operations, cpu);
    }

    private static String ask(@Nullable Process flood, String line) throws IOException {
        if (flood == null) {
            return "0";
        }
        flood.outputWriter(UTF_8).append(line).append('\n').flush();
        return Objects.requireNonNull(flood.inputReader(UTF_8).readLine(), "the flood has ended");
    }

    private String rows(String system, Map<String, Sum> sums) {
        double alone = sums.get(ALONE).seen().percentile(0.99);
        StringBuilder rows = new StringBuilder();
        sums.forEach((kind, sum) -> rows.append(String.format(
                Locale.ROOT,
                "| %s | %s | %,d | %.2f | %.1f | %,.1f | %,.1f | %d, %d, %s |%n",
                system,
                kind,
                sum.operations() / rounds / seconds,
                sum.cpu().toMillis() / 1e3 / rounds / seconds,
                sum.seen().percentile(0.5),
                sum.seen().percentile(0.99),
                sum.seen().percentile(0.99) / alone,
                sum.seen().failed(),
                sum.seen().lost(),
                system.startsWith(GroveSystem.NAME) ? sum.seen().resyncs() : "-")));
        return rows.toString();
    }
}
