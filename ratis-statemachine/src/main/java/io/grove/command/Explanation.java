package io.grove.command;

import java.util.ArrayList;
import java.util.List;

/**
 * The details of a rejection, beyond its {@link ErrorCode}. A session keeps it with the result, but it is not part of
 * the digest: members of different versions may explain the same rejection in other words.
 *
 * @param text a human-readable sentence, empty when there is nothing to add
 * @param facts the machine-readable details
 */
public record Explanation(String text, List<Fact> facts) {
    /** Nothing to add. */
    public static final Explanation NONE = new Explanation("", List.of());

    /** The most characters that a {@link #shortened} explanation has in its text and facts together. */
    public static final int SHORT_CHARS_MAX = 512;

    /** The most facts of a {@link #shortened} explanation. */
    public static final int SHORT_FACTS_MAX = 8;

    /**
     * A fact.
     *
     * @param name as in {@code grove.v1.Error.metadata}
     * @param value its value
     */
    public record Fact(String name, String value) {}

    /** Copies the list. */
    public Explanation {
        facts = List.copyOf(facts);
    }

    /** A sentence without facts. */
    public static Explanation of(String text) {
        return new Explanation(text, List.of());
    }

    /**
     * The part that is small enough to be logged or stored. Facts may take half of the space, and are kept whole or not
     * at all, because programs read them. The text is cut to the remaining space.
     */
    public Explanation shortened() {
        List<Fact> kept = new ArrayList<>();
        int chars = 0;
        for (Fact fact : facts) {
            int size = fact.name().length() + fact.value().length();
            if (kept.size() < SHORT_FACTS_MAX && chars + size <= SHORT_CHARS_MAX / 2) {
                kept.add(fact);
                chars += size;
            }
        }
        return new Explanation(text.substring(0, Math.min(text.length(), SHORT_CHARS_MAX - chars)), kept);
    }

    /** A copy with one more fact. */
    public Explanation with(String name, Object value) {
        List<Fact> more = new ArrayList<>(facts);
        more.add(new Fact(name, value.toString()));
        return new Explanation(text, more);
    }
}
