package io.grove.server.endpoint.grpc.json;

import io.grove.server.request.Departure;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;

/**
 * Detects that the client of a call has left. gRPC and HTTP/2 cancel the call's context. Over HTTP/1.1, a client that
 * has closed the connection looks like one that has only closed its sending side and still reads. So its call is not
 * cancelled, and only stops waiting.
 */
public final class Departures {
    private static final Context.Key<CompletableFuture<Void>> INPUT_END = Context.key("input-end");

    private Departures() {}

    /** The root context of a call whose client is treated as having left once {@code inputEnd} completes. */
    static Context context(CompletableFuture<Void> inputEnd) {
        return Context.ROOT.withValue(INPUT_END, inputEnd);
    }

    /** The departure of the current call's client. */
    public static Departure current() {
        Context context = Context.current();
        return task -> {
            context.addListener(cancelled -> task.run(), Runnable::run);
            CompletableFuture<Void> inputEnd = INPUT_END.get(context);
            if (inputEnd != null) {
                var _ = inputEnd.thenRun(task);
            }
        };
    }
}
