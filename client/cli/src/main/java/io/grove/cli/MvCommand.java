package io.grove.cli;

import io.grove.cli.subtree.Commits;
import io.grove.cli.subtree.Subtree;
import io.grove.cli.subtree.TreeCopy;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.Page;
import io.grove.client.QuotaUsage;
import io.grove.client.QuotasOptions;
import io.grove.client.ReadOptions;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove mv}: moves a subtree in one commit. */
@Command(
        name = "mv",
        mixinStandardHelpOptions = true,
        description = {
            "Moves a znode and all its descendants to another path, which must not exist, in one step: others see it at"
                    + " one of the two paths. Refused when another client changes it meanwhile.",
            "Versions, numbers of sequential znodes and zxids begin again. Quotas and watches stay with the old path."
        })
final class MvCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "FROM", description = "The znode.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "Its new path.")
    private String to = "";

    @Option(
            names = {"-p", "--parents"},
            description = "Creates missing parents, too.")
    private boolean withParents;

    @Override
    int run(GroveClient client) throws Exception {
        if (from.equals("/") || (to + "/").startsWith(from + "/")) {
            throw wrongUsage(from + " can't be moved into itself");
        }
        TreeCopy copy =
                new TreeCopy(Subtree.read(client.blocking(), from, ReadOptions.linearizable()), client.blocking());
        if (copy.ephemerals() > 0) {
            throw wrongUsage(from + " has " + copy.ephemerals() + " ephemerals, which belong to other sessions");
        }
        List<Operation> operations =
                new ArrayList<>(copy.creationAt(to, withParents ? CreateParents.PERSISTENT : CreateParents.NO));
        int moved = operations.size();
        operations.addAll(copy.deletion());
        List<String> quotas = quotas(client);
        long zxid = Commits.atOnce(client.blocking(), operations);
        JsonLine fields = new JsonLine()
                .put("from", from)
                .put("to", to)
                .put("moved", moved)
                .put("zxid", zxid);
        output().result(fields, moved, "moved " + moved);
        for (String quota : quotas) {
            output().incomplete("the quota of " + quota + " was not moved; 'grove quota set' gives " + to
                    + quota.substring(from.length()) + " one");
        }
        return 0;
    }

    /** The paths with quotas at and below the old path. Only administrators may set quotas, and not in a commit. */
    private List<String> quotas(GroveClient client) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        QuotasOptions options = new QuotasOptions(from, 0, "", ReadOptions.session());
        Page<QuotaUsage> page;
        do {
            page = client.blocking().quotas(options);
            page.items().forEach(usage -> paths.add(usage.path()));
            options = options.after(page.nextPageToken());
        } while (page.hasNextPage());
        return paths;
    }
}
