package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.client.GroveClient;
import io.grove.client.OperationResult;
import io.grove.client.SetOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove set}: sets the data of a znode. */
@Command(name = "set", description = "Sets a znode's data. Requires DATA or --file.")
public final class SetCommand extends ClientCommand {
    @Mixin
    private final WriteArguments write = new WriteArguments();

    @Option(names = "--version", paramLabel = "N", description = "Only if the znode has this version.")
    private @Nullable Long version;

    @Option(names = "--mzxid", paramLabel = "ZXID", description = "Only if the znode has this mzxid.")
    private @Nullable Long mzxid;

    @Override
    int run(GroveClient client) throws Exception {
        SetOptions options = new SetOptions(Output.optional(version), Output.optional(mzxid));
        OperationResult.Updated updated = client.blocking().set(write.path(), write.replacement(output()), options);
        print(write.path(), updated, output());
        return 0;
    }

    public static void print(String path, OperationResult.Updated updated, Output output) {
        long now = updated.stat().version();
        JsonLine fields = new JsonLine().put("path", path).put("version", now).put("zxid", updated.zxid());
        output.result(fields, now, "version " + now);
    }
}
