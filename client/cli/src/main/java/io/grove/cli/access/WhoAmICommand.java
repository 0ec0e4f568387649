package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.znode.ReaderCommand;
import io.grove.client.GroveReader;
import io.grove.client.Identity;
import picocli.CommandLine.Command;

/** {@code grove whoami}: prints the identities of the caller. */
@Command(name = "whoami", description = "Prints your identities (from --auth, token, certificate and address).")
public final class WhoAmICommand extends ReaderCommand {
    @Override
    protected int run(GroveReader reader) throws Exception {
        for (Identity identity : reader.blocking().whoAmI()) {
            print(identity, output());
        }
        return 0;
    }

    public static void print(Identity identity, Output output) {
        JsonLine fields = new JsonLine().put("scheme", identity.scheme()).put("id", identity.id());
        output.result(fields, identity, identity.toString());
    }
}
