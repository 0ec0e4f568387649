package io.grove.migration;

import io.grove.cli.BaseCommand;
import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.OutputOptions;
import io.grove.migration.config.ServerConfig;
import io.grove.migration.source.ServerDirectory;
import io.grove.migration.stop.Fence;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove move-fence}: places or removes the {@link Fence} of one ZooKeeper server. */
@Command(
        name = "move-fence",
        mixinStandardHelpOptions = true,
        description = {
            "Keeps a ZooKeeper server on this machine from starting again.",
            "Adds one file to its data, which makes it exit at startup. It does not stop a running server. 'grove move'"
                    + " does this itself, or through --fence-command; after 'grove import', run it for every server."
        })
public final class MoveFenceCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "ZOO.CFG", description = "The server's configuration file, or its dataDir.")
    private Path server = Path.of("");

    @Option(names = "--logs", paramLabel = "FOLDER", description = "With a dataDir: the server's dataLogDir.")
    private @Nullable Path logs;

    @Option(
            names = "--undo",
            description = "Lets the server start again, with the data that it had. Only for abandoning Grove and all"
                    + " writes to it: stop the members first.")
    private boolean isUndo;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws AccessDeniedException {
        if (logs != null && Files.isRegularFile(server)) {
            throw wrongUsage("--logs applies only to a dataDir");
        }
        try {
            run(logs == null ? ServerDirectory.of(server) : new ServerDirectory(new ServerConfig(server, logs)));
            return 0;
        } catch (AccessDeniedException e) {
            throw e; // The message is only a path; the error handler shared by all commands adds the explanation.
        } catch (IOException e) {
            output.output().failure("REFUSED", String.valueOf(e.getMessage()), Optional.empty());
            return GroveCli.REFUSED;
        }
    }

    private void run(ServerDirectory directory) throws IOException {
        Fence fence = new Fence(directory.paths());
        String text;
        if (isUndo) {
            fence.remove();
            text = "There is no fence in " + directory + ".";
        } else {
            fence.place();
            text = Fence.receipt(directory.number()) + " ZooKeeper cannot start from " + directory + ".";
        }
        output.output()
                .result(new JsonLine().put("directory", directory.toString()).put("fenced", !isUndo), directory, text);
    }
}
