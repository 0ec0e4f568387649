package io.grove.server.endpoint.grpc.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grove.server.endpoint.BufferBudget;
import io.grove.server.endpoint.grpc.mapping.Responses;
import io.grove.server.http.HttpExchange;
import io.grove.server.http.HttpReply;
import io.grove.server.http.HttpRequestHead;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call and its response, on either HTTP version. The request body is charged to the connection's memory from the
 * arrival of the head until it is parsed, and the response until it is sent. Used on the connection's event loop, which
 * offloads large JSON to other threads.
 */
final class Exchange implements HttpExchange {
    /** JSON of this size takes an event loop about a millisecond. */
    private static final int LIGHT_BYTES_MAX = 8 << 10;

    /**
     * From this size on, a response is replaced by OVERLOADED if the memory budget for responses is full. All write
     * responses are smaller, except commit responses.
     */
    private static final int REFUSABLE_BYTES_MIN = 16 << 10;

    /** A message takes about this many times its binary size as objects, and as JSON. */
    private static final int JSON_FACTOR = 3;

    private final JsonCalls calls;
    private final HttpRequestHead request;
    private final BodyFormat format;
    private final EventLoop loop;
    private final Consumer<HttpReply> receiver;
    private final Reservation bodyBytes;
    private final Reservation responseBytes;
    private final ByteString.Output body = ByteString.newOutput();
    private final @Nullable Deadline deadline;
    private final CompletableFuture<Void> inputEnd = new CompletableFuture<>();
    private final Context.CancellableContext context;
    private @Nullable BodyTimeout bodyTimeout;
    private @Nullable Future<?> callLimit;
    private @Nullable JsonCall<?, ?> call;
    private boolean hasResponded;

    /**
     * The task queued for another thread; it returns the event loop's next step. Cleared when the call ends, to free
     * its memory.
     */
    private volatile @Nullable Supplier<Runnable> work;

    /** The part of a connection's memory budget that one request holds. */
    private static final class Reservation {
        private final BufferBudget.Holder holder;
        private long held;
        private boolean awaitsClient;

        Reservation(BufferBudget.Holder holder) {
            this.holder = holder;
        }

        /** Records whether the member waits for the client to send or read these bytes. */
        void setAwaitsClient(boolean isAwaited) {
            if (isAwaited && !awaitsClient) {
                holder.awaitClient();
            } else if (awaitsClient && !isAwaited) {
                holder.stopAwaitingClient();
            }
            awaitsClient = isAwaited;
        }

        /** Grows the reservation to at least this size; returns false if that does not fit. */
        boolean grow(long bytes) {
            if (bytes > held && !holder.take(bytes - held)) {
                return false;
            }
            held = Math.max(held, bytes);
            return true;
        }

        /**
         * Sets the reservation to exactly this size. If that does not fit, the connection that holds the most memory is
         * disconnected.
         */
        void set(long bytes) {
            if (bytes > held) {
                holder.force(bytes - held);
            } else if (bytes < held) {
                holder.release(held - bytes);
            }
            held = bytes;
        }
    }

    private Exchange(
            JsonCalls calls,
            HttpRequestHead request,
            JsonCalls.Budgets budgets,
            EventLoop loop,
            Consumer<HttpReply> receiver) {
        this.calls = calls;
        this.request = request;
        this.loop = loop;
        this.receiver = receiver;
        format = BodyFormat.of(request.header("content-type")).orElseThrow();
        bodyBytes = new Reservation(budgets.requests());
        responseBytes = new Reservation(budgets.responses());
        String timeout = request.header(JsonCalls.TIMEOUT);
        deadline = timeout == null ? null : Deadline.after(Long.parseLong(timeout), TimeUnit.MILLISECONDS);
        Context root = Departures.context(inputEnd);
        // Adds 1 ms, because the services round the remaining time down, and must not give up before the client's
        // deadline.
        context = deadline == null
                ? root.withCancellation()
                : root.withDeadline(deadline.offset(1, TimeUnit.MILLISECONDS), loop);
    }

    /**
     * Starts an exchange whose head is a valid call. The receiver gets one response, possibly before the body has
     * arrived.
     */
    static Exchange begin(
            JsonCalls calls,
            HttpRequestHead request,
            Attributes connection,
            EventLoop loop,
            Consumer<HttpReply> receiver) {
        Exchange exchange = new Exchange(calls, request, JsonCalls.budgets(connection), loop, receiver);
        exchange.start(connection);
        return exchange;
    }

