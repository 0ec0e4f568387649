package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.client.GroveClient;
import io.grove.client.OperationResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grove add}: adds to the number in a znode. */
@Command(name = "add", description = "Adds to the number in a znode, and prints the sum.")
public final class AddCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "A znode with a whole number, or without data.")
    private String path = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "NUMBER", description = "A signed number. Default: 1")
    private long delta = 1;

    @Override
    int run(GroveClient client) throws Exception {
        OperationResult.Added added = client.blocking().add(path, delta);
        JsonLine fields = new JsonLine()
                .put("path", path)
                .put("value", added.value())
                .put("version", added.stat().version())
                .put("zxid", added.zxid());
        output().result(fields, added.value(), Long.toString(added.value()));
        return 0;
    }
}
