package io.grove.migration;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of the value of a ZooKeeper's setting {@code server.N}, as text. A missing part is empty.
 *
 * @param options what follows the election port: further addresses, and the role
 * @param hasSecurePort whether anything follows the port for clients
 */
record ServerLine(
        String host,
        String quorumPort,
        String electionPort,
        String options,
        String clientHost,
        String clientPort,
        boolean hasSecurePort) {
    static final String KEY = "server\\.\\d{1,18}";
    static final String HOST = "(\\[[^]]++]|[^:|;\\[]++)";

    private static final Pattern VALUE =
            Pattern.compile(HOST + ":(\\d++):(\\d++)([^;]*+)(?:;\\s*+(?:(\\[[^]]++]|[^:;]++):)?(\\d*+)(;.*+)?)?");

    /** Empty if the value has another form. */
    static Optional<ServerLine> parse(String value) {
        return Optional.of(VALUE.matcher(value))
                .filter(Matcher::matches)
                .map(parts -> new ServerLine(
                        parts.group(1),
                        parts.group(2),
                        parts.group(3),
                        parts.group(4),
                        Objects.requireNonNullElse(parts.group(5), ""),
                        Objects.requireNonNullElse(parts.group(6), ""),
                        parts.group(7) != null));
    }

    boolean isObserver() {
        return options.strip().toLowerCase(Locale.ROOT).endsWith(":observer");
    }

    /** The N of a key that matches {@link #KEY}. */
    static long number(String key) {
        return Long.parseLong(key.substring("server.".length()));
    }
}
