package io.grove.client.recipe;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The ephemeral of a contender, as Grove, Curator and kazoo name it: any text, a marker, and the sequence number. All
 * entries below one path form one queue.
 *
 * @param prefix the name without the number
 * @param marker the end of the prefix, which says what the contender wants
 * @param number ten digits, and more after 10,000,000,000 znodes
 * @param note its data; null when that was not read
 */
record QueueEntry(
        String prefix,
        String marker,
        String number,
        @Nullable LockNote note) {
    static final String LOCK = "lock-";
    static final String CANDIDATE = "candidate-";

    /** The order of the queue. */
    static final Comparator<QueueEntry> ORDER = Comparator.<QueueEntry>comparingInt(
                    entry -> entry.number().length())
            .thenComparing(QueueEntry::number);

    private static final int DIGITS = 10;
    private static final Pattern NAME = Pattern.compile(
            "(.*(lock-|candidate-|latch-|__lock__|__rlock__|__READ__|__WRIT__))([0-9]{10,})", Pattern.DOTALL);

    /** The entry of an ephemeral with this name, if it is a contender. */
    static Optional<QueueEntry> of(String name, @Nullable LockNote note) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new QueueEntry(parts.group(1), parts.group(2), parts.group(3), note))
                : Optional.empty();
    }

    String name() {
        return prefix + number;
    }

    boolean isBefore(QueueEntry other) {
        return ORDER.compare(this, other) < 0;
    }

    /** Whether its number is so long that the order of the names is not that of the queue. */
    boolean isWide() {
        return number.length() > DIGITS;
    }

    boolean isReader() {
        return marker.equals("__READ__")
                || marker.equals("__rlock__")
                || (prefix.equals(LOCK) && note != null && note.isShared());
    }

    /** Which of Grove's recipes has written it; empty for other names, and for a lock whose data is unknown. */
    Optional<String> kind() {
        if (prefix.equals(CANDIDATE)) {
            return Optional.of(Claim.ELECTION);
        }
        return prefix.equals(LOCK) && note != null ? Optional.of(note.kind()) : Optional.empty();
    }
}
