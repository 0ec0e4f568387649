package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.client.GroveReader;
import picocli.CommandLine.Command;

/** {@code grove sync}: waits until a member has caught up. */
@Command(name = "sync", description = "Waits until the member has applied all acknowledged writes. Prints the zxid.")
public final class SyncCommand extends ReaderCommand {
    @Override
    protected int run(GroveReader reader) throws Exception {
        long zxid = reader.blocking().sync();
        output().result(new JsonLine().put("zxid", zxid), zxid, "zxid " + zxid);
        return 0;
    }
}
