package io.grove.cli.znode;

import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.LivePolicy;
import io.grove.cli.file.UserPath;
import io.grove.cli.policy.Texts;
import io.grove.cli.subtree.Copy;
import io.grove.cli.subtree.DirectoryRead;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.subtree.FileTree;
import io.grove.cli.subtree.Subtree;
import io.grove.cli.subtree.TreeCopy;
import io.grove.cli.subtree.Writing;
import io.grove.client.Acl;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove cp}: copies znodes, also from and to files. */
@Command(
        name = "cp",
        description = {
            "Copies a znode or subtree, also to or from files. The destination must not exist. ACLs, versions and"
                    + " sequence numbers are kept; omissions, such as ephemerals and quotas, are listed on standard"
                    + " error. The copy fails if it would expose protected data. After an interruption, repeat the"
                    + " command to continue.",
            "file:NAME is a file (a znode with data) or a directory (a znode with children). Links are followed, and a"
                    + " Kubernetes volume is read in one consistent version."
        })
public final class CpCommand extends CopyingCommand {
    private static final String FILE = "file:";

    @Parameters(index = "0", paramLabel = "FROM", description = "A path, or file:NAME.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "A path, or file:NAME.")
    private String to = "";

    @Option(
            names = {"-r", "--recursive"},
            description = "Also copies all descendants, atomically.")
    private boolean isRecursive;

    @Option(
            names = {"-p", "--parents"},
            description = "Creates missing parents, too.")
    private boolean withParents;

    @Option(names = "--in-parts", description = "Uses several commits if the tree is too large for one.")
    private boolean isInParts;

    @Option(
            names = "--acl",
            paramLabel = "ACL",
            description = "From files: the ACL of the znodes. Default: world:anyone:rwcda",
            converter = Texts.AclText.class)
    private @Nullable Acl acl;

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "From files: skips files and directories whose name matches, as in '*.tmp'. May be repeated.")
    private List<String> excluded = new ArrayList<>();

    @Mixin
    private final WritingOptions.WithZnodes writing = new WritingOptions.WithZnodes();

    @Override
    int run(GroveClient client) throws Exception {
        boolean isFromFile = from.startsWith(FILE);
        boolean isToFile = to.startsWith(FILE);
        if (isFromFile && isToFile) {
            throw wrongUsage("FROM or TO must be a znode; use the system's 'cp' to copy files");
        }
        if (from.equals(FILE) || to.equals(FILE)) {
            throw wrongUsage("the name after " + FILE + " is missing");
        }
        if (!isFromFile && (acl != null || !excluded.isEmpty())) {
            throw wrongUsage("--acl and --exclude are for a copy from " + FILE + "NAME");
        }
        try {
            (isToFile ? toFiles(client) : isFromFile ? fromFiles(client) : betweenZnodes(client))
                    .forEach(output()::incomplete);
            return 0;
        } catch (IOException e) {
            String why = e instanceof AccessDeniedException ? ": permission denied" : "";
            output().failure("NOT_COPIED", e.getMessage() + why, Optional.empty());
            return GroveCli.REFUSED;
        }
    }

    /** Copies znodes to files. Like the next two methods, returns descriptions of what the copy omits or changes. */
    private List<String> toFiles(GroveClient client) throws IOException, InterruptedException {
        Subtree subtree = source(client);
        List<String> losses = new TreeCopy(subtree, client.blocking()).lossesInFiles();
        FileTree.write(subtree, UserPath.of(to.substring(FILE.length())));
        print(subtree.znodes().size(), Optional.empty());
        return losses;
    }

    private List<String> fromFiles(GroveClient client) throws IOException, InterruptedException {
        CreateOptions options = CreateOptions.persistent().withParents(parents());
        DirectoryRead read = DirectoryRead.of(
                UserPath.of(from.substring(FILE.length())),
                to,
                new DirectoryRead.Choice(
                        excluded.stream().map(this::glob).toList(), acl == null ? options : options.withAcl(acl)));
        if (read.operations().size() > 1) {
            requireRecursive(from);
        }
        if (acl == null && !read.privateFiles().isEmpty()) {
            requirePrivacy(read.privateFiles());
        }
        write(Copy.of(to, read.operations()), writing.ofFiles(client, isInParts, output()));
        return read.losses();
    }

    /** Fails if every client could read the copy of a private file, unless the user consents. */
    private void requirePrivacy(Map<String, Path> files) {
        Exposure exposure = new Exposure(Set.of());
        try (LivePolicy policy = new LivePolicy(connection())) {
            policy.possiblyPublic(files.keySet())
                    .forEach(path -> exposure.addPrivate(FILE + files.get(path), Acl.open()));
        }
        exposure.require(consent(), "give the ACL of the private files with --acl");
    }

    private List<String> betweenZnodes(GroveClient client) throws InterruptedException {
        TreeCopy source = new TreeCopy(source(client), client.blocking());
        requireProtection(source, from, to);
        write(source.at(to, parents()), writing.ofZnodes(client, isInParts, output()));
        return source.lossesAt(to);
    }

    private void write(Copy copy, Writing how) throws InterruptedException {
        print(copy.creations().size(), Optional.of(copy.write(how)));
    }

    private CreateParents parents() {
        return withParents ? CreateParents.PERSISTENT : CreateParents.NO;
    }

    private PathMatcher glob(String pattern) {
        if (pattern.contains("/")) {
            throw wrongUsage("--exclude " + pattern + ": the pattern matches names, so it cannot contain /");
        }
        try {
            return FileSystems.getDefault().getPathMatcher("glob:" + pattern);
        } catch (PatternSyntaxException e) {
            throw wrongUsage("--exclude " + pattern + ": " + e.getDescription());
        }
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
            throw wrongUsage(what + " has children; -r copies them, too");
        }
    }

    private void print(int znodes, Optional<Long> zxid) {
        JsonLine fields = new JsonLine().put("from", from).put("to", to).put("copied", znodes);
        zxid.ifPresent(at -> fields.put("zxid", at));
        output().result(fields, znodes, "copied " + znodes);
    }
}
