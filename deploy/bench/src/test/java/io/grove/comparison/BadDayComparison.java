package io.grove.comparison;

import static io.grove.comparison.badday.CaseResult.GROVE;
import static io.grove.comparison.badday.CaseResult.ZOOKEEPER;

import io.grove.comparison.badday.AcceptedException;
import io.grove.comparison.badday.BadDay;
import io.grove.comparison.badday.CaseResult;
import io.grove.comparison.badday.Choices;
import io.grove.comparison.badday.ClientDay;
import io.grove.comparison.badday.ClientDayResult;
import io.grove.comparison.badday.Summary;
import io.grove.comparison.badday.Sweep;
import io.grove.deploy.chaos.environment.Network;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The same bad days on Grove and on ZooKeeper. {@code deploy/bench/compare --help} explains the options. */
@Command(name = "compare")
final class BadDayComparison implements Callable<Integer> {
    private static final String SECTION = "bad-days";
    private static final String CLIENTS_SECTION = "clients-bad-days";
    private static final List<String> SYSTEMS = List.of(GROVE, ZOOKEEPER);

    @Mixin
    private final RunOptions options = new RunOptions();

    @Option(names = "--sweep")
    private boolean isSweep;

    @Option(names = "--clients")
    private boolean isOfClients;

    @Option(names = "--case", split = RunOptions.COMMA)
    private @Nullable List<String> names;

    @Option(names = "--list")
    private boolean isList;

    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--systems", split = RunOptions.COMMA)
    private List<String> systems = SYSTEMS;

    @Option(names = "--old")
    private @Nullable Path old;

    @Option(names = "--logs")
    private @Nullable Path logs;

    /** A member of Grove that was slow to find its first leader keeps longer election timeouts for up to a minute. */
    @Option(names = "--settle")
    private Duration settle = Duration.ofSeconds(60);

    private final List<CaseResult> results = new ArrayList<>();
    private boolean hasFailure;

    /** Runs the selected cases, and prints their results. A run of all cases also writes its table into the page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new BadDayComparison(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (names != null && names.isEmpty()) {
            throw new IllegalArgumentException("--case needs a name");
        }
        if (isOfClients) {
            if (isSweep) {
                throw new IllegalArgumentException("--sweep and --clients are separate runs");
            }
            List<ClientDay> days = ClientDay.matching(names == null ? List.of("*") : names);
            return compare(days.stream().map(ClientDay::label).toList(), CLIENTS_SECTION, () -> measureClients(days));
        }
        List<BadDay> cases = cases();
        return compare(cases.stream().map(BadDay::name).toList(), SECTION, () -> measure(cases));
    }

    private int compare(List<String> selected, String section, Callable<String> measurement) throws Exception {
        if (isList) {
            selected.forEach(System.out::println);
            return 0;
        }
        checkOptions();
        if (names != null || old != null || systems.size() < SYSTEMS.size()) {
            options.printOnly();
        }
        options.requireSection(section);
        try (Ensembles none = new Ensembles()) {
            options.publish(section, measurement, none);
        } catch (CancellationException e) {
            return 1;
        }
        return hasFailure ? 1 : 0;
    }

    private List<BadDay> cases() {
        if (names == null) {
            return Sweep.cases();
        }
        return BadDay.matching(names, isSweep ? Sweep.cases() : BadDay.all());
    }

    private void checkOptions() {
        if (systems.isEmpty() || !SYSTEMS.containsAll(systems)) {
            throw new IllegalArgumentException("--systems takes grove and zookeeper, not " + systems);
        }
        systems = SYSTEMS.stream().filter(systems::contains).toList();
        Path script = launcher().script();
        if (systems.contains(GROVE) && !(Files.isRegularFile(script) && Files.isExecutable(script))) {
            throw new IllegalArgumentException("no launcher " + script);
        }
        if (!isOfClients && !Network.isPossible()) {
            throw new IllegalArgumentException("--outages needs root, iproute2 and nftables");
        }
        if (logs != null) {
            try {
                Files.createDirectories(logs);
            } catch (IOException e) {
                throw new IllegalArgumentException("--logs: cannot create the directory " + logs, e);
            }
        }
    }

    private Launcher launcher() {
        return old == null ? options.launcher() : new Launcher(old);
    }

    /** Prints each case's row as soon as the case ends, and returns the summary. */
    private String measure(List<BadDay> cases) throws Exception {
        System.out.print(new MarkdownTable(2, CaseResult.head(systems)));
        Map<Integer, List<BadDay>> byVoters =
                cases.stream().collect(Collectors.groupingBy(BadDay::voters, TreeMap::new, Collectors.toList()));
        for (Map.Entry<Integer, List<BadDay>> entry : byVoters.entrySet()) {
            try (BadDayRig rig = new BadDayRig(Optional.ofNullable(logs))) {
                run(rig, entry.getKey(), entry.getValue());
            }
        }
        System.out.println();
        Summary summary = new Summary(systems, results);
        MarkdownTable table = new MarkdownTable(1, summary.head());
        summary.rows().forEach(table::add);
        return table.toString();
    }

    private void run(BadDayRig rig, int voters, List<BadDay> cases) throws Exception {
        try {
            rig.start(systems, voters, launcher());
            if (systems.contains(GROVE)) {
                Ensembles.report("%d voters are ready, and settle for %s".formatted(voters, Deadline.seconds(settle)));
                Deadline.after(settle).pause(settle);
            }
            for (BadDay day : cases) {
                CaseResult result = new CaseResult(day, rig.run(new Choices(day, seed)), AcceptedException.ALL);
                results.add(result);
                hasFailure |= result.isFailure();
                System.out.print(MarkdownTable.row(result.row(systems)));
            }
        } catch (Exception e) {
            throw unlessCanceled(rig, e);
        }
    }

    /** Prints each case's rows as soon as the case ends, and returns the whole table. */
    private String measureClients(List<ClientDay> days) throws Exception {
        MarkdownTable table = new MarkdownTable(ClientDayResult.LABELS, ClientDayResult.head());
        System.out.print(table);
        try (BadDayRig rig = new BadDayRig(Optional.ofNullable(logs))) {
            try {
                rig.startForClients(systems, launcher());
                for (ClientDay day : days) {
                    ClientDayResult result = rig.run(day, seed);
                    hasFailure |= result.isFailure();
                    for (List<String> row : result.rows(systems)) {
                        table.add(row);
                        System.out.print(MarkdownTable.row(row));
                    }
                }
            } catch (Exception e) {
                throw unlessCanceled(rig, e);
            }
        }
        System.out.println();
        return table.toString();
    }

    /** After Ctrl-C the members are gone, and the resulting failure is not worth a stack trace. */
    private static Exception unlessCanceled(BadDayRig rig, Exception failure) {
        return rig.isClosed() ? new CancellationException() : failure;
    }
}
