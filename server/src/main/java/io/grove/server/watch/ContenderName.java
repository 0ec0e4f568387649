package io.grove.server.watch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The name of a znode that contends for a lock or in an election, as Grove's clients, Curator and kazoo write it: any
 * text, a marker, and the sequence number.
 *
 * @param prefix the name without the number
 * @param marker the end of the prefix, which says what the contender wants
 * @param number ten digits or more
 */
public record ContenderName(String prefix, String marker, String number) {
    static final int DIGITS = 10;

    private static final List<String> MARKERS =
            List.of("lock-", "candidate-", "latch-", "__lock__", "__rlock__", "__READ__", "__WRIT__");

    /** Null for a name of another form. */
    public static @Nullable ContenderName of(String name) {
        int end = name.length();
        while (end > 0 && name.charAt(end - 1) >= '0' && name.charAt(end - 1) <= '9') {
            end--;
        }
        if (name.length() - end >= DIGITS) {
            for (String marker : MARKERS) {
                if (name.startsWith(marker, end - marker.length())) {
                    return new ContenderName(name.substring(0, end), marker, name.substring(end));
                }
            }
        }
        return null;
    }
}
