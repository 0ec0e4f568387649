package io.grove.api.internal.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the durations of options and settings: {@code 1h30m}, {@code 1.5h}, {@code 90 min} or {@code PT90M}. */
public final class DurationText {
    private static final int LENGTH_MAX = 100;
    private static final String NUMBER = "(?:\\d+(?:\\.\\d+)?|\\.\\d+)";
    private static final Pattern TERM = Pattern.compile("(" + NUMBER + ")\\s*(\\p{L}*)(?:,?\\s+(?:and\\s+)?)?");
    private static final Pattern ISO = Pattern.compile("p((?:" + NUMBER + "[ymwd])*)(?:t((?:" + NUMBER + "[hms])+))?");
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;

    private DurationText() {}

    /**
     * The duration, which is a whole number of milliseconds and not negative. The case of units does not matter.
     *
     * @throws IllegalArgumentException with the reason, as a clause that does not repeat the text
     */
    public static Duration parse(String text) {
        String terms = terms(text);
        Matcher term = TERM.matcher(terms);
        BigDecimal nanos = BigDecimal.ZERO;
        long previous = Long.MAX_VALUE;
        int at = 0;
        do {
            if (!term.region(at, terms.length()).lookingAt()) {
                throw new IllegalArgumentException("it does not consist of numbers with units");
            }
            long unit = nanosOf(term.group(2));
            if (unit >= previous) {
                throw new IllegalArgumentException("each unit must be smaller than the one before");
            }
            previous = unit;
            nanos = nanos.add(new BigDecimal(term.group(1)).multiply(BigDecimal.valueOf(unit)));
            at = term.end();
        } while (at < terms.length());
        BigDecimal ms = nanos.movePointLeft(6);
        if (ms.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("it is too long");
        }
        if (ms.stripTrailingZeros().scale() > 0) {
            throw new IllegalArgumentException("it is not a whole number of milliseconds");
        }
        return Duration.ofMillis(ms.longValueExact());
    }

    /** The text in lower case, without a plus sign and without the letters P and T of ISO 8601. */
    private static String terms(String text) {
        String lower = text.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\+", "");
        if (lower.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("it has more than " + LENGTH_MAX + " characters");
        }
        Matcher iso = ISO.matcher(lower);
        if (!iso.matches()) {
            return lower;
        }
        return iso.group(1).replace("m", "months") + (iso.group(2) == null ? "" : iso.group(2));
    }

    private static long nanosOf(String unit) {
        return switch (unit) {
            case "ns" -> 1;
            case "us", "µs" -> 1_000;
            case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds" -> MS;
            case "s", "sec", "secs", "second", "seconds" -> SECOND;
            case "m", "min", "mins", "minute", "minutes" -> 60 * SECOND;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600 * SECOND;
            case "d", "day", "days" -> 86_400 * SECOND;
            case "w", "week", "weeks" -> 7 * 86_400 * SECOND;
            case "mo", "month", "months", "y", "year", "years" ->
                throw new IllegalArgumentException("months and years have no fixed length, so use days");
            case "" -> throw new IllegalArgumentException("a number has no unit");
            default -> throw new IllegalArgumentException("the units are ms, s, m, h, d and w");
        };
    }
}
