package io.grove.server.audit;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Usage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records that are not on disk yet. When the queue is full, a record is counted and dropped, so that adding never
 * blocks. The last part of the capacity is reserved for clients with few records. Thread-safe; no other lock is taken
 * under its lock.
 */
final class AuditQueue {
    private final int recordsMax;
    private final long charsMax;

    private final ArrayDeque<AuditRecord> records = new ArrayDeque<>();
    private final Usage counts = new Usage();
    private final Usage chars = new Usage();
    private final ArrayDeque<Checkpoint> checkpoints = new ArrayDeque<>();
    private long removed;
    private long lost;

    /** A progress that may be stored once this many records have left the queue. */
    private record Checkpoint(long records, AuditProgress progress) {}

    /**
     * An empty queue.
     *
     * @param charsMax the maximum total length of the paths in all records
     */
    AuditQueue(int recordsMax, long charsMax) {
        this.recordsMax = recordsMax;
        this.charsMax = charsMax;
    }

    synchronized void add(AuditRecord record) {
        long length = chars(record);
        Owner owner = owner(record);
        if (!counts.allowsNearlyAll(owner, 1, recordsMax - counts.total())
                || !chars.allowsNearlyAll(owner, length, charsMax - chars.total())) {
            lost++;
        } else {
            records.addLast(record);
            counts.add(owner, 1);
            chars.add(owner, length);
        }
    }

    /** Queues a progress behind the records. */
    synchronized void advance(AuditProgress progress) {
        long added = removed + records.size();
        if (!checkpoints.isEmpty() && checkpoints.getLast().records() == added) {
            checkpoints.removeLast();
        }
        checkpoints.addLast(new Checkpoint(added, progress));
    }

    /** Removes and returns the latest progress whose records have all left the queue; null if there is no new one. */
    synchronized @Nullable AuditProgress takeProgress() {
        AuditProgress progress = null;
        while (!checkpoints.isEmpty() && checkpoints.getFirst().records() <= removed) {
            progress = checkpoints.removeFirst().progress();
        }
        return progress;
    }

    synchronized boolean hasProgress() {
        return !checkpoints.isEmpty();
    }

    private static Owner owner(AuditRecord record) {
        // Rejected requests may come from outside the tenant, so their records do not count against the tenant's share
        // of the queue.
        boolean isOfTenant = !record.tenants().isEmpty() && record.outcome().equals(AuditRecord.OK);
        return Owner.of(record.client().caller(), Owner.ANY_CONNECTION)
                .in(isOfTenant ? record.tenants().getFirst() : "");
    }

    /** Counts a record that was dropped before it reached the queue. */
    synchronized void countDropped() {
        lost++;
    }

    private static long chars(AuditRecord record) {
        long length = 0;
        for (int i = 0; i < record.paths().size(); i++) {
            length += record.paths().get(i).length();
        }
        return length;
    }

    /** The oldest records, at least one if there are any; they stay until {@link #remove}. */
    synchronized List<AuditRecord> oldest(int count, long charsLimit) {
        List<AuditRecord> oldest = new ArrayList<>();
        long length = 0;
        for (AuditRecord record : records) {
            length += chars(record);
            if (oldest.size() == count || (length > charsLimit && !oldest.isEmpty())) {
                break;
            }
            oldest.add(record);
        }
        return oldest;
    }

    /** Removes the oldest records. */
    synchronized void remove(int count) {
        removed += count;
        for (int i = 0; i < count; i++) {
            AuditRecord record = records.removeFirst();
            Owner owner = owner(record);
            counts.add(owner, -1);
            chars.add(owner, -chars(record));
        }
    }

    synchronized boolean isEmpty() {
        return records.isEmpty();
    }

    /** The number of records dropped so far. */
    synchronized long lost() {
        return lost;
    }
}
