package io.grove.server.endpoint.grpc.json;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request and its answer, on either version of HTTP. Used by the loop of its connection only. */
final class Exchange implements HttpExchange {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final List<Metadata.Key<String>> TRACE_CONTEXT = List.of(
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER),
            Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER));

    private final JsonCalls calls;
    private final HttpQuestion question;
    private final Consumer<HttpAnswer> receiver;
    private final ByteString.Output body = ByteString.newOutput();
    private @Nullable Future<?> limit;
    private @Nullable JsonCall<?, ?> call;
    private Context.@Nullable CancellableContext context;
    private int reserved;
    private boolean isAnswered;

    private Exchange(JsonCalls calls, HttpQuestion question, Consumer<HttpAnswer> receiver) {
        this.calls = calls;
        this.question = question;
        this.receiver = receiver;
    }

    /** Begins with the head of a request. The receiver gets one answer, perhaps before the body has arrived. */
    static Exchange begin(
            JsonCalls calls,
            HttpQuestion question,
            Attributes connection,
            EventLoop loop,
            Consumer<HttpAnswer> receiver) {
        Exchange exchange = new Exchange(calls, question, receiver);
        calls.refusal(question).ifPresentOrElse(exchange::answer, () -> exchange.start(connection, loop));
        return exchange;
    }

    private void start(Attributes connection, EventLoop loop) {
        Metadata headers = headers(question.header("authorization"));
        for (Metadata.Key<String> key : TRACE_CONTEXT) {
            String value = question.header(key.name());
            if (value != null) {
                headers.put(key, value);
            }
        }
        limit = loop.schedule(
                () -> answerWithoutCall(calls.late(question)), calls.limits().bodyMs(), TimeUnit.MILLISECONDS);
        context = context(loop);
        context.run(() -> call = JsonCall.begin(calls.method(question), headers, connection, loop, this::ended));
    }

    /** What gRPC's interceptors read. */
    static Metadata headers(@Nullable String authorization) {
        Metadata headers = new Metadata();
        if (authorization != null) {
            headers.put(AUTHORIZATION, authorization);
        }
        return headers;
    }

    private Context.CancellableContext context(EventLoop loop) {
        String timeout = question.header(JsonCalls.TIMEOUT);
        return timeout != null
                ? Context.ROOT.withDeadlineAfter(Long.parseLong(timeout), TimeUnit.MILLISECONDS, loop)
                : Context.ROOT.withCancellation();
    }

    @Override
    public void read(ByteBuf part) {
        if (isAnswered) {
            return;
        }
        if (body.size() + part.readableBytes() > calls.limits().bodyBytesMax()) {
            answerWithoutCall(calls.tooLarge(question));
            return;
        }
        if (!calls.reserve(part.readableBytes())) {
            answerWithoutCall(calls.overloaded(question));
            return;
        }
        reserved += part.readableBytes();
        byte[] bytes = new byte[part.readableBytes()];
        part.getBytes(part.readerIndex(), bytes);
        body.write(bytes, 0, bytes.length);
    }

    @Override
    public void complete() {
        if (!isAnswered && call != null && context != null) {
            bodyEnded();
            JsonCall<?, ?> begun = call;
            context.run(() -> begun.complete(body.toByteString()));
        }
    }

    @Override
    public void end() {
        if (!isAnswered) {
            isAnswered = true;
            abort();
        }
    }

    @Override
    public boolean isAwaited() {
        return !isAnswered;
    }

    private void ended(JsonCall.Outcome outcome) {
        answer(
                outcome.status().isOk()
                        ? calls.answer(question, 200, outcome.body())
                        : calls.failure(question, outcome.status(), outcome.trailers()));
    }

    private void answerWithoutCall(HttpAnswer answer) {
        if (!isAnswered) {
            answer(answer);
            abort();
        }
    }

    private void answer(HttpAnswer answer) {
        if (!isAnswered) {
            isAnswered = true;
            bodyEnded();
            receiver.accept(answer);
            if (context != null) {
                context.cancel(null);
            }
        }
    }

    private void abort() {
        bodyEnded();
        if (call != null) {
            call.cancel();
        }
        if (context != null) {
            context.cancel(Status.CANCELLED.asException());
        }
    }

    /** From here on the limits of the service count. */
    private void bodyEnded() {
        calls.forget(reserved);
        reserved = 0;
        if (limit != null) {
            limit.cancel(false);
        }
    }
}
