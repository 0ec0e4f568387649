package io.grove.server.http;

import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslCloseCompletionEvent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves HTTP/1.1 requests on the client, console and admin ports, one at a time: the next request begins after the
 * response is sent. If a request is rejected because of a limit before it has ended, the rest of its body is dropped.
 * Any other response that is sent so early closes the connection, and so does a streamed response.
 * <p>Netty's keep-alive handler is unsuitable, because it closes while the client is still sending, so the response is
 * lost. So is Netty's aggregator, because it buffers a body before credentials and the limits for all connections are
 * checked.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write of a response is the client's concern.
public final class Http1Connection extends ChannelDuplexHandler {
    /** How long a client may take to read a response and send the head of its next request. */
    private static final long IDLE_MS = 60_000;

    /** How long a client may keep sending after the last response, so that it can still read that response. */
    private static final long LINGER_MS = 5_000;

    /**
     * The maximum number of request heads and body chunks that may be queued unprocessed. The connection closes before
     * any further ones.
     */
    private static final int WAITING_MAX = 2_048;

    /**
     * While a request waits for its response, reading continues until the pipelined requests behind it have this many
     * heads and chunks, or bytes. Only a read reveals that the client has closed the connection.
     */
    private static final int READ_AHEAD_MAX = 16;

    private static final int READ_AHEAD_BYTES = 16 << 10;

    /** The statuses of requests that exceed a limit: Content Too Large, and Too Many Requests. */
    private static final Set<Integer> LIMIT_STATUSES = Set.of(413, 429);

    private static final Logger LOG = LoggerFactory.getLogger(Http1Connection.class);

    private enum State {
        /** Waits for the head of a request. */
        IDLE,
        /** Passes the body to the exchange. */
        READING,
        /** The request is complete, and its response is not sent yet. */
        ANSWERING,
        /** The response is sent, and the rest of its request is dropped. The next request follows. */
        SKIPPING,
        /** The last response is sent, and the rest of its request is dropped. */
        LINGERING,
        /** The last response is sent, and all input is dropped. */
        ENDING
    }

    private final HttpService service;
    private final Queue<Object> waiting = new ArrayDeque<>();
    private State state = State.IDLE;
    private @Nullable Attributes connection;
    private @Nullable HttpRequestHead query;
    private @Nullable HttpExchange exchange;
    private @Nullable Future<?> timer;
    private @Nullable ChannelFuture written;
    private @Nullable Http1Parts parts;
    private HttpVersion version = HttpVersion.HTTP_1_1;
    private boolean isLast;

    /** Whether the client waits for permission to send its body, and so may never send it. */
    private boolean isBodyWithheld;

    private boolean isInputOver;
    private boolean isProceeding;

    private Http1Connection(HttpService service) {
        this.service = service;
    }

    /** Adds the HTTP/1.1 handlers to the end of a pipeline. */
    public static void addLast(ChannelPipeline pipeline, HttpService service) {
        addAfter(pipeline, pipeline.lastContext().name(), service);
    }

    /** Adds the HTTP/1.1 handlers to a pipeline, after the handler with this name. */
    public static void addAfter(ChannelPipeline pipeline, String name, HttpService service) {
        pipeline.addAfter(name, null, new Http1Connection(service));
        pipeline.addAfter(name, null, Http1Rules.codec());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        // A client may close its side after its request, and still read the response.
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        connection = Connections.opened(service, context.channel());
        closeAfter(context, IDLE_MS);
    }

    private void closeAfter(ChannelHandlerContext context, long ms) {
        forgetTimer();
        timer = context.executor().schedule(() -> context.close(), ms, TimeUnit.MILLISECONDS);
    }

