package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.client.Existence;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.Stat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grove stat}: prints the metadata of a znode. */
@Command(name = "stat", description = "Prints the metadata of a znode.")
public final class StatCommand extends ReaderCommand {
    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Override
    protected int run(GroveReader reader) throws Exception {
        Existence existence = reader.blocking().exists(read.path(), read.options());
        Stat stat = existence
                .stat()
                .orElseThrow(() -> new GroveException(
                        Reason.NO_NODE, "there is no znode " + read.path(), GroveException.Facts.ofPath(read.path())));
        JsonLine fields =
                Output.stat(new JsonLine().put("path", read.path()), stat).put("zxid", existence.zxid());
        output().result(fields, stat.version(), Output.stat(stat));
        return 0;
    }
}
