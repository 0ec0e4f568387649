package io.grove.cli.time;

import io.grove.api.internal.text.DurationText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a point in time: either a duration ago, or a date, a time of day and a zone, any of which may be omitted.
 *
 * @param now the current time
 * @param environment the variables that name the local zone
 */
record TimeText(Instant now, Map<String, String> environment) {
    private static final int LENGTH_MAX = 100;
    private static final String MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    private static final String MONTH = "(?<month>" + MONTHS + ")[a-z]*";
    private static final Pattern DATE = Pattern.compile("(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)(?!\\d)[t_]?(.*)");
    private static final Pattern DAY = Pattern.compile("(yesterday|today|tomorrow)\\b(.*)");

    /** Dates with month names, as in email and HTTP headers and the output of {@code date}. */
    private static final List<Pattern> DATES_WITH_NAMES = List.of(
            Pattern.compile("(?<day>\\d\\d?) " + MONTH + " (?<year>\\d{4})\\b(?<rest>.*)"),
            Pattern.compile(MONTH + " (?<day>\\d\\d?),? (?<year>\\d{4})\\b(?<rest>.*)"),
            Pattern.compile(MONTH + " (?<day>\\d\\d?) (?<rest>.*) (?<year>\\d{4})"),
            Pattern.compile("(?<day>\\d\\d?) " + MONTH + " (?<rest>.*) (?<year>\\d{4})"));

    private static final Pattern CLOCK = Pattern.compile(
            "(\\d\\d?)(?=:| ?[ap]m\\b)(?::(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)?)?(?: ?([ap]m)\\b)?(.*)");
    private static final Pattern OFFSET =
            Pattern.compile("(?:utc|gmt)?([+-])(\\d\\d?)(?::?(\\d\\d))?(?: [a-z]{3,5}|\\[[a-z0-9_/+-]+])?");
    private static final Pattern MONTHS_AGO = Pattern.compile("(\\d{1,4}) ?(month|year)s?");
    private static final DateTimeFormatter ABBREVIATION = DateTimeFormatter.ofPattern("z", Locale.US);

    /**
     * Parses a point in time. Throws {@link IllegalArgumentException} with the reason, as a clause that does not repeat
     * the text.
     */
    Instant parse(String given) {
        if (given.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("it has more than " + LENGTH_MAX + " characters");
        }
        try {
            Instant time = read(given.strip());
            // Returns at least 1 ms after 1970, because in requests a time of 0 means no limit. toEpochMilli also
            // throws on overflow.
            return time.toEpochMilli() > 0 ? time : Instant.ofEpochMilli(1);
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("there is no such date, time or offset", e);
        }
    }

    private Instant read(String given) {
        try {
            return OffsetDateTime.parse(given).toInstant();
        } catch (DateTimeParseException notIso) {
            String text = given.toLowerCase(Locale.ROOT).replaceAll("[\\s\\h]+", " ");
            return text.equals("now")
                    ? now
                    : typed(text.replaceFirst("^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,? (?=.*\\d{4})", ""));
        }
    }

    private Instant typed(String text) {
        if (text.matches("@\\d{1,11}(\\.\\d{1,9})?")) {
            return Instant.ofEpochMilli(
                    new BigDecimal(text.substring(1)).movePointRight(3).longValue());
        }
        if (text.matches("@?\\d+")) {
            throw new IllegalArgumentException("a number needs a unit, or @ before seconds since 1970");
        }
        if (text.matches("\\d\\d?[-/.]\\d\\d?([-/.]\\d*( .*)?)|\\d\\d?[-/]\\d\\d?( .*)?")) {
            throw new IllegalArgumentException("the order of day and month is ambiguous, so begin with the year");
        }
        Matcher date = DATE.matcher(text);
        if (date.matches()) {
            return on(
                    LocalDate.of(number(date.group(1)), number(date.group(2)), number(date.group(3))),
                    0,
                    date.group(4));
        }
        for (Pattern form : DATES_WITH_NAMES) {
            Matcher named = form.matcher(text);
            if (named.matches()) {
                int month = MONTHS.indexOf(named.group("month")) / 4 + 1;
                return on(
                        LocalDate.of(number(named.group("year")), month, number(named.group("day"))),
                        0,
                        named.group("rest"));
            }
        }
        Matcher day = DAY.matcher(text);
        if (day.matches()) {
            return on(null, List.of("yesterday", "today", "tomorrow").indexOf(day.group(1)) - 1, day.group(2));
        }
        return CLOCK.matcher(text).matches() ? on(null, 0, text) : ago(text);
    }

