package io.grove.ratis;

import io.grove.command.Batch;
import io.grove.command.CommandEnvelope;
import java.util.ArrayDeque;

/**
 * Limits the memory of the entries that a follower has decoded and not applied yet. Its backlog is limited by the
 * entries' size in the log, but small operations take more than ten times as much when they are decoded. Thread-safe;
 * no other lock is taken under its lock.
 */
final class DecodedEntries {
    static final long BYTES_MAX = 16 << 20;

    /** In the order of their arrival. An entry that is truncated counts until its index is applied. */
    private final ArrayDeque<Decoded> waiting = new ArrayDeque<>();

    private long bytes;

    private record Decoded(long index, long bytes) {}

    /** Whether another entry may be decoded before its turn, when the log is applied up to this index. */
    synchronized boolean hasCapacity(long appliedIndex) {
        while (!waiting.isEmpty() && waiting.getFirst().index() <= appliedIndex) {
            bytes -= waiting.removeFirst().bytes();
        }
        return bytes < BYTES_MAX;
    }

    /** Counts an entry. The upper bound for its size in the log is close to its size in the heap. */
    synchronized void add(long index, Batch batch) {
        long size = 0;
        for (CommandEnvelope envelope : batch.envelopes()) {
            size += envelope.encodedBytesMax();
        }
        waiting.addLast(new Decoded(index, size));
        bytes += size;
    }
}
