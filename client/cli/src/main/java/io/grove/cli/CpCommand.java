package io.grove.cli;

import io.grove.cli.subtree.Commits;
import io.grove.cli.subtree.FileTree;
import io.grove.cli.subtree.Subtree;
import io.grove.cli.subtree.TreeCopy;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove cp}: copies znodes, also from and to files. */
@Command(
        name = "cp",
        mixinStandardHelpOptions = true,
        description = {
            "Copies a znode to another path, which must not exist, with its access control list. Ephemerals are left"
                    + " out.",
            "file:NAME is a file or folder: a file is a znode with data, a folder one with children."
        })
final class CpCommand extends ClientCommand {
    private static final String FILE = "file:";

    @Parameters(index = "0", paramLabel = "FROM", description = "A path, or file:NAME.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "A path, or file:NAME.")
    private String to = "";

    @Option(
            names = {"-r", "--recursive"},
            description = "With all descendants, in one step.")
    private boolean isRecursive;

    @Option(
            names = {"-p", "--parents"},
            description = "Creates missing parents, too.")
    private boolean withParents;

    @Option(names = "--in-parts", description = "Copies a tree that is too large for one step piece by piece.")
    private boolean isInParts;

    @Override
    int run(GroveClient client) throws Exception {
        boolean isFromFile = from.startsWith(FILE);
        boolean isToFile = to.startsWith(FILE);
        if (isFromFile && isToFile) {
            throw wrongUsage("one of the two is a znode; 'cp' of the system copies files");
        }
        try {
            if (isToFile) {
                Subtree subtree = source(client);
                subtree.gaps().refuse(client.blocking(), "nothing was copied");
                FileTree.write(subtree, Path.of(to.substring(FILE.length())));
                print(subtree.znodes().size(), Optional.empty());
                return 0;
            }
            CreateParents parents = withParents ? CreateParents.PERSISTENT : CreateParents.NO;
            List<Operation> operations = isFromFile
                    ? FileTree.creation(Path.of(from.substring(FILE.length())), to, parents)
                    : copy(client, parents);
            if (isFromFile && operations.size() > 1) {
                requireRecursive(from);
            }
            long zxid = operations.isEmpty() ? 0 : Commits.run(client.blocking(), operations, isInParts);
            print(operations.size(), Optional.of(zxid));
            return 0;
        } catch (IOException e) {
            String why = e instanceof AccessDeniedException ? ": permission denied" : "";
            output().failure("NOT_COPIED", e.getMessage() + why, Optional.empty());
            return GroveCli.REFUSED;
        }
    }

    private List<Operation> copy(GroveClient client, CreateParents parents) throws InterruptedException {
        TreeCopy copy = new TreeCopy(source(client), client.blocking());
        if (copy.ephemerals() > 0) {
            output().incomplete("left out " + copy.ephemerals() + " ephemerals");
        }
        return copy.creationAt(to, parents);
    }

    private Subtree source(GroveClient client) {
        Subtree subtree = Subtree.read(client.blocking(), from, ReadOptions.linearizable());
        if (subtree.znodes().size() > 1) {
            requireRecursive(from);
        }
        return subtree;
    }

    private void requireRecursive(String what) {
        if (!isRecursive) {
            throw wrongUsage(what + " has others below it; -r copies them, too");
        }
    }

    private void print(int znodes, Optional<Long> zxid) {
        JsonLine fields = new JsonLine().put("from", from).put("to", to).put("copied", znodes);
        zxid.ifPresent(at -> fields.put("zxid", at));
        output().result(fields, znodes, "copied " + znodes);
    }
}
