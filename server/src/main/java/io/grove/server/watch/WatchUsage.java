package io.grove.server.watch;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Sketch;
import io.grove.server.shares.Usage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The number and size of watches, by watcher, owner and tenant. Changes need the state lock; totals do not. */
final class WatchUsage {
    private final Usage usage = new Usage();
    private final Map<String, Integer> countsByTenant = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final Sketch.Builder paths = new Sketch.Builder();

    /** Adds watches and bytes to a watcher's usage; negative amounts subtract. */
    void charge(Watcher watcher, int watches, long bytes) {
        watcher.count += watches;
        watcher.bytes += bytes;
        charge(watcher.owner, watches, bytes);
        if (watches != 0) {
            count.addAndGet(watches);
        }
    }

    /** Moves the charges of a watcher to the current owner of its sink. */
    void updateOwner(Watcher watcher) {
        charge(watcher.owner, -watcher.count, -watcher.bytes);
        watcher.owner = watcher.sink.owner();
        charge(watcher.owner, watcher.count, watcher.bytes);
    }

    private void charge(Owner owner, int watches, long bytes) {
        usage.add(owner, bytes);
        if (watches != 0 && !owner.tenant().isEmpty()) {
            countsByTenant.merge(owner.tenant(), watches, (held, more) -> held + more == 0 ? null : held + more);
        }
    }

    /**
     * Whether a sink that uses {@code sinkBytes} may take {@code moreBytes} within its owner's fair share of watch
     * memory. Restored watches get eight ninths instead of four fifths, so that all admitted watches fit after a
     * failover even if they do not split evenly.
     */
    boolean allows(Owner owner, long sinkBytes, long moreBytes, long bytesMax, boolean isNew) {
        long free = bytesMax - bytes();
        return moreBytes <= free && usage.allowsMost(owner, sinkBytes, moreBytes, isNew ? free : 2 * free);
    }

    /** Records the current size of a path whose watches have changed. */
    void updateSketch(WatchedPath at) {
        int bytes = at.fixedBytes();
        paths.resized(at.path.value().hashCode(), at.sketchedBytes, bytes);
        at.sketchedBytes = bytes;
    }

    Sketch sketch() {
        return paths.build();
    }

    int count() {
        return count.get();
    }

    int countOf(String tenant) {
        return countsByTenant.getOrDefault(tenant, 0);
    }

    long bytes() {
        return usage.total();
    }
}
