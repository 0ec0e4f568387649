package io.grove.cli.znode;

import io.grove.cli.ConnectedCommand;
import io.grove.client.GroveClient;

/** A command that works on the tree with a client. */
abstract class ClientCommand extends ConnectedCommand {

    /** Runs the command; returns the exit code. */
    abstract int run(GroveClient client) throws Exception;

    @Override
    public Integer call() throws Exception {
        GroveClient client = source().take(ownConnection());
        try {
            return run(client);
        } finally {
            source().giveBack(client);
        }
    }
}
