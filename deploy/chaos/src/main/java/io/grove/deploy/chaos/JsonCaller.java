package io.grove.deploy.chaos;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.client.MemberAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Makes unary calls over JSON, each at a random member, and repeats them until one has a final response. It also sends
 * concurrent and delayed copies, and discards responses as if they were lost. For use by one thread.
 */
final class JsonCaller {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int RETRY_PAUSE_MS = 50;
    private static final int UNAVAILABLE = 503;
    private static final int DUPLICATED_ONE_IN = 4;
    private static final int LOST_ONE_IN = 6;
    private static final int DELAY_DOUBLINGS = 12;
    private static final Gson GSON = new Gson();

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
    private final List<MemberAddress> members;
    private final Random random;

    /** The final error of a call. */
    static final class RejectedException extends Exception {
        private static final long serialVersionUID = 1;

        private final transient JsonObject body;

        RejectedException(String reason, JsonObject body) {
            super(reason);
            this.body = body;
        }

        /** An entry of the error's metadata. */
        Optional<String> metadata(String key) {
            JsonObject debug =
                    body.getAsJsonArray("details").get(0).getAsJsonObject().getAsJsonObject("debug");
            return Optional.ofNullable(debug.getAsJsonObject("metadata"))
                    .map(metadata -> metadata.get(key))
                    .map(JsonElement::getAsString);
        }
    }

    /**
     * The responses to all copies of a call.
     *
     * @param successes at least one; the last one is the one that the client has received
     */
    record Responses(List<JsonObject> successes) {
        JsonObject last() {
            return successes.get(successes.size() - 1);
        }
    }

    JsonCaller(List<MemberAddress> members, Random random) {
        this.members = members;
        this.random = random;
    }

    /** Makes a call that is safe to repeat. */
    Responses call(String method, Map<String, ?> request) throws RejectedException, InterruptedException {
        List<JsonObject> successes = new ArrayList<>();
        while (true) {
            int before = successes.size();
            RejectedException rejection = null;
            int copies = random.nextInt(DUPLICATED_ONE_IN) == 0 ? 2 : 1;
            for (Future<HttpResponse<String>> copy : Stream.generate(() -> send(post(method, request)))
                    .limit(copies)
                    .toList()) {
                try {
                    HttpResponse<String> response = copy.get();
                    JsonObject body = JsonParser.parseString(response.body()).getAsJsonObject();
                    Optional<String> error = response.headers().firstValue("trailer-grove-reason");
                    if (error.isEmpty()) {
                        successes.add(body);
                    } else if (response.statusCode() != UNAVAILABLE
                            && !error.get().equals("OVERLOADED")) {
                        rejection = new RejectedException(error.get(), body);
                    }
                } catch (ExecutionException noResponse) {
                    // The call is repeated unless another copy has got a response.
                }
            }
            if (rejection != null) {
                throw rejection;
            }
            if (successes.size() == before) {
                TimeUnit.MILLISECONDS.sleep(RETRY_PAUSE_MS);
            } else if (random.nextInt(LOST_ONE_IN) > 0) {
                return new Responses(successes);
            }
        }
    }

    /**
     * Sends a copy of a request to a random member up to 4 s from now, as a proxy or a paused member might, and ignores
     * the response. Short delays are as likely as long ones, so copies arrive in every phase of the following calls.
     */
    void sendLate(String method, Map<String, ?> request) {
        HttpRequest post = post(method, request);
        long delayMs = random.nextLong(2L << random.nextInt(DELAY_DOUBLINGS));
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    var _ = send(post);
                });
    }

    private HttpRequest post(String method, Map<String, ?> request) {
        MemberAddress member = members.get(random.nextInt(members.size()));
        return HttpRequest.newBuilder(URI.create("http://" + member + "/grove.v1." + method))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(GSON.toJson(request)))
                .build();
    }

    private CompletableFuture<HttpResponse<String>> send(HttpRequest post) {
        return http.sendAsync(post, HttpResponse.BodyHandlers.ofString());
    }

    /** The zxid of the state that a response reflects. */
    static long zxid(JsonObject response) {
        return response.getAsJsonObject("header").get("zxid").getAsLong();
    }

    /** The zxid at which a write took effect; 0 if the response reports none. */
    static long writeZxid(JsonObject response) {
        JsonElement zxid = response.getAsJsonObject("header").get("writeZxid");
        return zxid == null ? 0 : zxid.getAsLong();
    }
}
