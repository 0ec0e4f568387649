package io.grove.deploy.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.SessionState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** Runs the steps of one scenario, as the README in client/scenarios defines them. */
final class ScenarioPlayer implements AutoCloseable {
    static final Path SCENARIOS = Path.of("../../../client/scenarios");

    private static final int STEP_SECONDS = 60;

    /** The keys of a step besides its one action. */
    private static final Set<String> MODIFIERS = Set.of(
            "client",
            "begin",
            "times",
            "duringKill",
            "eventually",
            "result",
            "error",
            "failedOperation",
            "message",
            "mayBeApplied");

    private final ClientConfig config;
    private final Runnable killLeader;
    private final @Nullable FaultyLink link;
    private final Variables variables = new Variables();
    private final Map<String, ScenarioClient> clients = new HashMap<>();
    private final Map<String, Begun> begun = new HashMap<>();
    private final Actions actions = new Actions();

    /** A step whose outcome is compared later. */
    private record Begun(Struct step, CompletableFuture<Value> result) {}

    ScenarioPlayer(ClientConfig config, Runnable killLeader) {
        this.config = config;
        this.killLeader = killLeader;
        this.link = null;
    }

    ScenarioPlayer(FaultyLink link) {
        this.config = link.config("direct");
        this.killLeader = () -> {
            throw new IllegalArgumentException("a fault scenario has only one member");
        };
        this.link = link;
    }

    /** The scenario that the property or variable GROVE_SCENARIO names; empty to run all. */
    static String selected() {
        return System.getProperty("GROVE_SCENARIO", System.getenv().getOrDefault("GROVE_SCENARIO", ""));
    }

    /** The scenarios in this directory, or only the selected one. */
    static List<String> files(Path directory) throws IOException {
        String only = selected();
        try (Stream<Path> files = Files.list(directory)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json") && !name.endsWith(".schema.json"))
                    .sorted()
                    .toList();
            assertThat(names).hasSizeGreaterThan(directory.equals(SCENARIOS) ? 15 : 5);
            return names.stream()
                    .filter(name -> only.isEmpty() || name.equals(only) || name.equals(only + ".json"))
                    .toList();
        }
    }

    /** Replaces {@code /s} with an empty znode. */
    static void reset(ClientConfig config) throws InterruptedException {
        try (GroveClient client = Grove.connect(config)) {
            if (client.blocking().exists("/s")) {
                client.blocking().deleteTree("/s", DeleteTreeOptions.any());
            }
            client.blocking().create("/s", null, CreateOptions.persistent());
        }
    }

    void play(Struct scenario) {
        assertThat(Json.string(scenario, "needs")).as("needs").isIn("", "oneShotWatches");
        List<Value> steps = scenario.getFieldsOrThrow("steps").getListValue().getValuesList();
        for (int i = 0; i < steps.size(); i++) {
            try {
                take(steps.get(i).getStructValue());
            } catch (Exception | AssertionError e) {
                throw new AssertionError("step " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
    }

    private void take(Struct step) throws Exception {
        List<String> keys = step.getFieldsMap().keySet().stream()
                .filter(key -> !MODIFIERS.contains(key))
                .toList();
        assertThat(keys).as("the actions and unknown keys").hasSize(1);
        String action = keys.get(0);
        if (action.equals("end")) {
            Begun earlier = begun.remove(Json.string(step, action));
            compare(earlier.step(), earlier.result());
        } else if (step.containsFields("begin")) {
            begun.put(Json.string(step, "begin"), new Begun(step, start(action, step)));
        } else if (Json.flag(step, "eventually")
                || List.of("leads", "cached", "observed").contains(action)) {
            eventually(() -> compare(step, start(action, step)));
        } else {
            compare(step, start(action, step));
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(STEP_SECONDS))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(assertion);
    }

    private CompletableFuture<Value> start(String action, Struct step) throws Exception {
        if (action.equals("fault")) {
            Value fault = variables.fill(step.getFieldsOrThrow(action));
            return CompletableFuture.completedFuture(Json.object(link().apply(fault.getStructValue())));
        }
        ScenarioClient client = client(step);
        Value argument = variables.fill(step.getFieldsOrThrow(action));
        return switch (action) {
            case "request" -> requests(new Load(client.current(), argument.getStructValue()), step);
            case "open", "session" -> session(client);
            case "renewed" -> {
                eventually(() -> {
                    assertThat(client.sessionId()).isNotEqualTo(argument.getStringValue());
                    assertThat(client.current().state()).isEqualTo(SessionState.CONNECTED);
                });
                yield session(client);
            }
            case "cancel" -> {
                assertThat(begun.remove(argument.getStringValue()).result().cancel(true))
                        .as("the step was still waiting")
                        .isTrue();
                yield CompletableFuture.completedFuture(Json.NULL);
            }
            default -> actions.take(client, action, argument, step);
        };
    }

    private static CompletableFuture<Value> session(ScenarioClient client) {
        return CompletableFuture.completedFuture(Json.object("session", Json.text(client.sessionId())));
    }

    private FaultyLink link() {
        assertThat(link).as("the link, which only fault scenarios have").isNotNull();
        return link;
    }

    private ScenarioClient client(Struct step) throws Exception {
        String name = step.getFieldsOrThrow("client").getStringValue();
        ScenarioClient known = clients.get(name);
        if (known != null) {
            return known;
        }
        Struct open = step.getFieldsOrDefault("open", Json.NULL).getStructValue();
        ScenarioClient client =
                new ScenarioClient(Json.flag(open, "link") && link != null ? link.config("link") : config, open);
        clients.put(name, client);
        client.current().connected().get(STEP_SECONDS, TimeUnit.SECONDS);
        variables.set("$session." + name, client::sessionId);
        return client;
    }

    private CompletableFuture<Value> requests(Load load, Struct step) {
        if (step.containsFields("duringKill")) {
            int times = load.during(killLeader);
            variables.set(Json.string(step, "duringKill"), () -> Integer.toString(times));
            return load.last();
        }
        load.send(step.containsFields("times") ? Json.number(step, "times") : 1);
        return load.last();
    }

    private void compare(Struct step, CompletableFuture<Value> result) throws Exception {
        Struct.Builder outcome = Struct.newBuilder().putFields("error", Json.NULL);
        try {
            outcome.putFields("result", result.get(STEP_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroveException rejection) {
                outcome.putFields("error", Json.text(rejection.reason().name()));
                outcome.putFields("mayBeApplied", Json.bool(rejection.mayBeApplied()));
                if (step.containsFields("message")) {
                    assertThat(rejection).hasMessageContaining(Json.string(step, "message"));
                }
                rejection
                        .failedOperation()
                        .ifPresent(index -> outcome.putFields(
                                "failedOperation",
                                Value.newBuilder().setNumberValue(index).build()));
            } else if (e.getCause() instanceof TimeoutException) {
                outcome.putFields("error", Json.text("TIMEOUT"));
            } else {
                throw e;
            }
        }
        Struct.Builder expected = Struct.newBuilder().putFields("error", step.getFieldsOrDefault("error", Json.NULL));
        for (String field : List.of("result", "failedOperation", "mayBeApplied")) {
            if (step.containsFields(field)) {
                expected.putFields(field, step.getFieldsOrThrow(field));
            }
        }
        variables.compare(Json.object(expected.build()), Json.object(outcome.build()), "the outcome");
    }

    @Override
    public void close() {
        clients.values().forEach(ScenarioClient::close);
    }
}
