package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.client.AclEntry;
import io.grove.client.GroveReader;
import io.grove.client.ZnodeAcl;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grove acl}: the ACL of a znode. */
@Command(
        name = "acl",
        description = {
            "Reads and sets access control lists (ACLs).",
            "An ACL is a comma-separated list of SCHEME:ID:PERMISSIONS. The permissions are r (read), w (write),"
                    + " c (create children), d (delete children) and a (admin)."
                    + " world:anyone is every client; auth: is every identity"
                    + " that you have proven; user:NAME is a user from 'grove user add'; digest:USER:HASH is a user"
                    + " with a password; x509:SUBJECT is a certificate; jwt:ISSUER/SUBJECT is a token; sasl:NAME is a"
                    + " SASL user; ip:ADDRESS[/BITS] is a network."
        },
        subcommands = {AclCommand.Get.class, AclSetCommand.class})
public final class AclCommand {

    /** Reads an ACL. */
    @Command(name = "get", description = "Prints the ACL of a znode, one entry per line.")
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
}
