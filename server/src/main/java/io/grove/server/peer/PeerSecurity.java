package io.grove.server.peer;

import io.grove.replication.PeerTls;
import io.grpc.Attributes;
import io.grpc.ChannelCredentials;
import io.grpc.EquivalentAddressGroup;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.net.SocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Negotiates TLS or plaintext for gRPC connections to other members. A member that supports both gives gRPC each
 * address twice, TLS first, and {@link OrderedConnector} tries the list in order until a connection succeeds.
 */
final class PeerSecurity implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final Attributes.Key<Boolean> IS_PLAIN = Attributes.Key.create("io.grove.plain");
    private static final ApplicationProtocolConfig HTTP2 = new ApplicationProtocolConfig(
            Protocol.ALPN, SelectorFailureBehavior.NO_ADVERTISE, SelectedListenerFailureBehavior.ACCEPT, "h2");

    private final PeerTls tls;

    PeerSecurity(PeerTls tls) {
        this.tls = tls;
    }

    /** For channels whose addresses come from {@link #addressesToTry}. */
    static ChannelCredentials credentials(PeerTls tls) {
        return InternalNettyChannelCredentials.create(new Factory(tls));
    }

    private record Factory(PeerTls tls) implements InternalProtocolNegotiator.ClientFactory {
        @Override
        public InternalProtocolNegotiator.ProtocolNegotiator newNegotiator() {
            return new PeerSecurity(tls);
        }

        @Override
        public int getDefaultPort() {
            return 0;
        }
    }

    /** The addresses of a member in the order in which to try them. */
    static List<EquivalentAddressGroup> addressesToTry(PeerTls.Mode mode, List<? extends SocketAddress> addresses) {
        Stream<EquivalentAddressGroup> secured = addresses.stream().map(EquivalentAddressGroup::new);
        Attributes isPlain = Attributes.newBuilder().set(IS_PLAIN, true).build();
        Stream<EquivalentAddressGroup> plain =
                addresses.stream().map(address -> new EquivalentAddressGroup(address, isPlain));
        return switch (mode) {
            case OFF -> plain.toList();
            case ACCEPT -> Stream.concat(secured, plain).toList();
            case REQUIRED -> secured.toList();
        };
    }

    /** Creates the TLS context for one connection. */
    static SslContext context(PeerTls tls, boolean isClient) {
        return new JdkSslContext(
                tls.context(),
                isClient,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                HTTP2,
                ClientAuth.REQUIRE,
                null,
                false);
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        if (!Boolean.TRUE.equals(grpc.getEagAttributes().get(IS_PLAIN))) {
            return InternalProtocolNegotiators.tls(context(tls, true), null, null)
                    .newHandler(grpc);
        }
        if (tls.mode() == PeerTls.Mode.ACCEPT) {
            tls.failed(grpc.getAuthority(), "its peer port does not use TLS");
        }
        return InternalProtocolNegotiators.plaintext().newHandler(grpc);
    }

    @Override
    public void close() {}
}
