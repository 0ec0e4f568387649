package io.grove.server.accidents;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.grove.server.config.AddressCaching;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Runs histories (random fault injection runs of one ensemble each) in parallel until enough membership changes were
 * made. Needs a separate process, because it installs host names and Ratis hooks. Exit code 1 means that a history
 * failed.
 */
public final class Campaign {
    private Campaign() {}

    /**
     * The system properties {@code accidents.*}.
     * @param directory holds the data directories, which are kept if their history fails, and the log of all members
     * @param seed the first history's seed; later seeds count up from it
     * @param changes the campaign ends after this number of membership changes
     * @param histories the campaign ends after this number of histories
     * @param failures the campaign ends after this number of failed histories
     * @param parallel how many histories run in parallel
     * @param length how many accidents a history draws
     * @param limit the timeout for anything that is guaranteed to happen
     * @param accidents the accidents to draw from
     */
    record Options(
            Path directory,
            long seed,
            int changes,
            int histories,
            int failures,
            int parallel,
            int length,
            Duration limit,
            List<Accident> accidents) {
        static Options of(Path directory) {
            String only = System.getProperty("accidents.only", "");
            return new Options(
                    directory,
                    Long.getLong("accidents.seed", 0),
                    Integer.getInteger("accidents.changes", 20),
                    Integer.getInteger("accidents.histories", Integer.MAX_VALUE),
                    Integer.getInteger("accidents.failures", 1),
                    Integer.getInteger("accidents.parallel", 4),
                    Integer.getInteger("accidents.length", 72),
                    Duration.ofSeconds(Long.getLong("accidents.limit.seconds", 120)),
                    only.isEmpty()
                            ? List.of(Accident.values())
                            : Stream.of(only.split(",", -1))
                                    .map(Accident::valueOf)
                                    .toList());
        }
    }

    /** The argument is the directory of {@link Options}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Options options = Options.of(Files.createDirectories(Path.of(arguments[0])));
        Path hostsFile = options.directory().resolve("hosts");
        System.setProperty(Hosts.FILE_PROPERTY, hostsFile.toString());
        System.setProperty("sun.net.inetaddr.ttl", "1");
        System.setProperty("sun.net.inetaddr.negative.ttl", "1");
        AddressCaching.apply();
        // Exit with the parent process, because the test that started this process may be killed.
        Optional<?> _ =
                ProcessHandle.current().parent().map(parent -> parent.onExit().thenRun(() -> System.exit(1)));
        Tally tally = new Tally(options);
        try (Hosts hosts = new Hosts(hostsFile)) {
            logTo(options.directory().resolve("members.log"));
            Links links = new Links();
            Runnable histories = () -> {
                for (OptionalLong seed = tally.nextSeed(); seed.isPresent(); seed = tally.nextSeed()) {
                    new History(seed.getAsLong(), options, hosts, links, tally).run();
                    System.out.println(tally);
                }
            };
            List<Thread> threads = Stream.generate(() -> new Thread(histories, "accidents"))
                    .limit(options.parallel())
                    .toList();
            for (Thread thread : threads) {
                thread.setUncaughtExceptionHandler((ended, bug) -> tally.failed(bug.toString()));
                thread.start();
            }
            for (Thread thread : threads) {
                thread.join();
            }
        }
        System.exit(tally.hasFailed() ? 1 : 0);
    }

    private static void logTo(Path file) {
        // gRPC logs a warning for each name that it cannot resolve.
        LogManager.getLogManager().reset();
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n%ex{8}");
        encoder.start();
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        appender.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(appender);
        root.setLevel(Level.INFO);
        context.getLogger("org.apache.ratis").setLevel(Level.toLevel(System.getProperty("accidents.ratis.log", "OFF")));
        Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> root.error("event=uncaught", bug));
    }
}
