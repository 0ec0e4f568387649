package io.grove.cli.time;

import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;

/** The zone of the user, as the C library finds it. Java takes {@code UTC+2} for east, and ignores rules and files. */
final class LocalZone {
    private LocalZone() {}

    /** Throws {@link IllegalArgumentException} for a TZ that names no zone, which the C library would take for UTC. */
    static Zone of(Map<String, String> environment) {
        String variable = environment.get("TZ");
        if (variable == null) {
            return ZoneFile.read(Path.of("/etc/localtime")).orElseGet(() -> Zone.of(ZoneId.systemDefault()));
        }
        String name = variable.replaceFirst("^:", "");
        if (name.isEmpty()) {
            return Zone.of(ZoneOffset.UTC);
        }
        return ZoneFile.read(Path.of(environment.getOrDefault("TZDIR", "/usr/share/zoneinfo"))
                        .resolve(name))
                .or(() -> PosixZone.parse(name))
                .or(() -> named(name))
                .orElseThrow(() -> new IllegalArgumentException("TZ=" + variable + " names no time zone"));
    }

    /** The zone that Java knows under this name, in any case. */
    static Optional<Zone> named(String name) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(id -> Zone.of(ZoneId.of(id)));
    }
}
