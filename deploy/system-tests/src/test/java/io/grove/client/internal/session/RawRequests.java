package io.grove.client.internal.session;

import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.client.GroveClient;
import java.util.concurrent.CompletableFuture;

/** Sends any request of the protocol through a client, which numbers and repeats it like those of its methods. */
public final class RawRequests {
    private RawRequests() {}

    /** The answer, or the exception that the method for this operation would have. */
    public static CompletableFuture<Response> send(GroveClient client, Request request) {
        return ((StreamClient) client).call(null, null, () -> request, answer -> answer);
    }
}
