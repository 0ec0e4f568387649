package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.policy.Texts;
import io.grove.cli.subtree.TreeLists;
import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.AclOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveReader;
import io.grove.client.OperationResult;
import io.grove.client.ZnodeAcl;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove acl}: the access control list of a znode. */
@Command(
        name = "acl",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = {
            "Reads and sets access control lists.",
            "A list is SCHEME:ID:PERMISSIONS, comma separated; permissions are r(ead), w(rite), c(reate children),"
                    + " d(elete children) and a(dmin). world:anyone is everyone, auth: the user who sets the list,"
                    + " user:NAME a user of 'grove user add', digest:USER:HASH a user with a password, x509:SUBJECT a"
                    + " certificate, jwt:ISSUER/SUBJECT a token, sasl:NAME a user of SASL, ip:ADDRESS[/BITS] a network."
        },
        subcommands = {AclCommand.Get.class, AclCommand.Set.class})
public final class AclCommand {

    /** Reads a list. */
    @Command(name = "get", description = "Prints the list of a znode, one entry per line.")
    static final class Get extends ReaderCommand {
        @Mixin
        private final ReadArguments read = new ReadArguments();

        @Override
        protected int run(GroveReader reader) throws Exception {
            ZnodeAcl acl = reader.blocking().getAcl(read.path(), read.options());
            JsonLine fields = new JsonLine()
                    .put("path", read.path())
                    .put("acl", acl.acl().toString())
                    .put("aversion", acl.stat().aversion())
                    .put("zxid", acl.zxid());
            List<String> entries =
                    acl.acl().entries().stream().map(AclEntry::toString).toList();
            output().result(fields, acl.acl(), entries);
            return 0;
        }
    }

    /** Sets a list. */
    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = "Sets the list of a znode, such as: grove acl set /app auth::rwcda,world:anyone:r")
    static final class Set extends ClientCommand {
        @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
        private String path = "";

        @Parameters(index = "1", paramLabel = "ACL", description = "The list.", converter = Texts.AclText.class)
        private Acl acl = Acl.open();

        @Option(names = "--aversion", paramLabel = "N", description = "Only if its aversion is this one.")
        private @Nullable Long aversion;

        @Option(
                names = {"-r", "--recursive"},
                description = "Also of all descendants, one after the other and children first; from / without"
                        + " /zookeeper. Names the znodes that keep their lists, and then ends with 1.")
        private boolean isRecursive;

        @Override
        int run(GroveClient client) throws Exception {
            if (isRecursive) {
                return setAll(client);
            }
            AclOptions options = aversion == null ? AclOptions.any() : AclOptions.ifAversion(aversion);
            OperationResult.Updated updated = client.blocking().setAcl(path, acl, options);
            long now = updated.stat().aversion();
            output().result(
                            new JsonLine()
                                    .put("path", path)
                                    .put("aversion", now)
                                    .put("zxid", updated.zxid()),
                            now,
                            "aversion " + now);
            return 0;
        }

        private int setAll(GroveClient client) throws InterruptedException {
            if (aversion != null) {
                throw wrongUsage("--aversion is for one znode, so it does not go with --recursive");
            }
            TreeLists lists = TreeLists.set(client.blocking(), path, acl);
            output().result(
                            new JsonLine().put("path", path).put("set", lists.set()),
                            lists.set(),
                            "set the list of " + Texts.count(lists.set(), "znode"));
            return output().unread(lists.failures(), 0);
        }
    }
}
