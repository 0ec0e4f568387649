package io.grove.deploy.scenario;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.client.GroveClient;
import io.grove.client.internal.session.RawRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends one request, once or repeatedly. */
final class Load {
    private static final int AT_A_TIME = 8;

    private final GroveClient client;
    private final Request request;
    private final String operation;
    private CompletableFuture<Response> last = new CompletableFuture<>();

    Load(GroveClient client, Struct request) {
        this.client = client;
        this.request = Json.message(request, Request.newBuilder()).build();
        this.operation = request.getFieldsMap().keySet().iterator().next();
    }

    /** Sends the request {@code times} times without waiting. The last response fails if any request fails. */
    void send(int times) {
        List<CompletableFuture<Response>> responses = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            responses.add(RawRequests.send(client, request));
        }
        last = CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenCompose(all -> responses.get(times - 1))
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(failure.getCause() == null ? failure : failure.getCause()));
    }

    /** Sends batches of the request until {@code work} is done, then one more batch. Returns the number of requests. */
    int during(Runnable work) {
        CompletableFuture<Void> done = CompletableFuture.runAsync(work, task -> new Thread(task, "work").start());
        int times = 0;
        boolean isLast;
        do {
            isLast = done.isDone();
            send(AT_A_TIME);
            last.orTimeout(60, TimeUnit.SECONDS).join();
            times += AT_A_TIME;
        } while (!isLast);
        done.join();
        return times;
    }

    /** The response to the last request, as JSON. */
    CompletableFuture<Value> last() {
        return last.thenApply(response -> Json.of(response).getFieldsOrThrow(operation));
    }
}
