package io.grove.cli.lock;

import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.subtree.CheckedScan;
import io.grove.cli.znode.ReaderCommand;
import io.grove.client.GroveReader;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import io.grove.client.recipe.Contender;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grove locks}: lists lock holders, leaders and waiting clients. */
@Command(
        name = "locks",
        description = {
            "Lists lock holders, leaders and waiting clients at and below PATH, in queue order.",
            "A lock can have several holders if client libraries ignore each other's znodes.",
            "Reads the whole subtree, and exits with code 1 if you may not read all of it.",
            "'grove sessions kill SESSION' takes a lock away from its holder."
        })
public final class LocksCommand extends ReaderCommand {
    private static final int NAME_MAX = 80;

    @Parameters(index = "0", arity = "0..1", paramLabel = "PATH", description = "Default: ${DEFAULT-VALUE}")
    private String path = "/";

    @Override
    protected int run(GroveReader reader) throws InterruptedException {
        try (CheckedScan scan =
                new CheckedScan(reader.blocking(), path, ScanOptions.all().includingData(), ReadOptions.session())) {
            print(Contender.in(() -> scan));
            String consequence = "locks may be missing, and a contender that is shown as a holder may be waiting";
            return output().unread(scan.gaps().outsideTheSystem().failures(reader.blocking(), consequence), 0);
        }
    }

    private void print(List<Contender> contenders) {
        Listing listing = output().listing("PATH", "STATE", "TOKEN", "SESSION", "SINCE", "NAME");
        for (Contender contender : contenders) {
            String state = contender.isHolder() ? "holds" : "waits";
            listing.add(
                    new JsonLine()
                            .put("path", contender.queue())
                            .put("state", state)
                            .put("fencing_token", contender.fencingToken())
                            .put("session", contender.session())
                            .put("since", contender.since().toString())
                            .put("name", contender.name())
                            .put("znode", contender.znode())
                            .put("may_hold", false),
                    contender.znode(),
                    contender.queue(),
                    state,
                    contender.fencingToken(),
                    contender.session(),
                    contender.since(),
                    contender.name().isEmpty() ? "-" : shortened(contender.name()));
        }
        listing.end();
    }

    /** Truncates a contender's name, because other applications may store any data in the znode. */
    private static String shortened(String name) {
        return name.length() > NAME_MAX ? name.substring(0, NAME_MAX) + "..." : name;
    }
}
