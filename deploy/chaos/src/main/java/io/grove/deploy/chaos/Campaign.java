package io.grove.deploy.chaos;

import io.grove.deploy.chaos.environment.Disks;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.MemberLogs;
import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.history.Entry;
import io.grove.deploy.history.HistoryChecker;
import io.grove.deploy.history.HistoryFile;
import io.grove.deploy.history.Verdict;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Runs rounds on one ensemble and checks each round when it ends, until the time is up or a guarantee is violated. */
final class Campaign implements AutoCloseable {
    /** Log entries between snapshots: so few that members often restart from a snapshot, or catch up from one. */
    static final int SNAPSHOT_ENTRIES = 2_000;

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    private final Plan plan;
    private final Equipment equipment;
    private final Members members;
    private final Random random;
    private final Consumer<String> progressLog;
    private final Nemesis nemesis;
    private final Report report = new Report();
    private final Acknowledgements acknowledgements = new Acknowledgements();

    /**
     * The parameters of a campaign.
     *
     * @param directory for data and logs
     * @param memberCount number of members
     * @param length how long new rounds keep starting
     * @param round duration of a round, excluding its wind-down
     * @param themes kinds of faults, first each alone and then all mixed, in a cycle
     * @param onlyMixed whether there are only mixed rounds
     * @param seed seed of faults and operations
     */
    record Plan(
            Path directory,
            int memberCount,
            Duration length,
            Duration round,
            List<Theme> themes,
            boolean onlyMixed,
            long seed) {
        /** Copies the list. */
        Plan {
            themes = List.copyOf(themes);
        }
    }

    private Campaign(Plan plan, Equipment equipment, Members members, Consumer<String> progressLog) {
        this.plan = plan;
        this.equipment = equipment;
        this.members = members;
        this.random = new Random(plan.seed());
        this.nemesis = new Nemesis(members, equipment, random);
        this.progressLog = progressLog;
    }

    /** Prepares everything; starts nothing yet. */
    static Campaign of(Plan plan, Launcher launcher, Equipment equipment, Consumer<String> progressLog)
            throws EnsembleException {
        LocalEnsemble ensemble =
                LocalEnsemble.at(equipment.initialMembers(), launcher, flags(plan), equipment.environment());
        return new Campaign(plan, equipment, new Members(ensemble), progressLog);
    }

    /**
     * The members' settings. {@code disk.stall.max} is lowered only for short disk stalls, because the limit on write
     * outages must hold with its default too. Slow disks also keep the default, or their syncs would count as stalls.
     */
    private static List<String> flags(Plan plan) {
        String snapshots = "--snapshot.entries=" + SNAPSHOT_ENTRIES;
        // The campaign runs on any of the machine's addresses, and names the administrator who adds its tenant.
        String administrator = "--first.administrator=ip:0.0.0.0/0";
        boolean isLowered =
                plan.themes().contains(Theme.STALL) && !plan.themes().contains(Theme.SLOW_DISK);
        return isLowered ? List.of(snapshots, administrator, "--disk.stall.max=2s") : List.of(snapshots, administrator);
    }

    /** Runs all rounds. */
    Report run() throws InterruptedException, EnsembleException, TimeoutException, IOException {
        equipment.mountDisks(plan.themes());
        if (equipment.hasDisks()) {
            progressLog.accept("disks: " + equipment.disks().describe());
            if (!Disks.hasXfs()) {
                progressLog.accept("left out: xfs, which needs mkfs.xfs of xfsprogs and a kernel with xfs");
            }
        }
        members.startAll(Deadline.after(START_TIMEOUT));
        List<Theme> cycle = cycle();
        Deadline deadline = Deadline.after(plan.length());
        for (int i = 0; report.isClean() && (i < cycle.size() || !deadline.isOver()); i++) {
            play(i, cycle.get(i % cycle.size()));
        }
        return report;
    }

    private List<Theme> cycle() {
        List<Theme> cycle = new ArrayList<>(plan.onlyMixed() ? List.of() : plan.themes());
        if (cycle.size() != 1) {
            cycle.add(Theme.MIXED);
        }
        return cycle;
    }

    private void play(int number, Theme theme) throws InterruptedException, EnsembleException, IOException {
        progressLog.accept("round %d: %s".formatted(number + 1, theme.title()));
        Path logs = members.ensemble().layout().directory();
        int electionsBefore = MemberLogs.elections(logs);
        List<Theme> themes = theme == Theme.MIXED ? plan.themes() : List.of(theme);
        Round round = new Round(
                "/round" + number,
                members,
                nemesis,
                themes,
                equipment.roundTripMax(),
                acknowledgements,
                random,
                what -> progressLog.accept("  " + what));
        List<Entry> history = round.play(plan.round(), theme == Theme.MIXED || number % 2 == 1);
        Verdict verdict = HistoryChecker.check(history);
        List<String> exits = members.takeExits();
        int elections = MemberLogs.elections(logs) - electionsBefore;
        int starts = members.takeStarts();
        report.add(theme, history, verdict, new Report.Disruptions(elections, starts, exits.size()));
        round.outages().forEach(report.outages()::add);
        exits.forEach(exit -> progressLog.accept("  " + exit));
        progressLog.accept(
                "  %,d operations, %,d writes acknowledged, %,d events, %d elections, %d restarts, %d violations%s"
                        .formatted(
                                verdict.calls(),
                                verdict.acknowledged(),
                                verdict.events(),
                                elections,
                                starts,
                                verdict.violations().size(),
                                verdict.isComplete() ? "" : "; not checked to its end"));
        if (!verdict.violations().isEmpty()) {
            Path file = plan.directory().resolve("history-" + (number + 1) + ".jsonl");
            HistoryFile.write(file, history);
            progressLog.accept("  kept as " + file);
            verdict.violations().forEach(violation -> Evidence.print(violation, progressLog));
        }
    }

    /** Stops the members, and removes their environment. */
    @Override
    public void close() {
        equipment.thaw();
        members.close();
        if (!report.isClean()) {
            equipment.keepFiles();
        }
        equipment.close();
    }
}
