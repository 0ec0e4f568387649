package io.grove.cli.admin;

import io.grove.cli.ConnectedCommand;
import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.OutputFormat;
import io.grove.cli.SafeText;
import io.grove.cli.admin.LoadSummary.Rate;
import io.grove.cli.policy.Texts;
import io.grove.cli.program.Terminals;
import io.grove.client.MemberLoad;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove top}: who causes the load. */
@Command(
        name = "top",
        description = {
            "Prints the busiest clients, paths and operations.",
            "The rates cover the last one to two minutes on all members. In a terminal, the output is refreshed every"
                    + " two seconds until Ctrl-C. Exit code 5 means that a member did not respond.",
            "Requires ADMIN on /zookeeper or the observe duty. A tenant's owner sees only that tenant's load."
        })
public final class TopCommand extends ConnectedCommand {
    private static final long PAUSE_MS = 2_000;

    @Option(names = "--once", description = "Prints them once.")
    private boolean isOnce;

    @Option(names = "--limit", paramLabel = "N", description = "How many of each. Default: ${DEFAULT-VALUE}")
    private int limit = 10;

    @Option(names = "--tenant", paramLabel = "NAME", description = "Only the load of this tenant.")
    private String tenant = "";

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw wrongUsage("--limit " + limit + " is below 1");
        }
        try (EachMember members = new EachMember(connection().configWithoutSession())) {
            boolean isRepeated = !isOnce && output().format() == OutputFormat.TEXT && Terminals.isOutput();
            LoadSummary load = ask(members);
            print(load, members);
            while (isRepeated && !output().isReaderGone()) {
                Thread.sleep(PAUSE_MS);
                load = ask(members);
                output().clear();
                print(load, members);
            }
            return members.exitCode();
        }
    }

    private LoadSummary ask(EachMember members) {
        return new LoadSummary(members.ask(admin -> admin.load(tenant)));
    }

    private void print(LoadSummary load, EachMember members) {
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
        members.printMissing(output(), "requests");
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
