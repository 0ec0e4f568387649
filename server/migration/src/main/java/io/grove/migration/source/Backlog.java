package io.grove.migration.source;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Buffers the items that one thread has read from ZooKeeper, until another thread sends them to Grove. Thread-safe. */
final class Backlog {
    private static final long WAIT_MS = 200;
    private static final int ITEM_BYTES = 48;

    private final long bytesMax;
    private List<Source.Item> items = new ArrayList<>();
    private long bytes;
    private boolean isWoken;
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

    /**
     * Whether the reader must disconnect from ZooKeeper, which would otherwise buffer the unread data in its memory.
     */
    synchronized boolean isFull() {
        return bytes > bytesMax;
    }

    /** Ends the current or next wait for items, so that the consumer can check for other events. */
    synchronized void wake() {
        isWoken = true;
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
    @SuppressWarnings("WaitNotInLoop") // A spurious wakeup is harmless: the caller accepts an empty list.
    synchronized List<Source.Item> take() throws IOException, InterruptedException {
        if (items.isEmpty() && failure == null && !isWoken) {
            wait(WAIT_MS);
        }
        isWoken = false;
        if (failure != null) {
            throw failure;
        }
        List<Source.Item> taken = items;
        items = new ArrayList<>();
        bytes = 0;
        return taken;
    }
}