    private void start(Attributes connection) {
        if (!bodyBytes.grow(request.length())) {
            respond(calls.overloaded(request, calls.limits().buffers().requests()));
            return;
        }
        bodyBytes.setAwaitsClient(true);
        bodyTimeout = new BodyTimeout(loop, calls.limits().bodyMs(), () -> respond(calls.late(request)));
        if (deadline != null) {
            callLimit = deadline.runOnExpiration(() -> respond(calls.timeIsOver(request)), loop);
        }
        context.run(() -> call =
                JsonCall.begin(calls.method(request), calls.headers(request), connection, this::later, this::ended));
    }

    @Override
    public void read(ByteBuf part) {
        if (hasResponded) {
            return;
        }
        int size = body.size() + part.readableBytes();
        if (size > calls.limits().bodyBytesMax()) {
            respond(calls.tooLarge(request));
        } else if (!bodyBytes.grow(size)) {
            respond(calls.overloaded(request, calls.limits().buffers().requests()));
        } else {
            Objects.requireNonNull(bodyTimeout).received(part.readableBytes());
            body.write(ByteBufUtil.getBytes(part), 0, part.readableBytes());
        }
    }

    @Override
    public void complete() {
        if (hasResponded) {
            return;
        }
        Objects.requireNonNull(bodyTimeout).cancel();
        bodyBytes.setAwaitsClient(false);
        ByteString request = body.toByteString();
        body.reset();
        JsonCall<?, ?> begun = Objects.requireNonNull(call);
        run(request.size(), () -> {
            Runnable submission = begun.parse(request, format);
            return () -> submit(submission);
        });
    }

    /**
     * Passes the parsed request to its service, and releases the body's memory: from here on, the service's own limits
     * apply.
     */
    private void submit(Runnable submission) {
        bodyBytes.set(0);
        if (isTimeOver()) {
            respond(calls.timeIsOver(request));
        } else {
            context.run(submission);
        }
    }

    @Override
    public void stopWaiting() {
        inputEnd.complete(null);
    }

    private boolean isTimeOver() {
        return deadline != null && deadline.isExpired();
    }

    private void ended(JsonCall.Outcome outcome) {
        if (hasResponded) {
            return;
        }
        Message message = outcome.response();
        if (message == null) {
            boolean isLate = outcome.status().getCode() == Status.Code.UNAVAILABLE && isTimeOver();
            respond(outcome.withMetadata(
                    isLate ? calls.timeIsOver(request) : calls.failure(request, outcome.status(), outcome.trailers())));
            return;
        }
        int size = message.getSerializedSize();
        long memory = format == BodyFormat.JSON ? (long) JSON_FACTOR * size : size;
        if (size < REFUSABLE_BYTES_MIN || Responses.isLargeWriteResult(message)) {
            responseBytes.set(memory);
        } else if (!responseBytes.grow(memory)) {
            respond(calls.overloaded(request, calls.limits().buffers().responses()));
            return;
        }
        run(memory, () -> {
            HttpReply response = outcome.withMetadata(calls.response(request, 200, format, format.print(message)));
            return () -> respond(response);
        });
    }

    /** Parses or formats a message of this size, then continues on the event loop. */
    private void run(long bytes, Supplier<Runnable> task) {
        if (format == BodyFormat.BINARY || bytes <= LIGHT_BYTES_MAX) {
            task.get().run();
            return;
        }
        work = task;
        calls.limits().large().submit(bytes, this::work);
    }

    /** Runs the queued parsing or formatting task, off the event loop. */
    private void work() {
        Supplier<Runnable> task = work;
        if (task != null) {
            Runnable next = task.get();
            later(() -> {
                if (task.equals(work)) {
                    work = null;
                    next.run();
                }
            });
        }
    }

    private void later(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            // The member is stopping, so the connection is closed too.
        }
    }

    private void respond(HttpReply response) {
        if (!hasResponded) {
            endCall();
            responseBytes.set(response.body().size());
            responseBytes.setAwaitsClient(true);
            receiver.accept(response);
        }
    }

    @Override
    public void end() {
        endCall();
        responseBytes.set(0);
        responseBytes.setAwaitsClient(false);
    }

    private void endCall() {
        hasResponded = true;
        work = null;
        body.reset();
        bodyBytes.set(0);
        bodyBytes.setAwaitsClient(false);
        if (bodyTimeout != null) {
            bodyTimeout.cancel();
        }
        if (callLimit != null) {
            callLimit.cancel(false);
        }
        if (call != null) {
            call.cancel();
        }
        context.cancel(null);
    }

    @Override
    public boolean isAwaited() {
        return !hasResponded;
    }
}
