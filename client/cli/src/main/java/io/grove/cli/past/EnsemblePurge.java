package io.grove.cli.past;

import io.grove.api.internal.health.Finding;
import io.grove.api.internal.health.SizedLimits;
import io.grove.cli.thread.DaemonThreads;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.MemberAddress;
import io.grove.client.internal.EnsembleSurvey;
import io.grove.client.internal.MemberRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Purges all members of an ensemble. */
final class EnsemblePurge {
    /** A command waits this much longer than a member's purge timeout. */
    private static final Duration BEYOND_PURGE = Duration.ofSeconds(30);

    /** After this time, the members that have not finished are named. */
    private static final long QUIET_S = 5;

    private EnsemblePurge() {}

    /** Returns a line for each reason why the purge is incomplete. */
    static List<String> run(ClientConfig config, boolean replacesBackups, Consumer<String> remarks) {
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
            Map<MemberAddress, CompletableFuture<String>> purges = new LinkedHashMap<>();
            for (MemberAddress member : routes.addresses()) {
                calls.add(new HistoryCalls(config.withRequestTimeout(limit), member));
                purges.put(member, calls.getLast().purge(term, replacesBackups));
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
            List<String> failures = failures(purges);
            return failures.isEmpty() ? leftOut(purges.values(), config) : failures;
        } finally {
            calls.forEach(HistoryCalls::close);
        }
    }

    /**
     * Names the members that have not confirmed the purge. One that has joined meanwhile may have received the old
     * files, and a load balancer may have sent two calls to one member.
     */
    private static List<String> leftOut(Collection<CompletableFuture<String>> purges, ClientConfig config) {
        List<String> purged = purges.stream().map(CompletableFuture::join).toList();
        return EnsembleSurvey.of(config, true).members().stream()
                .filter(member -> !purged.contains(member.id()))
                .map(member -> member.name() + " did not take part; repeat the purge with each member's own address")
                .toList();
    }

    private static List<String> failures(Map<MemberAddress, CompletableFuture<String>> purges) {
        List<String> failures = new ArrayList<>();
        purges.forEach((member, purge) -> {
            try {
                if (purge.join().isEmpty()) {
                    failures.add(
                            member + " runs 0.3.0, which keeps values in memory: upgrade it, and repeat the purge");
                }
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof GroveException failure)) {
                    throw e;
                }
                if (failure.reason() == GroveException.Reason.NO_AUTH) {
                    throw failure.rethrown();
                }
                // With BAD_ARGUMENTS, a member names what the operator must remove. All members may name the same.
                failures.add(
                        failure.reason() == GroveException.Reason.BAD_ARGUMENTS
                                ? failure.getMessage()
                                : member + " may still have its history: " + failure.reason() + ": "
                                        + failure.getMessage());
            }
        });
        return failures.stream().distinct().toList();
    }
}
