package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.client.DeleteOptions;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.OperationResult;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove rm}: deletes a znode. */
@Command(name = "rm", description = "Deletes a znode, or with -r a whole subtree.")
public final class RmCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path = "";

    @Option(names = "--version", paramLabel = "N", description = "Only if the znode has this version.")
    private @Nullable Long version;

    @Option(names = "--mzxid", paramLabel = "ZXID", description = "Only if the znode has this mzxid.")
    private @Nullable Long mzxid;

    @Option(
            names = {"-r", "--recursive"},
            description = "Also deletes all descendants, atomically.")
    private boolean isRecursive;

    @Option(names = "--in-parts", description = "With -r: deletes a large tree in several commits, its root last.")
    private boolean isInParts;

    @Override
    int run(GroveClient client) throws Exception {
        OptionalLong expectedVersion = Output.optional(version);
        OptionalLong expectedMzxid = Output.optional(mzxid);
        if (isInParts && !isRecursive) {
            throw wrongUsage("--in-parts requires -r");
        }
        if (isRecursive) {
            OperationResult.TreeDeleted deleted =
                    deleteTree(client, new DeleteTreeOptions(expectedVersion, expectedMzxid, 0));
            JsonLine fields = new JsonLine()
                    .put("path", path)
                    .put("deleted", deleted.deleted())
                    .put("zxid", deleted.zxid());
            output().result(fields, deleted.deleted(), "deleted " + deleted.deleted());
            return 0;
        }
        OperationResult.Deleted deleted =
                client.blocking().delete(path, new DeleteOptions(expectedVersion, expectedMzxid));
        output().result(new JsonLine().put("path", path).put("zxid", deleted.zxid()), "", "");
        return 0;
    }

    private OperationResult.TreeDeleted deleteTree(GroveClient client, DeleteTreeOptions options)
            throws InterruptedException {
        try {
            return client.blocking().deleteTree(path, options);
        } catch (GroveException e) {
            if (e.reason() != Reason.NOT_EMPTY && e.reason() != Reason.TOO_LARGE) {
                throw e;
            }
            if (isInParts) {
                return new TreeRemoval(
                                client.blocking(),
                                new Operation.Check(path, options.expectedVersion(), options.expectedMzxid()))
                        .run();
            }
            throw new GroveException(
                    e.reason(),
                    e.getMessage() + "; --in-parts deletes it in parts",
                    GroveException.Facts.of(e.metadata()));
        }
    }
}
