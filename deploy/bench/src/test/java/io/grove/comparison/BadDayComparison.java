package io.grove.comparison;

import static io.grove.comparison.badday.CaseResult.GROVE;
import static io.grove.comparison.badday.CaseResult.ZOOKEEPER;

import io.grove.comparison.badday.AcceptedException;
import io.grove.comparison.badday.BadDay;
import io.grove.comparison.badday.CaseResult;
import io.grove.comparison.badday.Choices;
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
    private static final List<String> SYSTEMS = List.of(GROVE, ZOOKEEPER);

    @Mixin
    private final RunOptions options = new RunOptions();

    @Option(names = "--sweep")
    private boolean isSweep;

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

    /** Runs the selected cases, and prints their results. A full sweep also writes its summary into the page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new BadDayComparison(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        List<BadDay> cases = cases();
        if (isList) {
            cases.forEach(day -> System.out.println(day.name()));
            return 0;
        }
        checkOptions();
        if (names != null || old != null || systems.size() < SYSTEMS.size()) {
            options.printOnly();
        }
        options.requireSection(SECTION);
        try (Ensembles none = new Ensembles()) {
            options.publish(SECTION, () -> measure(cases), none);
        } catch (CancellationException e) {
            return 1;
        }
        return results.stream().anyMatch(CaseResult::isFailure) ? 1 : 0;
    }

    private List<BadDay> cases() {
        if (names == null) {
            return Sweep.cases();
        }
        if (names.isEmpty()) {
            throw new IllegalArgumentException("--case needs a name");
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
        if (!Network.isPossible()) {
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
                System.out.print(MarkdownTable.row(result.row(systems)));
            }
        } catch (Exception e) {
            // After Ctrl-C the members are gone, and the resulting failure is not worth a stack trace.
            throw rig.isClosed() ? new CancellationException() : e;
        }
    }
}
