package io.grove.cli;

import io.grove.Grove;
import io.grove.cli.LoadSummary.Rate;
import io.grove.cli.program.Terminals;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.MemberAddress;
import io.grove.client.MemberLoad;
import io.grove.client.internal.MemberRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove top}: who causes the load. */
@Command(
        name = "top",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the clients, paths and operations with most requests, over the last one or two minutes at all",
            "members. In a terminal it prints them again every two seconds, until Ctrl-C.",
            "Exit code 5: the requests of a member are missing, because it does not answer.",
            "Needs ADMIN on /zookeeper, or the duty observe. Owners of tenants get the load of these."
        })
final class TopCommand extends ConnectedCommand {
    private static final long PAUSE_MS = 2_000;
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);
    private static final Set<Reason> NO_ANSWER =
            Set.of(Reason.REQUEST_TIMEOUT, Reason.TLS_FAILED, Reason.UNIMPLEMENTED);

    @Option(names = "--once", description = "Prints them once.")
    private boolean isOnce;

    @Option(names = "--limit", paramLabel = "N", description = "How many of each. Default: ${DEFAULT-VALUE}")
    private int limit = 10;

    @Option(names = "--tenant", paramLabel = "NAME", description = "Only the load of this tenant.")
    private String tenant = "";

    /** The members that did not answer the last question. */
    private final List<MemberAddress> silent = new ArrayList<>();

    private List<String> problems = List.of();

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw wrongUsage("--limit " + limit + " is below 1");
        }
        Map<MemberAddress, GroveAdmin> members = new LinkedHashMap<>();
        try {
            ClientConfig config = connection().configWithoutSession();
            // The others are shown although one does not answer.
            Duration given = config.requestTimeout();
            Duration patience = given.compareTo(ANSWER_MAX) < 0 ? given : ANSWER_MAX;
            ClientConfig each = config.withRequestTimeout(patience).withLearnMembers(false);
            MemberRoutes routes = MemberRoutes.of(each);
            problems = routes.problems();
            for (MemberAddress member : routes.addresses()) {
                members.put(member, Grove.admin(each.withMembers(List.of(member))));
            }
            boolean isRepeated = !isOnce && output().format() == OutputFormat.TEXT && Terminals.isOutput();
            LoadSummary load = ask(members);
            print(load);
            while (isRepeated && !output().isReaderGone()) {
                Thread.sleep(PAUSE_MS);
                load = ask(members);
                output().clear();
                print(load);
            }
            return silent.isEmpty() && problems.isEmpty() ? 0 : GroveCli.DEGRADED;
        } finally {
            members.values().forEach(GroveAdmin::close);
        }
    }

    /** The loads of the members that answer; fails when none does, or when the caller may not see them. */
    private LoadSummary ask(Map<MemberAddress, GroveAdmin> members) {
        Map<MemberAddress, CompletableFuture<MemberLoad>> asked = new LinkedHashMap<>();
        members.forEach((address, admin) -> asked.put(address, admin.load(tenant)));
        List<MemberLoad> loads = new ArrayList<>();
        List<GroveException> failures = new ArrayList<>();
        silent.clear();
        asked.forEach((address, answer) -> {
            try {
                loads.add(answer.join());
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof GroveException failure)) {
                    throw e;
                }
                failures.add(failure);
                if (!NO_ANSWER.contains(failure.reason())) {
                    throw failure.rethrown();
                }
                silent.add(address);
            }
        });
        if (loads.isEmpty()) {
            throw failures.get(0).rethrown();
        }
        return new LoadSummary(loads);
    }

    private void print(LoadSummary load) {
        if (output().format() == OutputFormat.TEXT) {
            output().line(String.format(
                    Locale.ROOT,
                    "%.1f requests/s at %s",
                    load.requests(),
                    Texts.count(load.members().size(), "member")));
        }
        print(load, "CLIENT", MemberLoad::clients);
        print(load, "PATH", MemberLoad::paths);
        print(load, "OPERATION", MemberLoad::operations);
        problems.forEach(output()::incomplete);
        silent.forEach(address -> output().incomplete(address + " does not answer, so its requests are missing"));
    }

    private void print(LoadSummary load, String kind, Function<MemberLoad, List<MemberLoad.Share>> list) {
        Listing listing = output().listing("REQUESTS/S", "PART", "BYTES/S", kind);
        for (Rate rate : load.top(list, limit)) {
            listing.add(
                    new JsonLine()
                            .put("kind", kind.toLowerCase(Locale.ROOT))
                            .put("name", rate.name())
                            .put("client_name", rate.clientName())
                            .put("requests_per_second", rounded(rate.requests()))
                            .put("bytes_per_second", Math.round(rate.bytes()))
                            .put("part", rounded(rate.part())),
                    SafeText.line(rate.name()),
                    String.format(Locale.ROOT, "%.1f", rate.requests()),
                    Math.round(100 * rate.part()) + "%",
                    Math.round(rate.bytes()),
                    (rate.name() + " " + rate.clientName()).strip());
        }
        listing.end();
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
