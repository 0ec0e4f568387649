package io.grove.migration.source;

import io.grove.migration.config.Voters;
import io.grove.migration.remote.Instruction;
import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.util.List;

/** Supplies ZooKeeper's state to a move, until ZooKeeper has stopped. */
public interface Source extends AutoCloseable {
    /** An item from a source. Items must be applied in order. */
    sealed interface Item {}

    /** The whole state, which replaces all that came before. */
    record Tree(ForeignTree tree) implements Item {}

    /** The next transaction, with its header. */
    record Transaction(byte[] entry) implements Item {}

    /**
     * ZooKeeper can commit nothing more, and the items before this one have all that it has acknowledged.
     *
     * @param proof how that is known, as a sentence
     * @param epoch the epoch of its last leader. Clients may have seen its first zxid, which no transaction has
     */
    record End(String proof, long epoch) implements Item {
        /** The newest zxid that a client may have seen, given the zxid of the last transaction. */
        public long seenZxid(long lastZxid) {
            return Math.max(lastZxid, epoch << Integer.SIZE);
        }
    }

    /**
     * The items since the last call. Waits a moment if there are none.
     *
     * @throws IOException if the source can't continue, or can't prove that it has everything
     */
    List<Item> next() throws IOException, InterruptedException;

    /** What has to happen to ZooKeeper next. */
    Instruction instruction();

    /** Whether the voter is known to have stopped. */
    boolean hasStopped(Voters.Server server);

    /** Whether the voter responds. */
    boolean runs(Voters.Server server);

    @Override
    void close();
}
