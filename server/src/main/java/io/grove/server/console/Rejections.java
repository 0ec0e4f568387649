package io.grove.server.console;

import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.http.HttpRejection;
import io.grove.server.http.HttpReply;
import io.grove.server.http.HttpRequestHead;
import io.grove.tree.ZnodePath;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the console's error responses, in the same format as the errors of JSON calls. */
final class Rejections {
    private static final Logger LOG = LoggerFactory.getLogger(Rejections.class);
    private static final String AUTH_FAILED = "AUTH_FAILED";
    private static final int BUSY_SECONDS = 5;

    private final JsonCalls calls;

    Rejections(JsonCalls calls) {
        this.calls = calls;
    }

    HttpReply badArguments(HttpRequestHead request, String message) {
        return calls.rejected(request, 400, Code.INVALID_ARGUMENT, "BAD_ARGUMENTS", message);
    }

    /** The user must log in, or log in again. */
    HttpReply notLoggedIn(HttpRequestHead request, String message) {
        return calls.rejected(request, 401, Code.UNAUTHENTICATED, AUTH_FAILED, message);
    }

    /** Rejects a request with a wrong CSRF token. The browser has to read {@code api/self} again. */
    HttpReply wrongToken(HttpRequestHead request) {
        return calls.rejected(
                request,
                403,
                Code.PERMISSION_DENIED,
                AUTH_FAILED,
                "the header " + Entrance.TOKEN + " does not match the token from api/self");
    }

    HttpReply foreignPage(HttpRequestHead request, HttpRejection why) {
        return calls.foreignPage(request, why);
    }

    HttpReply readOnly(HttpRequestHead request) {
        return calls.rejected(
                request,
                403,
                Code.PERMISSION_DENIED,
                "NO_AUTH",
                "this console is read-only (console.read.only=true): use another member or the command line");
    }

    HttpReply notFound(HttpRequestHead request) {
        return calls.rejected(
                request, 404, Code.UNIMPLEMENTED, "UNIMPLEMENTED", "the console has no page '" + request.call() + "'");
    }

    HttpReply wrongMethod(HttpRequestHead request, String allowed) {
        HttpReply response =
                calls.rejected(request, 405, Code.UNIMPLEMENTED, "UNIMPLEMENTED", "this URL accepts only " + allowed);
        response.headers().put("allow", allowed);
        return response;
    }

    HttpReply tooLarge(HttpRequestHead request, int bytesMax) {
        return calls.rejected(
                request, 413, Code.RESOURCE_EXHAUSTED, "TOO_LARGE", "the body has more than " + bytesMax + " bytes");
    }

    HttpReply late(HttpRequestHead request) {
        return calls.rejected(
                request, 408, Code.INVALID_ARGUMENT, "BAD_ARGUMENTS", "the request body did not arrive in time");
    }

    /** A limit is reached; the client should wait for the given number of seconds. */
    HttpReply overloaded(HttpRequestHead request, int status, int seconds, String message) {
        HttpReply response = calls.rejected(request, status, Code.RESOURCE_EXHAUSTED, "OVERLOADED", message);
        response.headers().put("retry-after", Integer.toString(seconds));
        return response;
    }

    /** Rejects a request because the console has no free slot for it. */
    HttpReply busy(HttpRequestHead request, String message) {
        return overloaded(request, 503, BUSY_SECONDS, message);
    }

    HttpReply bug(HttpRequestHead request) {
        return calls.rejected(request, 500, Code.INTERNAL, "INTERNAL", "internal error; see the member's log");
    }

    /**
     * Delivers a response when it is ready. A failed call or a bug becomes an error response, so that no browser is
     * left waiting.
     */
    void deliver(CompletableFuture<HttpReply> response, Visit visit, Consumer<HttpReply> receiver) {
        CompletableFuture<Void> _ = response.exceptionally(failure -> response(visit.request(), failure))
                .thenAccept(receiver);
    }

    private HttpReply response(HttpRequestHead request, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof RejectedException rejected) {
            cause = ErrorMapping.toException(rejected.rejection());
        }
        if (cause instanceof StatusRuntimeException rejection) {
            Metadata trailers = rejection.getTrailers();
            return calls.failure(request, rejection.getStatus(), trailers == null ? new Metadata() : trailers);
        }
        if (cause instanceof RejectedExecutionException full) {
            return busy(request, String.valueOf(full.getMessage()));
        }
        LOG.error("event=defect what=console_page page={}", request.call(), cause);
        return bug(request);
    }

    /** Parses the {@code path} parameter. If it is invalid, sends a rejection to the receiver and returns null. */
    @Nullable ZnodePath path(Visit visit, Consumer<HttpReply> receiver) {
        try {
            return new ZnodePath(visit.parameter("path", "/"));
        } catch (IllegalArgumentException e) {
            receiver.accept(badArguments(visit.request(), String.valueOf(e.getMessage())));
            return null;
        }
    }
}
