package io.grove.server.peer;

import io.grove.api.internal.net.HostResolver;
import io.grove.replication.HostPort;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;

/** Configures gRPC channels to other members. */
final class PeerTarget {
    /**
     * The connect timeout. A moved member's old address may drop packets, and the name is resolved again only after a
     * failure. Meanwhile a follower cannot reach a leader there, so this is much shorter than a session timeout. It
     * allows for one lost packet.
     */
    private static final int CONNECT_MS = 2_000;

    private PeerTarget() {}

    /**
     * Returns a channel builder for further configuration.
     *
     * @param address host and port; rejected with {@link IllegalArgumentException} when it is anything else
     */
    @SuppressWarnings("deprecation") // The alternative to nameResolverFactory is a process-wide registry.
    static NettyChannelBuilder connectionTo(String address, PeerTls tls, PeerRoute route) {
        HostPort target = HostPort.parse(address);
        PeerTls.Mode mode = tls.mode();
        HostResolver.Lookup lookup = args -> PeerSecurity.addressesToTry(mode, route.addresses(target));
        return NettyChannelBuilder.forTarget(HostResolver.TARGET, PeerSecurity.credentials(tls))
                .nameResolverFactory(HostResolver.provider(target.host(), target.host() + ":" + target.port(), lookup))
                .defaultLoadBalancingPolicy(OrderedConnector.POLICY)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS);
    }
}
