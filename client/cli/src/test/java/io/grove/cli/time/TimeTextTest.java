package io.grove.cli.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Points in time as users type them, in their zones. */
class TimeTextTest {
    private static final Instant NOW = Instant.parse("2026-01-31T20:00:00Z");

    /** In the Paris time zone, all of these mean 08:00 UTC on 2026-01-31. */
    private static final List<String> FORMS = List.of(
            "2026-01-31T08:00:00Z",
            "2026-01-31 09:00",
            "2026/1/31 9:00:00",
            "2026-01-31T09:00",
            "2026-01-31 09:00:00,000",
            "2026-01-31 13:30+0530",
            "2026-01-31 03:00 -05",
            "2026-01-31 10:00 UTC+2",
            "2026-01-31 09:00:00 +0100 CET",
            "2026-01-31 17:00 Asia/Tokyo",
            "Sat 2026-01-31 09:00:00 CET",
            "Sat Jan 31 09:00:00 AM CET 2026",
            "Sat 31 Jan 09:00:00 CET 2026",
            "Sat, 31 Jan 2026 08:00:00 GMT",
            "January 31, 2026 9am",
            "today 09:00",
            "09:00",
            "8:00Z",
            "12h",
            "11.5h 30min",
            "12 hours ago",
            "-12h",
            "now-12h",
            "PT12H",
            "@1769846400");

    private static Instant read(String zone, String text) {
        return new TimeText(NOW, Map.of("TZ", zone)).parse(text);
    }

    private static void assertRejected(String zone, String text, String reason) {
        assertThatIllegalArgumentException()
                .as(text)
                .isThrownBy(() -> read(zone, text))
                .withMessageContaining(reason);
    }

    @Test
    void allFormsMeanTheSame() {
        assertThat(FORMS)
                .allSatisfy(text -> assertThat(read("Europe/Paris", text)).isEqualTo("2026-01-31T08:00:00Z"));
    }

    @Test
    void daysBeginInTheLocalTimeZone() {
        assertThat(read("Asia/Kolkata", "today")).isEqualTo("2026-01-31T18:30:00Z");
        assertThat(read("Asia/Kolkata", "yesterday")).isEqualTo("2026-01-30T18:30:00Z");
        assertThat(read("America/Sao_Paulo", "2018-11-04")).isEqualTo("2018-11-04T03:00:00Z");
        assertThat(read("", "1 month ago")).isEqualTo("2025-12-31T20:00:00Z");
    }

    @Test
    void aTimeUpTo1970IsTheEarliestLimitThatARequestCanCarry() {
        assertThat(List.of("1900-01-01", "1970-01-01", "@0", "100 years ago"))
                .allSatisfy(text -> assertThat(read("Europe/Paris", text)).isEqualTo(Instant.ofEpochMilli(1)));
    }

    @Test
    void tzVariableNamesAZone() {
        Map.of("Etc/GMT+2", "14:00", "", "12:00", "UTC", "12:00", ":Europe/Paris", "10:00", "EST5EDT", "16:00")
                .forEach((zone, utc) ->
                        assertThat(read(zone, "2026-07-01 12:00")).as(zone).isEqualTo("2026-07-01T" + utc + ":00Z"));
        assertThat(read("EST", "2026-07-01 12:00")).isEqualTo("2026-07-01T17:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Pariss", "UTC+2", "GMT-3", "CET-1CEST,M3.5.0,M10.5.0/3", ":/etc/localtime"})
    void anyOtherTzIsRejectedOnlyForLocalTimes(String zone) {
        assertRejected(zone, "09:00", "TZ=" + zone + " is not a time zone name");
        assertRejected(zone, "yesterday", "give an offset");
        assertThat(read(zone, "1h")).isEqualTo("2026-01-31T19:00:00Z");
        assertThat(read(zone, "09:00 +01:00")).isEqualTo("2026-01-31T08:00:00Z");
    }

    @Test
    void ambiguousTimeIsRejectedWithItsReason() {
        assertRejected("", "01/02/2026", "order of day and month");
        assertRejected("", "1.2.26 10:00", "order of day and month");
        assertRejected("", "Jan 31 09:00:00", "its year");
        assertRejected("", "20260131", "needs a unit");
        assertRejected("", "09:00 IST", "ambiguous");
        assertRejected("", "2026-02-30", "no such date");
        assertRejected("", "2026-01-31-09:00", "a time of day has the form");
        assertRejected("Europe/Paris", "2026-03-29 02:30", "skips this time");
        assertRejected("Europe/Paris", "2026-10-25 02:30", "repeats this time, so add +02:00 or +01:00");
        assertThat(read("Europe/Paris", "2026-10-25 02:30 CET")).isEqualTo("2026-10-25T01:30:00Z");
    }

    @Test
    void changedTextsAreReadOrRejected() {
        Random random = new Random(2);
        for (int round = 0; round < 5_000; round++) {
            String text = changed(FORMS.get(random.nextInt(FORMS.size())), random);
            try {
                read("Europe/Paris", text);
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).as(text).isExactlyInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    private static String changed(String text, Random random) {
        String signs = "0199:-+./ ,TJMpa@";
        int at = random.nextInt(text.length());
        return text.substring(0, at)
                + signs.charAt(random.nextInt(signs.length()))
                + text.substring(at + random.nextInt(2));
    }
}
