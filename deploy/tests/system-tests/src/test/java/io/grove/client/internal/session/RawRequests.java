package io.grove.client.internal.session;

import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.client.GroveClient;
import java.util.concurrent.CompletableFuture;

/** Sends any protocol request through a client, which numbers and resends it like a normal request. */
public final class RawRequests {
    private RawRequests() {}

    /** Completes with the response, or with the exception that the client's method for this operation would report. */
    public static CompletableFuture<Response> send(GroveClient client, Request request) {
        return ((StreamClient) client).call(null, null, () -> request, response -> response);
    }
}
