package io.grove.replication;

import io.grove.command.Batch;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The interface to consensus: one totally ordered log that every member applies. Thread-safe unless noted otherwise.
 */
public interface ReplicatedLog extends AutoCloseable {

    /**
     * Reports that this leader was given a write, which may not have been proposed yet. If no write is applied within
     * the progress bound, the leader reports a stall, and steps down for a voter that would do better. Needs no lock.
     */
    default void expectWrite() {}

    /**
     * Proposes one log entry. One thread at a time calls it, so that the order of the log is the order of the calls.
     * Does not block.
     *
     * @return completes when the entry is applied at this member; completes with a {@link ProposalException} when it
     *     must be proposed again, or may have been lost. Clients do not get their responses this way, and it may
     *     complete on a thread that holds Ratis's locks: callbacks must be short
     * @throws IllegalArgumentException when the batch is larger than {@link #batchBytesMax}; nothing was logged
     */
    CompletableFuture<Void> propose(Batch batch);

    /** The current leader, as far as this member knows. */
    Leadership leadership();

    /**
     * Runs a task when a majority has confirmed that this member leads in a term: no later leader was elected before
     * this call, or before the {@code witness} was created. Writes nothing to the log. The task never runs once this
     * member has learned that it lost that leadership.
     *
     * @param witness the requesting member's acknowledgement of the term, so that this member need not ask it
     * @param spacingMs the followers get heartbeats for this purpose, but no more often than this
     * @param confirmed may run within the call, or on a thread of the log: it must be short, and must not block
     */
    void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed);

    /**
     * Finds the zxid that linearizable reads have to wait for: it includes everything that was committed before this
     * call, or before the {@code witness} was created. The majority is asked immediately, and nothing is written to the
     * log. There is no result if this member has lost its leadership. May wait for the lock of the log in memory.
     *
     * @param term a term in which this member was {@linkplain Leadership#isReadyHere ready to lead}
     * @param witness the requesting member's acknowledgement of the term, so that this member need not ask it
     * @param found may run within the call, or on a thread of the log: it must be short, and must not block
     */
    void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found);

    /**
     * This member's acknowledgement of its current term, which may be later than the term of {@link #leadership}; null
     * if it is unsure.
     */
    default @Nullable TermAck witness() {
        return null;
    }

    /** Role, term and indexes of this member. Cheap enough for every request. */
    ReplicationStatus status();

    /**
     * Whether this member can serve its state: it belongs to the ensemble and has applied everything that it knew as
     * committed when it last stopped. Until then its state may lack writes that were acknowledged long ago.
     */
    default boolean isRestored() {
        return true;
    }

    /** How long this member's disk has been blocking a write, in milliseconds; 0 if it is not. Needs no lock. */
    default long diskBlockedMs() {
        return 0;
    }

    /** Largest encoded size of a batch in bytes. */
    int batchBytesMax();

    /** Stops taking part in the ensemble. The data stays. */
    @Override
    void close();
}
