import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.gson.Gson;
import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.spring.GroveAutoConfiguration;
import io.grove.client.spring.LeaderOnly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.support.LockException;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;

/** Runs the shared table of mistakes against the starter. The arguments are mistakes.py and Grove's launcher. */
final class StarterMistakes {
    private static final Map<String, String> PROPERTIES = Map.of(
            "servers", "grove.servers",
            "ca", "grove.tls.ca",
            "cert", "grove.tls.cert",
            "key", "grove.tls.key",
            "tokenFile", "grove.token-file");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PROMPT = Duration.ofSeconds(25);

    /** The errors that the starter has logged for all applications. */
    private static final List<String> ERRORS = new CopyOnWriteArrayList<>();

    private StarterMistakes() {}

    record Case(String name, Map<String, String> settings, String call, String path, List<String> error) {}

    @ImportAutoConfiguration(GroveAutoConfiguration.class)
    static class Plain {}

    static class WithJob extends Plain {
        @LeaderOnly
        public void run(Runnable work) {
            work.run();
        }
    }

    static class WithUnnamedJob extends WithJob {
        @Override
        @LeaderOnly("")
        public void run(Runnable work) {
            work.run();
        }
    }

    public static void main(String[] arguments) throws Exception {
        recordErrors();
        Process servers = new ProcessBuilder("python3", arguments[0], arguments[1])
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        ExecutorService threads = Executors.newCachedThreadPool();
        List<String> problems = new ArrayList<>();
        try {
            Case[] cases = new Gson().fromJson(servers.inputReader(UTF_8).readLine(), Case[].class);
            // The first case warms up the JVM, so that the time limits of the others do not include that.
            problems.addAll(check(cases[cases.length - 1]).stream().toList());
            List<Callable<Optional<String>>> checks = Arrays.stream(cases, 0, cases.length - 1)
                    .<Callable<Optional<String>>>map(one -> () -> check(one))
                    .toList();
            for (Future<Optional<String>> outcome : threads.invokeAll(checks)) {
                outcome.get().ifPresent(problems::add);
            }
        } finally {
            threads.shutdown();
            servers.getOutputStream().close();
            servers.waitFor();
        }
        problems.forEach(System.out::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    private static void recordErrors() {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
        Logger starter = (Logger) LoggerFactory.getLogger(LeaderOnly.class.getPackageName());
        AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                ERRORS.add(event.getFormattedMessage());
            }
        };
        recorder.start();
        starter.setLevel(Level.ERROR);
        starter.setAdditive(false);
        starter.addAppender(recorder);
    }

    /** Returns what is wrong with the outcome of a case. */
    private static Optional<String> check(Case one) throws InterruptedException {
        String error;
        try (ConfigurableApplicationContext application = startInTurn(one)) {
            FutureTask<String> call = new FutureTask<>(() -> errorOfCall(one, application));
            new Thread(call).start();
            error = call.get(PROMPT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(one + " ended with: " + e);
        } catch (BeansException | IllegalStateException e) {
            error = reportedFailure(e).getMessage();
        }
        String message = Objects.requireNonNullElse(error, "");
        boolean isExpected = one.error().isEmpty()
                ? error == null
                : one.error().stream()
                        .allMatch(part -> Pattern.compile(part, Pattern.CASE_INSENSITIVE)
                                .matcher(message)
                                .find());
        return isExpected ? Optional.empty() : Optional.of(one + " ended with: " + error);
    }

    /** Skips Spring's own wrappers, as Spring Boot does when it reports why an application did not start. */
    private static Throwable reportedFailure(Throwable failure) {
        return failure instanceof BeansException && failure.getCause() != null
                ? reportedFailure(failure.getCause())
                : failure;
    }

    /**
     * Applications start one at a time, or their startups would leave no CPU for the calls, which have time limits.
     * Those with an election take no turn, because they spend their startup waiting for its answer.
     */
    private static ConfigurableApplicationContext startInTurn(Case one) {
        if (one.call().equals("leader")) {
            return start(one);
        }
        synchronized (StarterMistakes.class) {
            return start(one);
        }
    }

    private static ConfigurableApplicationContext start(Case one) {
        String root = one.path().isEmpty() ? "/" : one.path();
        List<String> options = new ArrayList<>(List.of("--spring.main.banner-mode=off", "--grove.root=" + root));
        Map<String, String> settings = one.settings();
        PROPERTIES.forEach((name, property) -> {
            if (settings.containsKey(name)) {
                options.add("--" + property + "=" + settings.get(name));
            }
        });
        if (settings.containsKey("user")) {
            options.add("--grove.auth=digest:" + settings.get("user") + ":" + settings.get("password"));
        }
        Class<?> withJob = one.path().isEmpty() ? WithUnnamedJob.class : WithJob.class;
        return new SpringApplicationBuilder(one.call().equals("leader") ? withJob : Plain.class)
                .run(options.toArray(String[]::new));
    }

    /** Returns the error's message; null if the call has had the result of a row without a mistake. */
    private static String errorOfCall(Case one, ConfigurableApplicationContext application)
            throws InterruptedException {
        String key = one.path().isEmpty() ? "" : "report";
        try {
            return switch (one.call()) {
                case "leader" -> errorOfJob(one, application.getBean(WithJob.class));
                case "tryLock" ->
                    application.getBean(LockRegistry.class).obtain(key).tryLock() ? null : "taken";
                case "timedLock" ->
                    application.getBean(LockRegistry.class).obtain(key).tryLock(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                            ? null
                            : "taken";
                case "exists" -> one.path().isEmpty() ? errorOfCreate(one, application) : errorOfShedLock(application);
                default -> errorOfCreate(one, application);
            };
        } catch (GroveException | IllegalArgumentException | LockException e) {
            return e.getMessage();
        }
    }

    private static String errorOfJob(Case one, WithJob job) {
        List<Boolean> runs = new ArrayList<>();
        job.run(() -> runs.add(true));
        return runs.isEmpty()
                ? ERRORS.stream()
                        .filter(line -> line.contains("path=" + one.path() + "/"))
                        .findFirst()
                        .orElse("skipped")
                : null;
    }

    private static String errorOfShedLock(ConfigurableApplicationContext application) {
        LockConfiguration job = new LockConfiguration(ClockProvider.now(), "report", PROMPT, Duration.ZERO);
        return application.getBean(LockProvider.class).lock(job).isPresent() ? null : "taken";
    }

    private static String errorOfCreate(Case one, ConfigurableApplicationContext application)
            throws InterruptedException {
        ClientConfig config = application.getBean(ClientConfig.class).withRequestTimeout(TIMEOUT);
        try (GroveClient client = Grove.connect(config)) {
            client.blocking().create(one.path(), new byte[0]);
            return null;
        }
    }
}
