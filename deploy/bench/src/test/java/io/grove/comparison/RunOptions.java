package io.grove.comparison;

import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The options common to all measurements in rounds: which Grove build, how long to run, and where to write the results.
 */
final class RunOptions {
    /** The pattern that separates the values of a list. */
    static final String COMMA = "\\s*,\\s*";

    /** A pattern for the environment variables from which every JVM reads flags. */
    static final String JAVA_VARIABLES = "(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS";

    @Option(names = "--grove", required = true)
    private Path launcher;

    @Option(names = "--page", required = true)
    private Path page;

    @Option(names = "--print-only")
    private boolean isPrintOnly;

    @Option(names = "--rounds")
    private @Nullable Integer rounds;

    @Option(names = "--first")
    private Duration first = Duration.ofSeconds(100);

    @Option(names = "--warmup")
    private @Nullable Duration warmup;

    @Option(names = "--seconds")
    private @Nullable Duration length;

    /** Runs a command whose durations are given in seconds; returns its exit code. */
    static int execute(Callable<Integer> command, String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        return new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Duration.class, Rounds::parseSeconds)
                .setParameterExceptionHandler((failure, given) -> {
                    System.err.println("compare: " + failure.getMessage());
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    if (!(failure instanceof IllegalArgumentException)) {
                        throw failure;
                    }
                    System.err.println("compare: " + failure.getMessage());
                    return CommandLine.ExitCode.USAGE;
                })
                .execute(arguments);
    }

    Launcher launcher() {
        return new Launcher(launcher);
    }

    /** The longest warm-up of a system. */
    Duration first() {
        return first;
    }

    /** Returns a measurement's default rounds, overridden by the options. */
    Rounds rounds(Rounds usual) {
        return new Rounds(
                rounds == null ? usual.count() : rounds,
                warmup == null ? usual.warmup() : warmup,
                length == null ? usual.length() : length);
    }

    void printOnly() {
        isPrintOnly = true;
    }

    /** The documentation page that receives the results; empty if they are only printed. */
    Optional<Path> page() {
        return isPrintOnly ? Optional.empty() : Optional.of(page);
    }

    /** Fails early if the documentation page lacks this section, so that no measurement is wasted. */
    void requireSection(String section) throws IOException {
        if (!isPrintOnly) {
            GeneratedSection.replace(Files.readString(page), section, "");
        }
    }

    /** Measures, prints the result with its conditions, and writes it into its section of the documentation page. */
    void publish(String section, Measurement measurement, Ensembles ensembles) throws Exception {
        publish(section, () -> measurement.markdown(ensembles), ensembles);
    }

    /** Publishes a measurement that starts its own systems. */
    void publish(String section, Callable<String> measurement, Ensembles ensembles) throws Exception {
        ProcessorTime before = ProcessorTime.now();
        long lostBefore = ensembles.lostAuditRecords();
        String result = measurement.call();
        long lost = ensembles.lostAuditRecords() - lostBefore;
        String text = "%s\n%d cores, %s, Java %s. %s%s%s\n"
                .formatted(
                        result,
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("java.version"),
                        ProcessorTime.now().since(before).describeStealTime(),
                        lost == 0 ? "" : " Grove's audit lost %,d records.".formatted(lost),
                        variables());
        System.out.println("## " + section + "\n\n" + text);
        if (!isPrintOnly) {
            GeneratedSection.write(page, section, text);
        }
    }

    /**
     * Lists the environment variables that members inherit and that override their defaults. Values are omitted,
     * because some are secrets.
     */
    private static String variables() {
        List<String> names = System.getenv().keySet().stream()
                .filter(name -> name.matches("GROVE_.*|ETCD_.*|" + JAVA_VARIABLES))
                .sorted()
                .toList();
        return names.isEmpty() ? "" : " The environment had " + String.join(", ", names) + ".";
    }
}
