package io.grove.server.watch;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The events of one command for all sinks that receive exactly these events. The batch is in memory once, however many
 * sinks have queued it, and the batches of one command also share their paths and data. Reference counts therefore
 * decide how much memory a sink takes or frees. Thread-safe.
 */
public final class EventBatch {
    private static final long BATCH_BYTES = 96;

    private final long zxid;
    private final List<WatchEvent> events;
    private final long messageBytes;
    private final Memory memory;

    /** Memory that is in use while it has a holder. It holds its parent meanwhile. */
    private static final class Memory {
        private final AtomicInteger holders = new AtomicInteger();
        private final long bytes;
        private final @Nullable Memory parent;

        Memory(long bytes, @Nullable Memory parent) {
            this.bytes = bytes;
            this.parent = parent;
        }

        long retain() {
            return holders.getAndIncrement() > 0 ? 0 : bytes + (parent == null ? 0 : parent.retain());
        }

        long release() {
            return holders.decrementAndGet() > 0 ? 0 : bytes + (parent == null ? 0 : parent.release());
        }
    }

    private EventBatch(long zxid, List<WatchEvent> events, @Nullable Memory contents) {
        this.zxid = zxid;
        this.events = List.copyOf(events);
        long wholeBytes = 0;
        long ownBytes = 0;
        for (WatchEvent event : events) {
            wholeBytes += event.bytesWithNode();
            ownBytes += event.listedBytes();
        }
        this.messageBytes = wholeBytes;
        this.memory = new Memory(BATCH_BYTES + (contents == null ? wholeBytes : ownBytes), contents);
    }

    /** Delivers the events of one command. Sinks that have the same list object get the same batch. */
    public static void deliver(long zxid, Map<WatchSink, List<WatchEvent>> bySink) {
        if (bySink.size() == 1) {
            bySink.forEach((sink, events) -> sink.deliver(new EventBatch(zxid, events, null)));
            return;
        }
        Set<List<WatchEvent>> lists = identitySet();
        lists.addAll(bySink.values());
        Memory contents = lists.size() == 1 ? null : new Memory(contentBytes(lists), null);
        IdentityHashMap<List<WatchEvent>, EventBatch> batches = new IdentityHashMap<>();
        lists.forEach(events -> batches.put(events, new EventBatch(zxid, events, contents)));
        bySink.forEach((sink, events) -> sink.deliver(Objects.requireNonNull(batches.get(events))));
    }

    /** The size of what the lists may have in common: paths, data, and events without watch ids. */
    private static long contentBytes(Set<List<WatchEvent>> lists) {
        Set<Object> counted = identitySet();
        long bytes = 0;
        for (List<WatchEvent> events : lists) {
            for (WatchEvent event : events) {
                bytes += counted.add(event.path()) ? event.path().length() : 0;
                bytes += event.watchIds().isEmpty() && counted.add(event) ? event.objectBytes() : 0;
                byte[] data = event.node() == null ? null : event.node().data();
                bytes += data != null && counted.add(data) ? data.length : 0;
            }
        }
        return bytes;
    }

    private static <T> Set<T> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** The zxid of the command. */
    public long zxid() {
        return zxid;
    }

    /** The events in order. */
    public List<WatchEvent> events() {
        return events;
    }

    /** The estimated size of the events on the wire, which every sink has to send. */
    public long messageBytes() {
        return messageBytes;
    }

    /** Adds a holder, and returns the memory that no other holder has kept in use. */
    public long retain() {
        return memory.retain();
    }

    /** Removes a holder, and returns the memory that is now free. */
    public long release() {
        return memory.release();
    }
}
