package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.TextTable;
import io.grove.client.Descendants;
import io.grove.client.GroveReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grove count}: the number and size of a znode's descendants. */
@Command(
        name = "count",
        description = "Counts a subtree's znodes and bytes. Prints the number of descendants, and the data size of the"
                + " znode and its descendants.")
public final class CountCommand extends ReaderCommand {
    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Override
    protected int run(GroveReader reader) throws Exception {
        Descendants below = reader.blocking().countDescendants(read.path(), read.options());
        JsonLine fields = new JsonLine()
                .put("path", read.path())
                .put("descendants", below.count())
                .put("data_bytes", below.dataBytes())
                .put("zxid", below.zxid());
        output().result(
                        fields,
                        below.count(),
                        new TextTable("descendants", Long.toString(below.count()))
                                .row("data bytes", below.dataBytes()));
        return 0;
    }
}
