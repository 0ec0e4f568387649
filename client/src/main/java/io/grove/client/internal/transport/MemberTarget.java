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
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

/** Directs a channel to a member: by {@link HostLookup} in the order of {@link AddressRotation}. */
final class MemberTarget {
    private static final HostLookup LOOKUP = new HostLookup(InetAddress::getAllByName, HostsFile.ofProcess());

    private MemberTarget() {}

    /** A connection to be set up further. It uses no proxy: those of the Java VM are meant for the web. */
    static NettyChannelBuilder connectionTo(MemberAddress member, AddressRotation rotation) {
        return target(member, rotation).proxyDetector(address -> null);
    }

    @SuppressWarnings("deprecation") // Its successor is a registry that the whole process shares.
    private static NettyChannelBuilder target(MemberAddress member, AddressRotation rotation) {
        if (NetUtil.isValidIpV4Address(member.host())) {
            // There is nothing to look up, so gRPC need not wake another thread for it.
            return NettyChannelBuilder.forAddress(member.host(), member.port()).offloadExecutor(Runnable::run);
        }
        if (member.host().indexOf(':') >= 0 && fitsUri(member)) {
            return NettyChannelBuilder.forAddress(member.host(), member.port());
        }
        // gRPC would take the port for a part of a name that fits no URI, when it looks at the member's certificate.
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
            MemberAddress member, AddressRotation rotation, NameResolver.Args args)
            throws UnknownHostException, InterruptedException {
        Executor threads = Objects.requireNonNull(args.getOffloadExecutor(), "channels have one");
        List<InetAddress> found = LOOKUP.find(member.host(), ThreadLoop.clockNanos(), threads);
        if (found.isEmpty()) {
            throw new UnknownHostException(member.host());
        }
        return rotation.next(member, found).stream()
                .map(host -> new EquivalentAddressGroup(new InetSocketAddress(host, member.port())))
                .toList();
    }
}