    private void forgetTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        isInputOver = isInputOver || waiting.size() >= WAITING_MAX;
        if (isInputOver) {
            ReferenceCountUtil.release(message);
        } else {
            waiting.add(message);
            proceed(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent
                || (event instanceof SslCloseCompletionEvent tls && tls.isSuccess())) {
            isInputOver = true;
            proceed(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /** Processes the input as far as the state allows. An immediate response calls this method reentrantly. */
    private void proceed(ChannelHandlerContext context) {
        if (isProceeding) {
            return;
        }
        isProceeding = true;
        try {
            while (state != State.ANSWERING && !waiting.isEmpty()) {
                take(context, waiting.remove());
            }
            if (isInputOver && state == State.READING) {
                reject(context, new HttpRejection(400, "the body is not complete; nothing was done"));
            }
        } finally {
            isProceeding = false;
        }
        if (isInputOver && state != State.ANSWERING) {
            closeWhenWritten(context);
        }
        boolean isReading = !isInputOver && mayReadAhead();
        context.channel().config().setAutoRead(isReading);
        if (!isReading && state == State.ANSWERING && exchange != null) {
            // The client may have left, or could now leave unnoticed.
            exchange.stopWaiting();
        }
    }

    private boolean mayReadAhead() {
        return waiting.isEmpty()
                || (waiting.size() < READ_AHEAD_MAX
                        && waiting.stream().mapToLong(Http1Connection::bytes).sum() < READ_AHEAD_BYTES);
    }

    private static long bytes(Object message) {
        long bytes = message instanceof HttpContent content ? content.content().readableBytes() : 0;
        if (message instanceof HttpRequest request) {
            bytes += request.uri().length();
            for (Map.Entry<String, String> header : request.headers()) {
                bytes += header.getKey().length() + header.getValue().length();
            }
        }
        return bytes;
    }

    private void take(ChannelHandlerContext context, Object message) {
        try {
            if (message instanceof HttpRequest request && state == State.IDLE) {
                begin(context, request);
            }
            if (message instanceof HttpContent content) {
                read(context, content);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest request) {
        forgetTimer();
        state = State.READING;
        version = request.protocolVersion();
        isLast = !HttpUtil.isKeepAlive(request);
        isBodyWithheld = HttpUtil.is100ContinueExpected(request);
        query = Http1Rules.request(request);
        HttpRejection rejection = Http1Rules.rejection(request);
        if (rejection != null) {
            reject(context, rejection);
            return;
        }
        HttpExchange begun = service.begin(
                query,
                Objects.requireNonNull(connection),
                context.channel().eventLoop(),
                response -> respond(context, response));
        exchange = begun;
        if (state == State.READING && isBodyWithheld) {
            isBodyWithheld = false;
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void read(ChannelHandlerContext context, HttpContent content) {
        if (content.decoderResult().isFailure()) {
            if (state == State.READING) {
                String why = content.decoderResult().cause().getMessage();
                reject(context, new HttpRejection(400, "the body is malformed, so nothing was done: " + why));
            } else if (state == State.SKIPPING) {
                state = State.ENDING;
                closeWhenWritten(context);
            }
            return;
        }
        if (state == State.READING) {
            Objects.requireNonNull(exchange).read(content.content());
        }
        if (content instanceof LastHttpContent && state == State.READING) {
            state = State.ANSWERING;
            Objects.requireNonNull(exchange).complete();
        } else if (content instanceof LastHttpContent && state == State.SKIPPING) {
            state = State.ANSWERING;
            Objects.requireNonNull(written).addListener(done -> sent(context, done.isSuccess(), false));
        } else if (content instanceof LastHttpContent && state == State.LINGERING) {
            state = State.ENDING;
            closeWhenWritten(context);
        }
    }

    /** Rejects a malformed request. Its end is unknown, so only the client or a timeout closes the connection. */
    private void reject(ChannelHandlerContext context, HttpRejection rejection) {
        endExchange();
        respond(context, service.malformed(Objects.requireNonNull(query), rejection));
        state = State.ENDING;
    }

    private void endExchange() {
        HttpExchange ended = exchange;
        exchange = null;
        if (ended != null) {
            ended.end();
        }
    }

    private void respond(ChannelHandlerContext context, HttpReply reply) {
        if (reply.rest() != null) {
            respondInParts(context, reply, reply.rest());
            return;
        }
        if (!context.channel().isActive()) {
            return;
        }
        boolean isEarly = state == State.READING;
        boolean canSkipBody = LIMIT_STATUSES.contains(reply.status()) && !isBodyWithheld;
        isLast = isLast
                || (isEarly && !canSkipBody)
                || "close".equals(reply.headers().get("connection"));
        HttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                Unpooled.wrappedBuffer(reply.body().asReadOnlyByteBuffer()));
        if (reply.hasLength()) {
            HttpUtil.setContentLength(response, reply.body().size());
        }
        if (isEarly) {
            state = isLast ? State.LINGERING : State.SKIPPING;
        } else if (isLast) {
            state = State.ENDING;
        }
        closeAfter(context, state == State.LINGERING ? LINGER_MS : IDLE_MS);
        written = context.writeAndFlush(withHeaders(response, reply));
        if (state != State.SKIPPING) {
            written.addListener(done -> sent(context, done.isSuccess(), isEarly));
        }
    }

    private HttpResponse withHeaders(HttpResponse response, HttpReply reply) {
        reply.headers().forEach((name, value) -> response.headers().set(name, value));
        response.headers().set(HttpHeaderNames.DATE, HttpDate.now());
        if (isLast || !version.isKeepAliveDefault()) {
            response.headers()
                    .set(HttpHeaderNames.CONNECTION, isLast ? HttpHeaderValues.CLOSE : HttpHeaderValues.KEEP_ALIVE);
        }
        return response;
    }

    private void sent(ChannelHandlerContext context, boolean isSuccess, boolean isEarly) {
        if (isSuccess && isEarly) {
            // Half-close (RFC 9112, 9.6), so that a client that waits for the end of the connection sees it now.
            if (context.pipeline().get(SslHandler.class) == null && context.channel() instanceof DuplexChannel both) {
                both.shutdownOutput();
            }
        } else if (!isSuccess || isLast) {
            context.close();
        } else {
            endExchange();
            state = State.IDLE;
            proceed(context);
        }
    }

    private void respondInParts(ChannelHandlerContext context, HttpReply response, Consumer<HttpStream> rest) {
        isLast = true;
        state = State.ENDING;
        context.write(withHeaders(
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status())),
                response));
        Http1Parts begun = new Http1Parts(context);
        parts = begun;
        begun.send(response.body());
        rest.accept(begun);
        if (Objects.requireNonNull(query).isHead()) {
            begun.end();
        }
        proceed(context);
    }

    private void closeWhenWritten(ChannelHandlerContext context) {
        if (written == null) {
            context.close();
        } else {
            written.addListener(done -> context.close());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (parts != null) {
            parts.writabilityChanged();
        }
        context.fireChannelWritabilityChanged();
    }

    /** When the member stops, a call in progress still gets its response. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        if (exchange == null || !exchange.isAwaited()) {
            context.close(promise);
        } else {
            isLast = true;
            context.channel().closeFuture().addListener(closed -> promise.trySuccess());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        state = State.ENDING;
        forgetTimer();
        endExchange();
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            LOG.error("event=defect client={}", context.channel().remoteAddress(), cause);
        }
        context.close();
    }
}
