package io.grove.server.endpoint.grpc;

import io.grove.server.endpoint.grpc.json.Http2Calls;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.http.Http1Connection;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The plaintext client port. The first bytes show whether a client uses HTTP/2, which gRPC needs, or HTTP/1.1. */
public final class ClientPortPlain implements InternalProtocolNegotiator.ProtocolNegotiator {
    private final InternalProtocolNegotiator.ProtocolNegotiator plain = InternalProtocolNegotiators.serverPlaintext();
    private final JsonCalls calls;

    /** {@code calls} serves the port's JSON calls. */
    public ClientPortPlain(JsonCalls calls) {
        this.calls = calls;
    }

    @Override
    public AsciiString scheme() {
        return plain.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        Http2Calls.addTo(grpc, calls);
        return new FirstBytes(plain.newHandler(grpc), calls);
    }

    @Override
    public void close() {
        plain.close();
    }

    private static final class FirstBytes extends ByteToMessageDecoder {
        /** The start of every HTTP/2 connection; no HTTP/1.1 method begins with these letters. */
        private static final byte[] HTTP_2 = "PRI".getBytes(StandardCharsets.US_ASCII);

        /** The same as gRPC's timeout for a connection to become ready. */
        private static final long SILENCE_MS = 120_000;

        private final ChannelHandler grpc;
        private final JsonCalls calls;
        private @Nullable Object negotiation;
        private @Nullable Future<?> limit;

        FirstBytes(ChannelHandler grpc, JsonCalls calls) {
            this.grpc = grpc;
            this.calls = calls;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            limit = context.executor()
                    .schedule(
                            () -> {
                                var _ = context.close();
                            },
                            SILENCE_MS,
                            TimeUnit.MILLISECONDS);
        }

        /** Saves the event that starts gRPC's protocol negotiation. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            negotiation = event;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> unused) {
            int known = Math.min(bytes.readableBytes(), HTTP_2.length);
            for (int i = 0; i < known; i++) {
                if (bytes.getByte(bytes.readerIndex() + i) != HTTP_2[i]) {
                    Http1Connection.addAfter(context.pipeline(), context.name(), calls);
                    context.pipeline().remove(this);
                    return;
                }
            }
            if (known == HTTP_2.length) {
                context.pipeline().addAfter(context.name(), null, grpc);
                if (negotiation != null) {
                    context.fireUserEventTriggered(negotiation);
                }
                context.pipeline().remove(this);
            }
        }

        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            if (limit != null) {
                limit.cancel(false);
            }
        }
    }
}
