package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.subtree.Move;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove mv}: moves a subtree in one commit. */
@Command(
        name = "mv",
        description = {
            "Moves a subtree atomically. The destination must not exist. The move is rejected if another client changes"
                    + " the subtree concurrently.",
            "ACLs, versions and sequence numbers are kept. The move fails if it would expose protected data.",
            "The znodes get new zxids, and their TTLs restart. Quotas and watches stay at the old path. If the command"
                    + " is interrupted, repeat it."
        })
public final class MvCommand extends CopyingCommand {
    @Parameters(index = "0", paramLabel = "FROM", description = "The znode.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "Its new path.")
    private String to = "";

    @Option(
            names = {"-p", "--parents"},
            description = "Creates missing parents, too.")
    private boolean withParents;

    @Mixin
    private final WritingOptions.WithZnodes writing = new WritingOptions.WithZnodes();

    @Override
    int run(GroveClient client) throws Exception {
        if (from.equals("/") || (to + "/").startsWith(from + "/")) {
            throw wrongUsage(from + " cannot be moved into itself");
        }
        Move move;
        try {
            move = Move.run(
                    writing.ofZnodes(client, false, output()),
                    from,
                    to,
                    withParents ? CreateParents.PERSISTENT : CreateParents.NO,
                    source -> requireProtection(source, from, to));
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
        JsonLine fields = new JsonLine()
                .put("from", from)
                .put("to", to)
                .put("moved", move.moved())
                .put("zxid", move.zxid());
        output().result(fields, move.moved(), "moved " + move.moved());
        move.losses().forEach(output()::incomplete);
        return 0;
    }
}
