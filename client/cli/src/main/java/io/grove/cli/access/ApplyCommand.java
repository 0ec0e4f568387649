package io.grove.cli.access;

import io.grove.Grove;
import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ExposureOption;
import io.grove.cli.LivePolicy;
import io.grove.cli.document.Documents;
import io.grove.cli.document.Node;
import io.grove.cli.policy.PolicyFile;
import io.grove.cli.policy.Texts;
import io.grove.cli.subtree.Description;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.Plan;
import io.grove.cli.znode.ChangeText;
import io.grove.cli.znode.InputBytes;
import io.grove.cli.znode.WritingOptions;
import io.grove.client.Acl;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove apply}: brings a part of the tree, or the policy, into the state that a file describes. */
@Command(
        name = "apply",
        description = {
            "Applies a YAML or JSON file that describes znodes or the access policy. Prints each change: + created, ~"
                    + " set, - deleted. 'grove tree PATH --output yaml' prints such a file.",
            "The changes are applied atomically, and are rejected if another client changes the same znodes"
                    + " concurrently. ACLs in the file may be set in separate steps; other ACLs are unchanged.",
            "A file with the field 'access' describes the policy instead: users, roles, closed paths and tenants."
                    + " 'grove access show --output yaml' prints such a file."
        })
public final class ApplyCommand extends ConnectedCommand {
    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "The file, or - for stdin.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Changes nothing, and prints what would change.")
    private boolean isDryRun;

    @Option(
            names = "--prune",
            description =
                    "Deletes the znodes below the file's paths that it does not describe, except ephemeral and TTL"
                            + " znodes; you must be allowed to read them all. For a policy, removes the entries that"
                            + " the file's sections omit.")
    private boolean isPruning;

    @Option(
            names = "--acl",
            paramLabel = "ACL",
            description = "The ACL for new znodes that have none in the file. Default: world:anyone:rwcda",
            converter = Texts.AclText.class)
    private @Nullable Acl acl;

    @Option(names = "--in-parts", description = "Uses several commits if the changes are too large for one.")
    private boolean isInParts;

    @Mixin
    private final WritingOptions writing = new WritingOptions();

    @Mixin
    private final ExposureOption exposureOption = new ExposureOption();

    @Override
    public Integer call() throws Exception {
        return parsed().call();
    }

    /** Parses the file, and returns the task that applies it. */
    private Callable<Integer> parsed() throws IOException {
        try {
            String text = Documents.decoded(new ByteArrayInputStream(InputBytes.read(file, spec())))
                    .readAllAsString();
            List<Node> documents = Documents.parse(text, isNamedYaml());
            if (PolicyFile.isIn(documents)) {
                PolicyFile policy = PolicyFile.of(documents);
                return () -> apply(policy);
            }
            Description znodes = Description.of(documents, text.length());
            return () -> apply(znodes);
        } catch (CharacterCodingException e) {
            throw wrongUsage(file + " " + NotUtf8Exception.PROBLEM);
        } catch (IllegalArgumentException e) {
            throw wrongUsage(file + ": " + e.getMessage());
        }
    }

    private int apply(PolicyFile wanted) {
        if (acl != null || isInParts || spec().commandLine().getParseResult().hasMatchedOption("--skip-max")) {
            throw wrongUsage("--skip-max, --acl and --in-parts are for znodes, and " + file + " describes a policy");
        }
        ClientConfig config = connection().configWithoutSession();
        connection().requireReachable();
        try (GroveAdmin admin = Grove.admin(config)) {
            PolicyChanges.apply(admin, wanted, isPruning, isDryRun, output());
        }
        if (!isDryRun && !wanted.tenants().isEmpty()) {
            TenantChange.warnIfOvercommitted(this);
        }
        return done();
    }

    private int apply(Description wanted) throws Exception {
        GroveClient client = source().take(ownConnection());
        try {
            Plan plan = Plan.of(wanted, client.blocking(), isPruning, acl);
            if (!plan.fromClosedPaths().isEmpty()) {
                requireProtection(plan.fromClosedPaths(), client);
            }
            if (!isDryRun) {
                plan.run(writing.ofFiles(client, isInParts, output()));
            }
            ChangeText.print(plan.changes(), output());
            return done();
        } finally {
            source().giveBack(client);
        }
    }

    /** Fails if znodes from a closed path would need no grant, unless the user consents. */
    private void requireProtection(Map<String, Acl> acls, GroveClient client) throws InterruptedException {
        Exposure exposure = Exposure.ofCaller(client.blocking().whoAmI());
        try (LivePolicy policy = new LivePolicy(connection())) {
            policy.possiblyPublic(acls.keySet())
                    .forEach(path -> exposure.addPrivate(path, acls.getOrDefault(path, Acl.open())));
        }
        exposure.require(exposureOption.consent(output()), Exposure.CLOSE_THE_DESTINATION);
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
