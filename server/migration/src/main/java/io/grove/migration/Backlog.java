package io.grove.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The items that one thread has read from ZooKeeper, until another sends them to Grove. Thread-safe. */
final class Backlog {
    private static final long WAIT_MS = 200;
    private static final int ITEM_BYTES = 48;

    private final long bytesMax;
    private List<Source.Item> items = new ArrayList<>();
    private long bytes;
    private @Nullable IOException failure;

    Backlog(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized void add(Source.Item item) {
        if (item instanceof Source.Tree) {
            items.clear();
            bytes = 0;
        }
        items.add(item);
        bytes += item instanceof Source.Transaction transaction ? ITEM_BYTES + transaction.entry().length : 0;
        notifyAll();
    }

    /** Whether the reader has to leave ZooKeeper, which would otherwise keep in its memory what is not read. */
    synchronized boolean isFull() {
        return bytes > bytesMax;
    }

    /** Ends the wait for items, so that the taker looks at other news. */
    synchronized void wake() {
        notifyAll();
    }

    synchronized void fail(IOException why) {
        failure = failure == null ? why : failure;
        notifyAll();
    }

    synchronized boolean hasFailed() {
        return failure != null;
    }

    /** Takes all items; waits a moment if there are none. */
    @SuppressWarnings("WaitNotInLoop") // The caller takes an empty list.
    synchronized List<Source.Item> take() throws IOException, InterruptedException {
        if (items.isEmpty() && failure == null) {
            wait(WAIT_MS);
        }
        if (failure != null) {
            throw failure;
        }
        List<Source.Item> taken = items;
        items = new ArrayList<>();
        bytes = 0;
        return taken;
    }
}
