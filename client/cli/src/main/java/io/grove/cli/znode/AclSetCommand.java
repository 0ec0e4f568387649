package io.grove.cli.znode;

import io.grove.Grove;
import io.grove.cli.JsonLine;
import io.grove.cli.policy.Texts;
import io.grove.cli.subtree.Caller;
import io.grove.cli.subtree.RecursiveAclUpdate;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.OperationResult;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grove acl set}: replaces the ACL of a znode or of a subtree. */
@Command(
        name = "set",
        description = {
            "Sets the ACL of a znode.",
            "It prints what auth expands to, and warns about unknown users. Example: grove acl set /app"
                    + " user:billing:rwcda,world:anyone:r"
        })
final class AclSetCommand extends ClientCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path = "";

    @Parameters(index = "1", paramLabel = "ACL", description = "The new ACL.", converter = Texts.AclText.class)
    private Acl acl = Acl.open();

    @Option(names = "--aversion", paramLabel = "N", description = "Sets the ACL only if its version is N.")
    private @Nullable Long aversion;

    @Option(
            names = {"-r", "--recursive"},
            description = "Also sets the ACLs of all descendants, one at a time; from /, it skips /zookeeper. If an"
                    + " ACL cannot be set, it names the znode and exits with code 1.")
    private boolean isRecursive;

    @Option(
            names = "--force",
            description = "Replaces the ACL even if it denies you access. It needs an administrator or"
                    + " a member's operator.auth. The audit log records it as reset_acl.")
    private boolean isForced;

    @Override
    int run(GroveClient client) throws InterruptedException {
        if (isRecursive && aversion != null) {
            throw wrongUsage("--aversion applies to one znode, so it cannot be combined with --recursive");
        }
        // The caller's identities are queried before the write, so that a failure here is never mistaken for a failure
        // of the write.
        AclReview review = new AclReview(new Caller(client.blocking().whoAmI()), acl);
        int exitCode = isRecursive ? setAll(client, review) : setOne(client, review);
        if (!review.stored().equals(acl)) {
            output().remark("grove: the stored ACL is " + review.stored());
        }
        review.warnings(this::admin).forEach(output()::warning);
        return exitCode;
    }

    private GroveAdmin admin() {
        return Grove.admin(connection().clientConfig());
    }

    private int setOne(GroveClient client, AclReview review) throws InterruptedException {
        AclOptions options = aversion == null ? AclOptions.any() : AclOptions.ifAversion(aversion);
        OperationResult.Updated updated;
        if (isForced) {
            try (GroveAdmin admin = admin()) {
                updated = await(admin.resetAcl(whole(path), acl, options));
            }
        } else {
            updated = client.blocking().setAcl(path, acl, options);
        }
        long now = updated.stat().aversion();
        JsonLine fields = new JsonLine()
                .put("path", path)
                .put("aversion", now)
                .put("zxid", updated.zxid())
                .put("acl", review.stored().toString());
        output().result(fields, now, "aversion " + now);
        return 0;
    }

    private int setAll(GroveClient client, AclReview review) throws InterruptedException {
        RecursiveAclUpdate update;
        if (isForced) {
            try (GroveAdmin admin = admin()) {
                BiConsumer<String, Acl> reset = (at, to) -> await(admin.resetAcl(whole(at), to, AclOptions.any()));
                update = RecursiveAclUpdate.reset(client.blocking(), path, acl, reset);
            }
        } else {
            update = RecursiveAclUpdate.set(client.blocking(), path, acl);
        }
        JsonLine fields = new JsonLine()
                .put("path", path)
                .put("set", update.set())
                .put("acl", review.stored().toString());
        output().result(fields, update.set(), "set the ACL of " + Texts.count(update.set(), "znode"));
        return output().unread(update.failures(), 0);
    }
}
