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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove top}: prints the sources of the load. */
@Command(
        name = "top",
        description = {
            "Prints the busiest clients, paths and operations.",
            "The rates cover the last one to two minutes on all members. In a terminal, the output is refreshed every"
                    + " two seconds until Ctrl-C. Exit code 5 means that a member did not respond.",
            "Requires an administrator or the observe duty. A tenant's owner sees only that tenant's load."
        })
public final class TopCommand extends ConnectedCommand {
    private static final long PAUSE_MS = 2_000;

    @Option(names = "--once", description = "Prints the tables once.")
    private boolean isOnce;

    @Option(names = "--writes", description = "Ranks by writes instead of all requests.")
    private boolean isByWrites;

    @Option(names = "--limit", paramLabel = "N", description = "Rows per table. Default: ${DEFAULT-VALUE}")
    private int limit = 10;

    @Option(names = "--tenant", paramLabel = "NAME", description = "Only the load of this tenant.")
    private String tenant = "";

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw wrongUsage("--limit " + limit + " is less than 1");
        }
        connection().requireReachable();
        try (EachMember members = new EachMember(connection().configWithoutSession(), connection())) {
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
        boolean isClient = kind.equals("CLIENT");
        String heads = "REQUESTS/S READS/S WRITES/S PART BYTES/S " + (isClient ? "ADDRESS USER " : "") + kind;
        Listing listing = output().listing(heads.split(" "));
        for (Rate rate : load.top(list, isByWrites ? Rate::writes : Rate::requests, limit)) {
            MemberLoad.Share share = rate.share();
            double reads = Math.max(0, rate.requests() - rate.writes());
            double part = rate.requests() / load.requests();
            List<Object> cells = new ArrayList<>();
            DoubleStream.of(rate.requests(), reads, rate.writes())
                    .forEach(n -> cells.add(String.format(Locale.ROOT, "%.1f", n)));
            cells.addAll(List.of(Math.round(100 * part) + "%", Math.round(rate.bytes())));
            cells.addAll(isClient ? List.of(orDash(share.address()), orDash(share.user())) : List.of());
            cells.add((share.name() + " " + share.clientName()).strip());
            listing.add(
                    new JsonLine()
                            .put("kind", kind.toLowerCase(Locale.ROOT))
                            .put("name", share.name())
                            .put("client_name", share.clientName())
                            .put("address", share.address())
                            .put("user", share.user())
                            .put("requests_per_second", rounded(rate.requests()))
                            .put("reads_per_second", rounded(reads))
                            .put("writes_per_second", rounded(rate.writes()))
                            .put("bytes_per_second", Math.round(rate.bytes()))
                            .put("part", rounded(part)),
                    SafeText.line(share.name()),
                    cells.toArray());
        }
        listing.end();
    }

    static String orDash(String cell) {
        return cell.isEmpty() ? "-" : cell;
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
