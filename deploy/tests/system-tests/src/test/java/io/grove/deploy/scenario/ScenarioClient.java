package io.grove.deploy.scenario;

import com.google.protobuf.Struct;
import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.SessionState;
import io.grove.client.recipe.LastingClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A named client of a scenario. Only a client that was opened with the {@code lasting} option gets a new session after
 * an expiry.
 */
final class ScenarioClient implements AutoCloseable {
    private final LastingClient sessions;
    private final GroveClient first;
    private final boolean isLasting;
    private volatile long lastSessionId;

    /** Connects with the arguments of an {@code open} step. */
    ScenarioClient(ClientConfig base, Struct open) {
        ClientConfig config = configure(base, open);
        isLasting = Json.flag(open, "lasting");
        first = Grove.connect(config);
        sessions = new LastingClient(() -> first.state() == SessionState.EXPIRED ? next(config) : first);
        sessions.onSession(client -> {
            var _ = client.connected().thenAccept(session -> lastSessionId = session.id());
        });
    }

    private GroveClient next(ClientConfig config) {
        if (isLasting) {
            return Grove.connect(config);
        }
        sessions.close(); // Prevents a new session: a closed LastingClient ignores the client returned below.
        return first;
    }

    private static ClientConfig configure(ClientConfig base, Struct open) {
        ClientConfig config = open.containsFields("sessionTimeoutMs")
                ? base.withSessionTimeout(Duration.ofMillis(Json.number(open, "sessionTimeoutMs")))
                : base;
        return open.containsFields("user")
                ? config.withCredentials(
                        List.of(Credential.digest(Json.string(open, "user"), Json.string(open, "password"))))
                : config;
    }

    GroveClient current() {
        return sessions.client();
    }

    /** The client for recipes that handle session changes themselves. */
    LastingClient sessions() {
        return sessions;
    }

    /** The ID of the current session, or of the previous one while the next is not open yet. */
    String sessionId() {
        return Long.toString(current().session().map(session -> session.id()).orElse(lastSessionId));
    }

    /** Runs the setup now, and in each later session while it is wanted. Returns the result of the first run. */
    <T> CompletableFuture<T> inEachSession(
            Function<GroveClient, CompletableFuture<T>> setUp, BooleanSupplier isWanted) {
        AtomicReference<CompletableFuture<T>> firstRun = new AtomicReference<>();
        sessions.onSession(client -> {
            if (isWanted.getAsBoolean()) {
                firstRun.compareAndSet(null, setUp.apply(client));
            }
        });
        return firstRun.get();
    }

    CompletableFuture<Void> closeAsync() {
        return isLasting ? CompletableFuture.runAsync(sessions::close) : first.closeAsync();
    }

    @Override
    public void close() {
        sessions.close();
    }
}
