package io.grove.cli.history;

import io.grove.cli.past.ReplayedBackups;
import io.grove.cli.time.DurationOption;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code grove backup --follow}. picocli sets the fields. */
final class FollowOptions {
    /** The options that require {@code --follow}. */
    static final List<String> DEPENDENT = List.of("--every", "--full-every", "--keep", "--metrics", "--copied");

    private static final Duration EVERY_MIN = Duration.ofMillis(100);

    @Option(names = "--follow", paramLabel = "DIR", description = "Writes a continuous backup here until stopped.")
    private @Nullable Path directory;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            converter = DurationOption.Seconds.class,
            description = "With --follow: how often new log entries are written. Default: 5s.")
    private Duration every = Duration.ofSeconds(5);

    @Option(
            names = "--full-every",
            paramLabel = "TIME",
            converter = DurationOption.Seconds.class,
            description = "With --follow: the time between full backups, if there are writes. Default: 24h.")
    private Duration fullEvery = Duration.ofHours(24);

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "With --follow: how many full backups to keep, with the log entries after them. Default: 7.")
    private int keep = 7;

    @Option(
            names = "--metrics",
            paramLabel = "[HOST]:PORT",
            description = "With --follow: serves Prometheus metrics here; without a host, on all interfaces.")
    private @Nullable String metrics;

    @Option(
            names = "--copied",
            paramLabel = "FILE",
            description = "With --metrics: also reports the age of this file, which your copy job should touch.")
    private @Nullable Path copied;

    /** The plan; empty without {@code --follow}. Throws {@link IllegalArgumentException} for wrong values. */
    Optional<ReplayedBackups.Plan> plan() {
        if (directory == null) {
            return Optional.empty();
        }
        require(
                !directory.toString().isEmpty() && !directory.toString().equals("-"),
                "--follow requires a directory name");
        require(every.compareTo(EVERY_MIN) >= 0, "--every must be at least 100ms");
        require(!fullEvery.isZero(), "--full-every must be above 0");
        require(keep >= 1, "--keep must be at least 1");
        require(copied == null || metrics != null, "--copied requires --metrics");
        return Optional.of(new ReplayedBackups.Plan(
                directory, every, fullEvery, keep, metrics == null ? null : address(metrics), copied));
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        String number = text.substring(colon + 1);
        require(
                colon >= 0 && number.matches("[0-9]{1,5}") && Integer.parseInt(number) <= 0xffff,
                "--metrics must be HOST:PORT or :PORT, with a port up to 65535");
        int port = Integer.parseInt(number);
        InetSocketAddress address =
                colon == 0 ? new InetSocketAddress(port) : new InetSocketAddress(text.substring(0, colon), port);
        require(!address.isUnresolved(), "the host of --metrics is unknown");
        return address;
    }

    private static void require(boolean isRight, String rule) {
        if (!isRight) {
            throw new IllegalArgumentException(rule);
        }
    }
}
