package io.grove.cli;

import io.grove.cli.subtree.Description;
import io.grove.cli.subtree.Subtree;
import io.grove.client.GroveReader;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove tree}: draws a part of the tree, or describes it for {@code grove apply}. */
@Command(
        name = "tree",
        mixinStandardHelpOptions = true,
        description = {
            "Draws a znode and its descendants, as they are at one zxid.",
            "With --output yaml or json it prints a description for 'grove apply', with all data and without ephemerals"
                    + " and znodes with a time to live.",
            "If you may not read everything, it says so and ends with 1; it then prints no description."
        })
final class TreeCommand extends ReaderCommand {
    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Option(names = "--depth", paramLabel = "N", description = "Only this number of levels below. Default: all")
    private int depth = Integer.MAX_VALUE;

    @Option(names = "--data", description = "With their data.")
    private boolean withData;

    /** A znode with its children by name. */
    private record Branch(ScannedZnode znode, Map<String, Branch> children) {}

    @Override
    int run(GroveReader reader) throws InterruptedException {
        if (depth < 0) {
            throw wrongUsage("--depth " + depth + " is negative");
        }
        Subtree subtree =
                Subtree.read(reader.blocking(), read.path(), ScanOptions.all().toDepth(depth), read.options());
        Branch top = branches(subtree);
        if (output().format().hasFields()) {
            // With a part of a description, 'apply --prune' would delete the rest.
            subtree.gaps().outsideTheSystem().refuse(reader.blocking(), "a description has to be complete");
            JsonLine description = new JsonLine();
            describe(read.path(), top, description);
            output().result(description, "", "");
            return 0;
        }
        if (output().format() == OutputFormat.VALUE) {
            subtree.znodes().values().forEach(znode -> output().result(new JsonLine(), znode.path(), ""));
        } else {
            output().line(line(read.path(), top));
            draw(top, "");
        }
        return output().unread(subtree.gaps().failures(reader.blocking(), "the tree is incomplete"), 0);
    }

    private static Branch branches(Subtree subtree) {
        Map<String, Branch> all = new LinkedHashMap<>();
        subtree.znodes().forEach((end, znode) -> {
            Branch branch = new Branch(znode, new LinkedHashMap<>());
            all.put(end, branch);
            if (!end.isEmpty()) {
                int slash = end.lastIndexOf('/');
                Branch parent = all.get(end.substring(0, slash));
                if (parent != null) {
                    parent.children().put(end.substring(slash + 1), branch);
                }
            }
        });
        Branch top = all.get("");
        if (top == null) {
            throw new IllegalStateException("a scan has not returned its top");
        }
        return top;
    }

    private String line(String name, Branch branch) {
        String kind = Output.kind(branch.znode().stat());
        String remark = kind.equals("persistent") ? "" : "  (" + kind.toLowerCase(Locale.ROOT) + ")";
        byte[] data = branch.znode().data();
        boolean hasData = withData && data != null && data.length > 0;
        return name + remark + (hasData ? "  " + Output.forPeople(data) : "");
    }

    private void draw(Branch branch, String indent) {
        int left = branch.children().size();
        for (Map.Entry<String, Branch> child : branch.children().entrySet()) {
            boolean isLast = --left == 0;
            output().line(indent + (isLast ? "└── " : "├── ") + line(child.getKey(), child.getValue()));
            draw(child.getValue(), indent + (isLast ? "    " : "│   "));
        }
    }

    private static void describe(String name, Branch branch, JsonLine into) {
        JsonLine content = new JsonLine();
        byte[] data = branch.znode().data();
        String text = data == null ? null : Output.text(data);
        if (data != null && text == null) {
            content.put(
                    Description.SELF,
                    new JsonLine().put(Description.BASE64, Base64.getEncoder().encodeToString(data)));
        } else if (data != null) {
            content.put(Description.SELF, text);
        }
        branch.children().forEach((child, below) -> {
            if (Subtree.isLasting(below.znode())) {
                describe(child, below, content);
            }
        });
        if (isOnly(content.fields(), text)) {
            into.put(name, text);
        } else {
            into.put(name, content);
        }
    }

    /** Whether there is nothing but a text, or no data at all. */
    private static boolean isOnly(Map<String, @Nullable Object> fields, @Nullable String text) {
        return fields.size() == (text == null ? 0 : 1);
    }
}
