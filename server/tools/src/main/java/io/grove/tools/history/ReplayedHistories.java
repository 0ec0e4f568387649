package io.grove.tools.history;

import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.SizedLimits;
import io.grove.cli.past.Histories;
import io.grove.cli.past.Past;
import io.grove.cli.past.PastBackups;
import io.grove.cli.thread.DaemonThreads;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.MemberAddress;
import io.grove.client.internal.EnsembleSurvey;
import io.grove.client.internal.MemberRoutes;
import io.grove.history.History;
import io.grove.tools.history.MemberHistory.Freshness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Opens and purges the histories of Grove members and backups, for the history commands. */
public final class ReplayedHistories implements Histories {
    /** A command waits this much longer than a member's purge timeout. */
    private static final Duration BEYOND_PURGE = Duration.ofSeconds(30);

    /** After this time, the members that have not finished are named. */
    private static final long QUIET_S = 5;

    @Override
    public Past ofEnsemble(ClientConfig config, boolean isStale, Consumer<String> remarks) {
        MemberHistory history = new MemberHistory(config, isStale ? Freshness.STALE : Freshness.LINEARIZABLE, remarks);
        return new ReplayedHistoryView(history, history::close, remarks);
    }

    @Override
    public Past ofFiles(Path source, Consumer<String> remarks) {
        return new ReplayedHistoryView(files(source, remarks), () -> {}, remarks);
    }

    /** The history in a continuous backup, or in a single one. */
    static History files(Path source, Consumer<String> remarks) {
        return Files.isDirectory(source) ? new BackupChainHistory(source, remarks) : new BackupHistory(source, remarks);
    }

    @Override
    public PastBackups backups() {
        return new ReplayedBackups();
    }

    @Override
    public List<String> purge(ClientConfig config, Consumer<String> remarks) {
        EnsembleSurvey survey = EnsembleSurvey.of(config, true);
        survey.outage().ifPresent(outage -> {
            throw new GroveException(GroveException.Reason.NO_LEADER, outage + "; nothing was purged");
        });
        MemberRoutes routes = MemberRoutes.of(config);
        if (!routes.problems().isEmpty()
                || survey.responses().size() < routes.addresses().size()) {
            // All members must take part: if one kept its copy, a purge would lose history without erasing the data.
            String why = routes.problems().stream()
                    .findFirst()
                    .or(survey::worstProblem)
                    .orElse("a member does not answer");
            return List.of(why + "; nothing was purged, because all members have to take part");
        }
        Optional<Finding> outdated = survey.diagnosis().outdatedMembers().findFirst();
        if (outdated.isPresent()) {
            return List.of(outdated.get().sentence() + "; nothing was purged");
        }
        long term = survey.responses().stream()
                .mapToLong(status -> status.raft().term())
                .max()
                .orElseThrow();
        long stateBytes = survey.responses().stream()
                .mapToLong(status -> status.state().bytes())
                .max()
                .orElseThrow();
        Duration limit = SizedLimits.purge(stateBytes).plus(BEYOND_PURGE);
        List<HistoryCalls> calls = new ArrayList<>();
        try {
            Map<MemberAddress, CompletableFuture<?>> purges = new LinkedHashMap<>();
            for (MemberAddress member : routes.addresses()) {
                calls.add(new HistoryCalls(config.withRequestTimeout(limit), member));
                purges.put(member, calls.getLast().purge(term));
            }
            DaemonThreads.runAfter(
                    QUIET_S,
                    TimeUnit.SECONDS,
                    "grove-purge",
                    () -> purges.forEach((member, purge) -> {
                        if (!purge.isDone()) {
                            remarks.accept("waiting for " + member + ", for at most " + limit.toSeconds() + " s");
                        }
                    }));
            return failures(purges);
        } finally {
            calls.forEach(HistoryCalls::close);
        }
    }

    private static List<String> failures(Map<MemberAddress, CompletableFuture<?>> purges) {
        List<String> failures = new ArrayList<>();
        purges.forEach((member, purge) -> {
            try {
                purge.join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof GroveException failure)) {
                    throw e;
                }
                if (failure.reason() == GroveException.Reason.NO_AUTH) {
                    throw failure.rethrown();
                }
                failures.add(member + " may still have its history: " + failure.reason() + ": " + failure.getMessage());
            }
        });
        return failures;
    }
}
