package io.grove.api.internal.lock;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A contender's ephemeral znode, as Grove, Curator and kazoo name it: any text, a marker, and the sequence number. All
 * entries below one path form one queue.
 *
 * @param prefix the name without the number
 * @param marker the end of the prefix, which identifies the type of contender
 * @param number ten digits, and more after 10,000,000,000 znodes
 * @param note the znode's data; null if it was not read
 */
public record QueueEntry(
        String prefix,
        String marker,
        String number,
        @Nullable LockNote note) {
    public static final String LOCK = "lock-";
    public static final String CANDIDATE = "candidate-";
    public static final String LATCH = "latch-";
    public static final String KAZOO_LOCK = "grove__lock__";
    public static final String ELECTION = "an election";

    /** The order of the queue. */
    public static final Comparator<QueueEntry> ORDER = Comparator.<QueueEntry>comparingInt(
                    entry -> entry.number().length())
            .thenComparing(QueueEntry::number);

    /** The length of a sequence number, up to 10,000,000,000 znodes. */
    public static final int DIGITS = 10;

    private static final List<String> MARKERS =
            List.of(LOCK, CANDIDATE, LATCH, "__lock__", "__rlock__", "__READ__", "__WRIT__");
    private static final Set<String> GROVE_PREFIXES =
            Set.of(LOCK, CANDIDATE, LATCH, KAZOO_LOCK, "grove__rlock__", "__READ__", "__WRIT__");

    /** Parses the name of an ephemeral znode; empty if the znode is not a contender. */
    public static Optional<QueueEntry> of(String name, @Nullable LockNote note) {
        int end = name.length();
        while (end > 0 && name.charAt(end - 1) >= '0' && name.charAt(end - 1) <= '9') {
            end--;
        }
        for (String marker : MARKERS) {
            if (name.length() - end >= DIGITS && name.startsWith(marker, end - marker.length())) {
                return Optional.of(new QueueEntry(name.substring(0, end), marker, name.substring(end), note));
            }
        }
        return Optional.empty();
    }

    /** Whether a Grove client chose the name. Curator and kazoo begin their names with random text. */
    public boolean isNamedByGrove() {
        return GROVE_PREFIXES.contains(prefix);
    }

    public String name() {
        return prefix + number;
    }

    public boolean isBefore(QueueEntry other) {
        return ORDER.compare(this, other) < 0;
    }

    /** Whether the sequence number has more than ten digits, so that name order differs from queue order. */
    public boolean isWide() {
        return number.length() > DIGITS;
    }

    public boolean isReader() {
        return marker.equals("__READ__")
                || marker.equals("__rlock__")
                || (prefix.equals(LOCK) && note != null && note.isShared());
    }

    /** The Grove recipe that created the entry; empty for other names, and for a lock whose data is unknown. */
    public Optional<String> kind() {
        if (prefix.equals(CANDIDATE)) {
            return Optional.of(ELECTION);
        }
        return prefix.equals(LOCK) && note != null ? Optional.of(note.kind()) : Optional.empty();
    }

    /** Whether the two entries are known to belong to different Grove recipes, which cannot share a path. */
    public boolean conflictsWith(QueueEntry other) {
        return kind().isPresent() && other.kind().isPresent() && !kind().equals(other.kind());
    }
}
