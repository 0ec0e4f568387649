package io.grove.deploy.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import io.grove.client.ReadOptions;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.LeaderElection;
import io.grove.deploy.system.Distribution;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The Java client runs the shared table of mistakes. The sessionless reader runs its {@code exists} cases, too. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MistakesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long CASE_LIMIT_SECONDS = 25;
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    private static Process servers;
    private static List<Struct> rows;

    private record Case(String name, Struct row, Callable<Boolean> isAsExpected) {}

    @BeforeAll
    static void start() throws Exception {
        ProcessBuilder builder = Distribution.launcher().command(List.of());
        servers = builder.command(
                        "python3",
                        ScenarioPlayer.SCENARIOS.resolve("mistakes.py").toString(),
                        Distribution.launcher().script().toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String line = servers.inputReader(UTF_8).readLine();
        assertThat(line).as("the cases").isNotNull();
        rows = Json.read(line, ListValue.newBuilder()).getValuesList().stream()
                .map(Value::getStructValue)
                .toList();
        rows.stream().filter(row -> patterns(row).isEmpty()).forEach(MistakesIT::warmUp);
    }

    @AfterAll
    static void stop() throws Exception {
        THREADS.shutdownNow();
        servers.getOutputStream().close();
        servers.waitFor();
    }

    @TestFactory
    @Order(1)
    List<DynamicTest> casesThatEndPromptly() {
        return cases(false)
                .map(each -> dynamicTest(each.name(), () -> check(each, begin(each))))
                .toList();
    }

    @TestFactory
    @Order(2)
    List<DynamicTest> casesThatWaitForTheirTimeout() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Case each : cases(true).toList()) {
            Future<Object> outcome = begin(each);
            tests.add(dynamicTest(each.name(), () -> check(each, outcome)));
        }
        return tests;
    }

    private static Stream<Case> cases(boolean waits) {
        return rows.stream()
                .filter(row -> row.getFieldsOrThrow("waits").getBoolValue() == waits)
                .flatMap(MistakesIT::casesOf);
    }

    private static Stream<Case> casesOf(Struct row) {
        String call = Json.string(row, "call");
        String name = Json.string(row, "name") + ": " + call;
        Case withSession = new Case(name, row, () -> withSession(row));
        return call.equals("exists")
                ? Stream.of(withSession, new Case(name + " without a session", row, () -> withoutSession(row)))
                : Stream.of(withSession);
    }

    /** Connects once without a time limit, so that cold JVMs on a slow machine do not cause a timeout. */
    private static void warmUp(Struct row) {
        try (GroveClient client = Grove.connect(config(row))) {
            client.connected().join();
        }
    }

    private static List<Value> patterns(Struct row) {
        return row.getFieldsOrThrow("error").getListValue().getValuesList();
    }

    /** Starts a case. Its outcome is the call's result or its exception. */
    private static Future<Object> begin(Case each) {
        return THREADS.submit(() -> {
            try {
                return each.isAsExpected().call();
            } catch (CompletionException e) {
                return e.getCause();
            } catch (RuntimeException e) {
                return e;
            }
        });
    }

    private static void check(Case each, Future<Object> running) throws Exception {
        Object outcome = running.get(CASE_LIMIT_SECONDS, TimeUnit.SECONDS);
        String name = each.name();
        List<Value> patterns = patterns(each.row());
        if (patterns.isEmpty()) {
            assertThat(outcome).as(name).isEqualTo(true);
            return;
        }
        assertThat(outcome).as(name).isInstanceOfAny(GroveException.class, IllegalArgumentException.class);
        for (Value pattern : patterns) {
            assertThat(((Exception) outcome).getMessage())
                    .as(name)
                    .containsPattern(Pattern.compile(pattern.getStringValue(), Pattern.CASE_INSENSITIVE));
        }
    }

    /** Makes the call, and returns whether the answer is that of a row without a mistake. */
    private static boolean withSession(Struct row) throws InterruptedException {
        String path = Json.string(row, "path");
        try (GroveClient client = Grove.connect(config(row))) {
            return switch (Json.string(row, "call")) {
                case "exists" -> isMissing(client, path);
                case "create" -> client.create(path, null).join().path().equals(path);
                case "leader" ->
                    new LeaderElection(client, path, new byte[0])
                            .leader()
                            .join()
                            .isEmpty();
                case "tryLock" ->
                    new DistributedLock(client, path).tryAcquireAsync().join().isPresent();
                case "timedLock" ->
                    new DistributedLock(client, path).tryAcquire(TIMEOUT).isPresent();
                default -> throw new AssertionError("unknown call in " + row);
            };
        }
    }

    private static boolean withoutSession(Struct row) {
        try (GroveReader reader = Grove.reader(config(row))) {
            return isMissing(reader, Json.string(row, "path"));
        }
    }

    /** A blocking call would not wait for the error if the many cases that end together delay it by half a second. */
    private static boolean isMissing(GroveReader reader, String path) {
        return !reader.exists(path, ReadOptions.session()).join().exists();
    }

    private static ClientConfig config(Struct row) {
        Struct settings = row.getFieldsOrThrow("settings").getStructValue();
        ClientConfig config = ClientConfig.of(Json.string(settings, "servers")).withRequestTimeout(TIMEOUT);
        if (settings.containsFields("ca")) {
            ClientTls tls = ClientTls.trusting(file(settings, "ca"));
            config = config.withTls(
                    settings.containsFields("cert") ? tls.showing(file(settings, "cert"), file(settings, "key")) : tls);
        }
        if (settings.containsFields("user")) {
            config = config.withCredentials(
                    List.of(Credential.digest(Json.string(settings, "user"), Json.string(settings, "password"))));
        }
        return settings.containsFields("tokenFile") ? config.withTokenFile(file(settings, "tokenFile")) : config;
    }

    private static Path file(Struct settings, String name) {
        return Path.of(Json.string(settings, name));
    }
}
