package io.grove.session;

import io.grove.collection.PersistentQueue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The numbered writes of one session that the machine remembers, so that it applies each once (APPLIED_ONCE) and in
 * order (SESSION_FIFO). Immutable.
 *
 * @param lastNumber number of the last applied write, 0 before the first
 * @param recorded the last applied writes, without a gap: those whose results the client has not acknowledged
 */
public record WriteWindow(long lastNumber, PersistentQueue<RecordedWrite> recorded) {
    /** Before the first write. */
    public static final WriteWindow EMPTY = new WriteWindow(0, PersistentQueue.empty());

    /** Throws {@link IllegalArgumentException} if more writes are recorded than were applied. */
    public WriteWindow {
        if (lastNumber < recorded.size()) {
            throw new IllegalArgumentException(
                    recorded.size() + " writes are recorded, the last applied one is " + lastNumber);
        }
    }

    /** Number of the oldest recorded write, or of the next write if none is recorded. */
    public long firstNumber() {
        return lastNumber - recorded.size() + 1;
    }

    /** The outcome of a write; null if it was not applied yet, or if the client has acknowledged the result. */
    public @Nullable RecordedWrite find(long number) {
        return number < firstNumber() || number > lastNumber ? null : recorded.get((int) (number - firstNumber()));
    }

    /** The count of recorded writes up to this number, which {@link #plus} forgets when given the same number. */
    public int countUpTo(long acknowledged) {
        return acknowledged < firstNumber() ? 0 : (int) (Math.min(acknowledged, lastNumber) - firstNumber() + 1);
    }

    /**
     * The window after the next write.
     *
     * @param acknowledged the client has all results up to this number, so they are forgotten
     * @param write the outcome of the write
     */
    public WriteWindow plus(long acknowledged, RecordedWrite write) {
        return new WriteWindow(lastNumber + 1, recorded.shifted(countUpTo(acknowledged), write));
    }

    /** The window with each recorded write replaced. */
    public WriteWindow map(UnaryOperator<RecordedWrite> change) {
        PersistentQueue<RecordedWrite> changed = PersistentQueue.empty();
        for (RecordedWrite write : recorded.toList()) {
            changed = changed.shifted(0, change.apply(write));
        }
        return new WriteWindow(lastNumber, changed);
    }

    /** The window after a next write whose client needs neither its result nor any earlier one. */
    public WriteWindow plusUnrecorded() {
        return new WriteWindow(lastNumber + 1, PersistentQueue.empty());
    }
}
