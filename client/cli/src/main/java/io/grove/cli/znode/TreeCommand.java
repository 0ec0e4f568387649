package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.LivePolicy;
import io.grove.cli.OutputFormat;
import io.grove.cli.subtree.Omissions;
import io.grove.cli.subtree.Subtree;
import io.grove.cli.subtree.SubtreeAcls;
import io.grove.client.Acl;
import io.grove.client.BlockingReader;
import io.grove.client.GroveReader;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove tree}: draws a part of the tree, or describes it for {@code grove apply}. */
@Command(
        name = "tree",
        description = {
            "Prints a subtree as a tree. It is read at one zxid.",
            "With --output yaml or json, it prints a description for 'grove apply', with all data and all ACLs that are"
                    + " not open. Omissions, such as ephemerals and quotas, are listed on standard error.",
            "If you may not read everything, it exits with code 1 and prints no description."
        })
public final class TreeCommand extends ReaderCommand {
    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Option(names = "--depth", paramLabel = "N", description = "Maximum depth below the znode. Default: unlimited")
    private int depth = Integer.MAX_VALUE;

    @Option(names = "--data", description = "Also prints their data.")
    private boolean withData;

    @Override
    protected int run(GroveReader reader) throws InterruptedException {
        if (depth < 0) {
            throw wrongUsage("--depth " + depth + " is negative");
        }
        Subtree subtree =
                Subtree.read(reader.blocking(), read.path(), ScanOptions.all().toDepth(depth), read.options());
        if (output().format().hasFields()) {
            // With an incomplete description, 'apply --prune' would delete the missing znodes.
            subtree.gaps().outsideTheSystem().reject(reader.blocking(), "a description has to be complete");
            describe(subtree, reader.blocking());
            return 0;
        }
        if (output().format() == OutputFormat.VALUE) {
            subtree.znodes().values().forEach(znode -> output().result(new JsonLine(), znode.path(), ""));
        } else {
            new TreeText(output(), withData).draw(subtree);
        }
        return output().unread(subtree.gaps().failures(reader.blocking(), "the tree is incomplete"), 0);
    }

    private void describe(Subtree subtree, BlockingReader reader) throws InterruptedException {
        List<ScannedZnode> described = subtree.znodes().values().stream()
                .filter(znode ->
                        Subtree.isLasting(subtree.root(), znode) || znode.path().equals(subtree.top()))
                .toList();
        Map<String, Acl> acls = SubtreeAcls.read(reader, described, read.options());
        List<String> omissions = Omissions.of(subtree, acls, depth, reader);
        try (LivePolicy policy = new LivePolicy(connection())) {
            Set<String> closed = Set.copyOf(policy.possiblyClosed(acls.keySet()));
            output().result(TreeDescription.of(subtree, acls, closed), "", "");
        }
        omissions.forEach(output()::incomplete);
    }
}
