package io.grove.cli;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.subtree.Description;
import io.grove.cli.subtree.Plan;
import io.grove.client.Acl;
import io.grove.client.GroveClient;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove apply}: brings a part of the tree into the state that a file describes. */
@Command(
        name = "apply",
        mixinStandardHelpOptions = true,
        description = {
            "Brings znodes into the state that a file describes, in YAML or JSON, and prints what it changes:"
                    + " + created, ~ set, - deleted. 'grove tree PATH --output yaml' prints such a file.",
            "All changes take effect in one step. They are refused when another client changes the same znodes"
                    + " meanwhile. Access control lists that the file names may be set in steps of their own; all"
                    + " others stay as they are."
        })
final class ApplyCommand extends ClientCommand {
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
                    + " with a time to live. Refused if you may not read everything there.")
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
    int run(GroveClient client) throws Exception {
        Description wanted;
        try {
            wanted = Description.parse(SavedText.of(InputBytes.read(file, spec())), isNamedYaml());
        } catch (CharacterCodingException e) {
            throw wrongUsage(file + " is not text in UTF-8");
        } catch (IllegalArgumentException e) {
            throw wrongUsage(file + ": " + e.getMessage());
        }
        Plan plan = Plan.of(wanted, client.blocking(), isPruning, acl);
        if (!isDryRun) {
            plan.run(writing.ofFiles(client, isInParts, output()));
        }
        ChangeText.print(plan.changes(), output());
        if (isDryRun) {
            output().remark("nothing was changed: --dry-run");
        }
        return 0;
    }

    private boolean isNamedYaml() {
        return file.toString().endsWith(".yaml") || file.toString().endsWith(".yml");
    }
}
