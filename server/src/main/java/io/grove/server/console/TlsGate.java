package io.grove.server.console;

import io.grove.server.endpoint.EndpointTls;
import io.grove.server.http.Http1Connection;
import io.grove.server.http.HttpService;
import io.grove.server.http.PlainTextRejection;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OptionalSslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Performs the TLS handshake before the first request. A browser may present a certificate; {@link Entrance} authorizes
 * browsers without one.
 */
final class TlsGate {
    /** The TLS handshake timeout. */
    private static final long HANDSHAKE_MS = 10_000;

    private final SslContext context;
    private final HttpService service;

    TlsGate(EndpointTls tls, boolean asksForCertificates, HttpService service) {
        this.service = service;
        context = EndpointTls.build(
                tls.context().clientAuth(asksForCertificates ? ClientAuth.OPTIONAL : ClientAuth.NONE));
    }

    void addTo(ChannelPipeline pipeline) {
        pipeline.addLast(
                new OptionalSslHandler(context) {
                    @Override
                    protected ChannelHandler newNonSslHandler(ChannelHandlerContext plain) {
                        return new PlainText();
                    }
                },
                new Handshake());
    }

    /** Sends an error message to a client that uses {@code http://}. */
    private static final class PlainText extends ChannelInboundHandlerAdapter {
        private boolean isRejected;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
            if (!isRejected) {
                isRejected = true;
                PlainTextRejection.sendHttp1(context);
            }
        }
    }

    /** Replaces itself with the HTTP handlers once the TLS handshake has identified the client. */
    private final class Handshake extends ChannelInboundHandlerAdapter {
        private @Nullable Future<?> limit;

        @Override
        public void handlerAdded(ChannelHandlerContext added) {
            limit = added.executor()
                    .schedule(
                            () -> {
                                var _ = added.close();
                            },
                            HANDSHAKE_MS,
                            TimeUnit.MILLISECONDS);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext tls, Object event) {
            // After a failed handshake, the TLS handler closes the connection itself.
            if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
                Http1Connection.addAfter(tls.pipeline(), tls.name(), service);
                tls.pipeline().remove(this);
            }
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext removed) {
            if (limit != null) {
                limit.cancel(false);
            }
        }

        /** Browsers often abort connections, especially if they do not trust the certificate. */
        @Override
        public void exceptionCaught(ChannelHandlerContext tls, Throwable failure) {
            var _ = tls.close();
        }
    }
}
