package io.grove.server.peer;

import io.grove.replication.PeerTls;
import io.grove.replication.PeerTls.Mode;
import io.grove.replication.TlsFailure;
import io.grove.server.endpoint.BufferBudget;
import io.grove.server.http.OpenConnections;
import io.grove.server.http.PlainTextRejection;
import io.grpc.ServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.Objects;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections on the peer port, and detects TLS from the first byte. Limits the connections that
 * unauthenticated peers can hold. Thread-safe.
 */
final class PeerEntrance implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final int ENTERING_MAX = 100;
    private static final int ENTERED_MAX = 1_000;

    /** The first byte of a TLS handshake. */
    private static final byte HANDSHAKE = 22;

    private static final byte PREFACE = 'P';

    private final PeerTls tls;
    private final InternalProtocolNegotiator.ProtocolNegotiator plain = InternalProtocolNegotiators.serverPlaintext();

    /** Connections whose peer has not yet shown that it is a member. */
    private final OpenConnections entering = new OpenConnections(ENTERING_MAX);

    private final OpenConnections entered = new OpenConnections(ENTERED_MAX);
    private final BufferBudget held;

    private PeerEntrance(PeerTls tls, BufferBudget held) {
        this.held = held;
        this.tls = tls;
    }

    static ServerCredentials credentials(PeerTls tls, BufferBudget held) {
        return InternalNettyServerCredentials.create(new PeerEntrance(tls, held));
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new FirstByte(grpc);
    }

    @Override
    public void close() {
        plain.close();
    }

    /** Chooses the TLS or plaintext handler, and holds gRPC's start event until then. */
    private final class FirstByte extends ChannelInboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler grpc;
        private @Nullable Object start;
        private boolean isRejected;

        FirstByte(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            entering.add(context.channel());
            HeldFrames.count(grpc, context.channel(), held);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (start == null) {
                start = event;
            } else {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (isRejected || !bytes.isReadable()) {
                bytes.release();
                return;
            }
            byte first = bytes.getByte(bytes.readerIndex());
            if (first == HANDSHAKE && tls.mode() != Mode.OFF) {
                proceed(context, InternalProtocolNegotiators.serverTls(PeerSecurity.context(tls, false)), message);
            } else if (first == PREFACE && tls.mode() != Mode.REQUIRED) {
                entering.remove(context.channel());
                entered.add(context.channel());
                proceed(context, plain, message);
            } else {
                isRejected = true;
                bytes.release();
                reject(context, first);
            }
        }

        private void proceed(
                ChannelHandlerContext context, InternalProtocolNegotiator.ProtocolNegotiator chosen, Object message) {
            context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
            context.fireUserEventTriggered(Objects.requireNonNull(start));
            SslHandler handshake = context.pipeline().get(SslHandler.class);
            if (handshake != null) {
                Future<?> _ = handshake
                        .handshakeFuture()
                        .addListener(done -> handshakeEnded(context.channel(), done.cause()));
            }
            context.fireChannelRead(message);
            context.pipeline().remove(this);
        }

        private void handshakeEnded(Channel channel, @Nullable Throwable failure) {
            entering.remove(channel);
            if (failure == null) {
                entered.add(channel);
            }
            // Report only TLS failures: a stopping member also closes connections mid-handshake.
            if (failure != null && TlsFailure.isTlsError(failure)) {
                tls.rejected(channel.remoteAddress(), TlsFailure.reason(failure));
            }
        }

        private void reject(ChannelHandlerContext context, byte first) {
            if (first == PREFACE) {
                tls.rejected(
                        context.channel().remoteAddress(), "it uses plaintext, but peer.tls.mode is required here");
                PlainTextRejection.send(context);
                return;
            }
            tls.rejected(
                    context.channel().remoteAddress(),
                    first == HANDSHAKE ? "it uses TLS, but peer.tls.mode is off here" : "it is not a member");
            var _ = context.close();
        }
    }
}
