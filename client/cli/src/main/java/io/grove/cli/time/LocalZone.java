package io.grove.cli.time;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;

/** The user's time zone. */
final class LocalZone {
    /** Names in the time zone database that Java knows only as abbreviations. */
    private static final Map<String, String> LINKS =
            Map.of("EST", "America/Panama", "MST", "America/Phoenix", "HST", "Pacific/Honolulu");

    private LocalZone() {}

    /**
     * The zone that the variable TZ names, or else the system's zone. Throws {@link IllegalArgumentException} for any
     * other TZ, because Java would silently misread it: {@code UTC+2} as east of UTC, and a POSIX rule or a file as a
     * fixed offset.
     */
    static ZoneId of(Map<String, String> environment) {
        String variable = environment.get("TZ");
        if (variable == null) {
            return ZoneId.systemDefault();
        }
        String name = variable.replaceFirst("^:", "");
        if (name.isEmpty()) {
            return ZoneOffset.UTC;
        }
        return named(LINKS.getOrDefault(name, name))
                .orElseThrow(() -> new IllegalArgumentException("TZ=" + variable
                        + " is not a time zone name such as Europe/Paris, so change TZ or give an offset"));
    }

    /** The zone that Java knows under this name, ignoring case. */
    static Optional<ZoneId> named(String name) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of);
    }
}
