package io.grove.client.internal.transport;

import io.grove.api.internal.net.HostResolver;
import io.grove.client.MemberAddress;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * Points a channel at a member, resolving its name with {@link HostLookup} and ordering the addresses with
 * {@link AddressRotation}.
 */
final class MemberTarget {
    private static final HostLookup LOOKUP = new HostLookup(InetAddress::getAllByName, HostsFile.ofProcess());

    private MemberTarget() {}

    /**
     * Returns a channel builder for further configuration. It uses no proxy, because the JVM's proxy settings are meant
     * for the web.
     */
    static NettyChannelBuilder connectionTo(MemberAddress member, AddressRotation rotation) {
        return target(member, rotation).proxyDetector(address -> null);
    }

    @SuppressWarnings("deprecation") // The replacement for nameResolverFactory is a process-wide registry.
    private static NettyChannelBuilder target(MemberAddress member, AddressRotation rotation) {
        if (NetUtil.isValidIpV4Address(member.host())) {
            // There is nothing to look up, so gRPC need not wake another thread for it.
            return NettyChannelBuilder.forAddress(member.host(), member.port()).offloadExecutor(Runnable::run);
        }
        if (member.host().indexOf(':') >= 0 && fitsUri(member)) {
            return NettyChannelBuilder.forAddress(member.host(), member.port());
        }
        // Omits the port if the host name is not valid in a URI: gRPC would then treat the port as part of the name
        // when it verifies the member's certificate.
        String authority = fitsUri(member) ? member.toString() : member.host();
        return NettyChannelBuilder.forTarget(HostResolver.TARGET)
                .nameResolverFactory(
                        HostResolver.provider(member.host(), authority, args -> find(member, rotation, args)));
    }

    private static boolean fitsUri(MemberAddress member) {
        try {
            return new URI(null, null, member.host(), member.port(), null, null, null).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static List<EquivalentAddressGroup> find(
            MemberAddress member, AddressRotation rotation, NameResolver.Args args) throws InterruptedException {
        Executor threads = Objects.requireNonNull(args.getOffloadExecutor(), "channels have one");
        List<InetAddress> found = LOOKUP.find(member.host(), ThreadLoop.clockNanos(), threads);
        if (found.isEmpty()) {
            return List.of(); // For an exception, gRPC would log a warning of its own at every attempt.
        }
        return rotation.next(member, found).stream()
                .map(host -> new EquivalentAddressGroup(new InetSocketAddress(host, member.port())))
                .toList();
    }
}
