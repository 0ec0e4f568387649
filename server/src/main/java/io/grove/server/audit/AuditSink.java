package io.grove.server.audit;

/** Where {@link AuditedChanges} sends its records. A sink that only collects them needs to implement one method. */
public interface AuditSink {
    /** Adds a record. Must not block. */
    void add(AuditRecord record);

    /** The progress that the member's previous process has stored together with its records. */
    default AuditProgress storedProgress() {
        return AuditProgress.UNKNOWN;
    }

    /** Stores the progress once all records that were added before it are stored. Must not block. */
    default void advance(AuditProgress progress) {}

    /** Counts records that could not be built, and that an added record reports. */
    default void countMissed(long records) {}
}
