package io.grove.client.internal.request;

import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request and the future for its response. Once passed to the event loop, its mutable fields are used only there. The
 * future may fail before the response arrives (request timeout); a write is then still resent until it gets a response,
 * because its write number is already assigned.
 */
public final class PendingRequest<T> {
    private final Function<Response, T> mapping;
    private final Promise<T> promise;
    private final WatchRegistry.@Nullable Entry watch;

    private final Lifetime lifetime;

    private final int bytes;
    private final int dataBytesMax;

    private Request template;

    public long deadlineNanos;

    public long xid;
    public long writeNumber;
    public boolean hasResponse;
    public boolean abandoned;

    /** How long to wait for a response. */
    public enum Lifetime {
        /** At most the request timeout. */
        REQUEST_TIMEOUT,
        /** As long as the session lives, see {@link io.grove.client.GroveClient#patient}. */
        SESSION,
        /** The request only restores a watch or a credential on the current stream, and is dropped with that stream. */
        STREAM
    }

    public PendingRequest(
            Request template, Function<Response, T> mapping, WatchRegistry.@Nullable Entry watch, Lifetime lifetime) {
        this(template, mapping, watch, lifetime, new Promise<>(new CompletableFuture<>()));
    }

    /** Creates a request that completes a promise already returned to the application. */
    public PendingRequest(
            Request template,
            Function<Response, T> mapping,
            WatchRegistry.@Nullable Entry watch,
            Lifetime lifetime,
            Promise<T> promise) {
        this.promise = promise;
        this.template = template;
        this.mapping = mapping;
        this.watch = watch;
        this.lifetime = lifetime;
        this.bytes = template.getSerializedSize() + promise.trace().bytes();
        this.dataBytesMax = RequestMapping.dataBytesMax(template);
    }

    public CompletableFuture<T> future() {
        return promise.future();
    }

    public WatchRegistry.@Nullable Entry watch() {
        return watch;
    }

    public boolean isStreamScoped() {
        return lifetime == Lifetime.STREAM;
    }

    /** Whether the application, rather than the library, made this request. */
    public boolean isFromApplication() {
        return !isStreamScoped();
    }

    /** Whether the request waits for its response until the session ends. */
    boolean isPatient() {
        return lifetime == Lifetime.SESSION;
    }

    /** Whether the request timeout does not apply. */
    public boolean hasNoDeadline() {
        return lifetime == Lifetime.SESSION || lifetime == Lifetime.STREAM;
    }

    public int bytes() {
        return bytes;
    }

    /** The size of the largest znode data in the request. */
    public int dataBytesMax() {
        return dataBytesMax;
    }

    public Request template() {
        return template;
    }

    /** Makes the watch that this request adds start after this zxid, unless the request already has a start zxid. */
    public void watchFrom(long zxid) {
        if (!template.getAddWatch().hasFromZxid()) {
            template = template.toBuilder()
                    .setAddWatch(template.getAddWatch().toBuilder().setFromZxid(zxid))
                    .build();
        }
    }

    /** The request with its xid, write number and trace context, for sending or resending. */
    public Request numbered() {
        return promise.trace()
                .addTo(template.toBuilder())
                .setXid(xid)
                .setWriteNumber(writeNumber)
                .build();
    }

    public boolean isWrite() {
        return RequestMapping.isWrite(template);
    }

    /** Whether the request was ever sent, in which case a write may have been applied. */
    public boolean wasSent() {
        return xid != 0;
    }

    /** Returns the callback that completes the future with this response. */
    public Runnable completion(Response response) {
        if (response.hasError() && !isHarmless(response)) {
            // Prefers the rejected write's own zxid, because the response's zxid may be newer.
            long zxid = response.getWriteZxid() == 0 ? response.getZxid() : response.getWriteZxid();
            return failure(ErrorMapping.exception(response.getError(), zxid));
        }
        return promise.successCallback(() -> mapping.apply(response));
    }

    /** Returns the callback that fails the future. */
    public Runnable failure(GroveException error) {
        return promise.failureCallback(error);
    }

    /**
     * Returns the callback that fails the future because the session ended. The error reports whether a write may have
     * been applied.
     */
    public Runnable end(GroveException why) {
        return failure(isWrite() ? ErrorMapping.ended(why, wasSent()) : why);
    }

    /** Fails the future immediately. Only valid before the application has the future. */
    public void reject(GroveException error) {
        var _ = promise.rejected(error);
    }

    /** Whether the error is NO_WATCH for a watch removal, which is treated as success. */
    private boolean isHarmless(Response response) {
        return template.hasRemoveWatch()
                && ErrorMapping.reason(response.getError().getReason()) == Reason.NO_WATCH;
    }
}