    private Instant ago(String text) {
        if (text.startsWith("+")) {
            throw new IllegalArgumentException("a duration refers to the past, so it cannot have a +");
        }
        String duration = text.replaceFirst("^(now ?)?- ?| ago$", "").replaceFirst("^an? ", "1 ");
        Matcher months = MONTHS_AGO.matcher(duration);
        if (months.matches()) {
            long count = number(months.group(1)) * (months.group(2).equals("year") ? 12L : 1L);
            return now.atOffset(ZoneOffset.UTC).minusMonths(count).toInstant();
        }
        if (duration.matches(".*\\b(" + MONTHS + ").*")) {
            throw new IllegalArgumentException("a date needs its day and its year");
        }
        if (!duration.matches("[\\d.p].*")) {
            throw new IllegalArgumentException("it is neither a date, a time of day nor a duration");
        }
        return now.minus(DurationText.parse(duration));
    }

    /**
     * A time on a day.
     *
     * @param date null for today in the zone
     * @param days added to the date
     * @param rest the time of day and the zone, either of which may be missing
     */
    private Instant on(@Nullable LocalDate date, int days, String rest) {
        Matcher clock = CLOCK.matcher(rest.strip());
        boolean hasTime = clock.matches();
        String name = (hasTime ? clock.group(6) : rest).strip();
        if (!hasTime && name.matches("[\\d-].*")) {
            throw new IllegalArgumentException("a time of day has the form 09:00 or 09:00:30");
        }
        boolean isAbbreviation = name.matches("[a-z]{3,5}") && !name.matches("utc|gmt");
        ZoneId zone = name.isEmpty() || isAbbreviation ? LocalZone.of(environment) : zone(name);
        LocalDate day = (date != null ? date : LocalDate.ofInstant(now, zone)).plusDays(days);
        // A day begins at its first instant, also where the clock changes at midnight.
        ZonedDateTime start = day.atStartOfDay(zone);
        LocalDateTime local = hasTime ? day.atTime(timeOfDay(clock)) : start.toLocalDateTime();
        if (isAbbreviation) {
            return abbreviated(name, local, zone);
        }
        if (!hasTime) {
            return start.toInstant();
        }
        ZoneOffsetTransition change = zone.getRules().getTransition(local);
        if (change != null) {
            throw new IllegalArgumentException("the clock change " + (change.isGap() ? "skips" : "repeats")
                    + " this time, so add " + change.getOffsetBefore() + " or " + change.getOffsetAfter());
        }
        return local.atZone(zone).toInstant();
    }

    /**
     * A time with a zone abbreviation, which must be the local zone's. Abbreviations are ambiguous: IST is used in
     * India, Ireland and Israel.
     */
    private static Instant abbreviated(String name, LocalDateTime time, ZoneId zone) {
        return zone.getRules().getValidOffsets(time).stream()
                .map(offset -> ZonedDateTime.ofStrict(time, offset, zone))
                .filter(zoned -> zoned.format(ABBREVIATION).equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name.toUpperCase(Locale.ROOT)
                        + " is not the local zone at that time, and abbreviations are ambiguous, so give an offset"))
                .toInstant();
    }

    private static ZoneId zone(String name) {
        if (name.matches("z|utc|gmt")) {
            return ZoneOffset.UTC;
        }
        Matcher offset = OFFSET.matcher(name);
        if (offset.matches()) {
            int sign = offset.group(1).equals("-") ? -1 : 1;
            return ZoneOffset.ofHoursMinutes(sign * number(offset.group(2)), sign * number(offset.group(3)));
        }
        return LocalZone.named(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "it does not end with a time zone such as Z, +01:00 or Europe/Paris"));
    }

    private static LocalTime timeOfDay(Matcher clock) {
        int hour = number(clock.group(1));
        if (clock.group(5) != null) {
            if (hour < 1 || hour > 12) {
                throw new IllegalArgumentException("am and pm need an hour from 1 to 12");
            }
            hour = hour % 12 + (clock.group(5).equals("pm") ? 12 : 0);
        }
        String nanos = (Objects.requireNonNullElse(clock.group(4), "") + "000000000").substring(0, 9);
        return LocalTime.of(hour, number(clock.group(2)), number(clock.group(3)), number(nanos));
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }
}
