package io.grove.cli.access;

import io.grove.Grove;
import io.grove.api.internal.text.SavedText;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.context.Reachability;
import io.grove.cli.document.Documents;
import io.grove.cli.document.Node;
import io.grove.cli.policy.PolicyFile;
import io.grove.cli.policy.Texts;
import io.grove.cli.subtree.Description;
import io.grove.cli.subtree.Plan;
import io.grove.cli.znode.ChangeText;
import io.grove.cli.znode.InputBytes;
import io.grove.cli.znode.WritingOptions;
import io.grove.client.Acl;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove apply}: brings a part of the tree, or the policy, into the state that a file describes. */
@Command(
        name = "apply",
        description = {
            "Brings znodes into the state that a file describes, in YAML or JSON, and prints what it changes:"
                    + " + created, ~ set, - deleted. 'grove tree PATH --output yaml' prints such a file.",
            "All changes take effect in one step. They are refused when another client changes the same znodes"
                    + " meanwhile. Access control lists that the file names may be set in steps of their own; all"
                    + " others stay as they are.",
            "A file with the field 'access' describes the policy instead: users, roles, closed paths and tenants."
                    + " 'grove access show --output yaml' prints such a file."
        })
public final class ApplyCommand extends ConnectedCommand {
    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "The file; - reads the standard input.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Changes nothing, and prints what would change.")
    private boolean isDryRun;

    @Option(
            names = "--prune",
            description = "Deletes what the file does not describe below its paths, except for ephemerals and znodes"
                    + " with a time to live. Refused if you may not read everything there."
                    + " Of a policy: removes what the sections of the file do not name.")
    private boolean isPruning;

    @Option(
            names = "--acl",
            paramLabel = "ACL",
            description = "Access control list of created znodes for which the file has none. Default: everyone"
                    + " may do everything",
            converter = Texts.AclText.class)
    private @Nullable Acl acl;

    @Option(names = "--in-parts", description = "Commits changes that are too large for one step piece by piece.")
    private boolean isInParts;

    @Mixin
    private final WritingOptions writing = new WritingOptions();

    @Override
    public Integer call() throws Exception {
        return parsed().call();
    }

    /** Reads the file, and returns the work that it demands. */
    private Callable<Integer> parsed() throws IOException {
        try {
            String text = SavedText.of(InputBytes.read(file, spec()));
            List<Node> documents = Documents.parse(text, isNamedYaml());
            if (PolicyFile.isIn(documents)) {
                PolicyFile policy = PolicyFile.of(documents);
                return () -> apply(policy);
            }
            Description znodes = Description.of(documents, text.length());
            return () -> apply(znodes);
        } catch (CharacterCodingException e) {
            throw wrongUsage(file + " is not text in UTF-8");
        } catch (IllegalArgumentException e) {
            throw wrongUsage(file + ": " + e.getMessage());
        }
    }

    private int apply(PolicyFile wanted) {
        if (acl != null || isInParts) {
            throw wrongUsage("--acl and --in-parts are for znodes, and " + file + " describes a policy");
        }
        ClientConfig config = connection().configWithoutSession();
        Reachability.require(connection().servers(), connection().waiting());
        try (GroveAdmin admin = Grove.admin(config)) {
            PolicyChanges.apply(admin, wanted, isPruning, isDryRun, output());
        }
        return done();
    }

    private int apply(Description wanted) throws Exception {
        GroveClient client = source().take(ownConnection());
        try {
            Plan plan = Plan.of(wanted, client.blocking(), isPruning, acl);
            if (!isDryRun) {
                plan.run(writing.ofFiles(client, isInParts, output()));
            }
            ChangeText.print(plan.changes(), output());
            return done();
        } finally {
            source().giveBack(client);
        }
    }

    private int done() {
        if (isDryRun) {
            output().remark("nothing was changed: --dry-run");
        }
        return 0;
    }

    private boolean isNamedYaml() {
        return file.toString().endsWith(".yaml") || file.toString().endsWith(".yml");
    }
}
