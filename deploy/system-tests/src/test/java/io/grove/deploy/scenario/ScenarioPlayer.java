package io.grove.deploy.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Takes the steps of one scenario, as the README there defines them. */
final class ScenarioPlayer implements AutoCloseable {
    static final Path SCENARIOS = Path.of("../../client/scenarios");

    private static final int STEP_SECONDS = 60;

    private final ClientConfig config;
    private final Runnable killLeader;
    private final Variables variables = new Variables();
    private final Map<String, GroveClient> clients = new HashMap<>();
    private final Map<String, Begun> begun = new HashMap<>();
    private final Actions actions = new Actions();

    /** A step whose outcome is compared later. */
    private record Begun(Struct step, CompletableFuture<Value> result) {}

    ScenarioPlayer(ClientConfig config, Runnable killLeader) {
        this.config = config;
        this.killLeader = killLeader;
    }

    static List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(SCENARIOS)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json") && !name.endsWith(".schema.json"))
                    .sorted()
                    .toList();
            assertThat(names).hasSizeGreaterThan(15);
            return names;
        }
    }

    void play(Struct scenario) {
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
        if (step.containsFields("end")) {
            Begun earlier = begun.remove(Json.string(step, "end"));
            compare(earlier.step(), earlier.result());
            return;
        }
        if (step.containsFields("leads") || step.containsFields("cached")) {
            String name = Json.string(step, step.containsFields("leads") ? "leads" : "cached");
            await().atMost(Duration.ofSeconds(STEP_SECONDS))
                    .untilAsserted(() -> variables.compare(step.getFieldsOrThrow("result"), actions.state(name), name));
            return;
        }
        GroveClient client = client(step);
        CompletableFuture<Value> result =
                step.containsFields("request") ? requests(client, step) : actions.take(client, step, variables::fill);
        if (step.containsFields("begin")) {
            begun.put(Json.string(step, "begin"), new Begun(step, result));
        } else {
            compare(step, result);
        }
    }

    private GroveClient client(Struct step) throws Exception {
        String name = Json.string(step, "client");
        GroveClient known = clients.get(name);
        if (known != null) {
            return known;
        }
        Struct open = step.getFieldsOrDefault("open", Json.NULL).getStructValue();
        GroveClient client = Grove.connect(
                open.containsFields("user")
                        ? config.withCredentials(
                                List.of(Credential.digest(Json.string(open, "user"), Json.string(open, "password"))))
                        : config);
        clients.put(name, client);
        long session = client.connected().get(STEP_SECONDS, TimeUnit.SECONDS).id();
        variables.set("$session." + name, Long.toString(session));
        return client;
    }

    private CompletableFuture<Value> requests(GroveClient client, Struct step) {
        Value request = variables.fill(step.getFieldsOrThrow("request"));
        Load load = new Load(client, request.getStructValue());
        if (step.containsFields("duringKill")) {
            int times = load.during(killLeader);
            variables.set(Json.string(step, "duringKill"), Integer.toString(times));
            return load.last();
        }
        load.send(
                step.containsFields("times")
                        ? (int) step.getFieldsOrThrow("times").getNumberValue()
                        : 1);
        return load.last();
    }

    private void compare(Struct step, CompletableFuture<Value> result) throws Exception {
        Struct.Builder outcome = Struct.newBuilder().putFields("error", Json.NULL);
        try {
            outcome.putFields("result", result.get(STEP_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroveException refusal) {
                outcome.putFields("error", Json.text(refusal.reason().name()));
                refusal.failedOperation()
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
        for (String field : List.of("result", "failedOperation")) {
            if (step.containsFields(field)) {
                expected.putFields(field, step.getFieldsOrThrow(field));
            }
        }
        variables.compare(Json.object(expected.build()), Json.object(outcome.build()), "the outcome");
    }

    @Override
    public void close() {
        clients.values().forEach(GroveClient::close);
    }
}
