package io.grove.server.peer;

import io.grove.replication.HostPort;
import io.grove.replication.PeerTls;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the hosts of members for gRPC, again after each failure. gRPC's own way refuses what may not stand in a URI:
 * names such as {@code stack_grove_1}, and addresses of IPv6.
 */
final class PeerResolver extends NameResolver {
    /**
     * The old address of a member that has moved may be silent, and only a failure leads to the new one. Meanwhile a
     * follower reaches no leader there, so this is much shorter than a session's timeout. One packet may be lost.
     */
    private static final int CONNECT_MS = 2_000;

    private final HostPort target;
    private final PeerTls.Mode mode;
    private final Args args;

    // Both of the channel's own context.
    private @Nullable Listener2 listener;
    private boolean isChecking;

    private PeerResolver(HostPort target, PeerTls.Mode mode, Args args) {
        this.target = target;
        this.mode = mode;
        this.args = args;
    }

    /**
     * A connection to be set up further.
     *
     * @param address host and port; refused with {@link IllegalArgumentException} when it is anything else
     */
    @SuppressWarnings("deprecation") // Its successor is a registry that the whole process shares.
    static NettyChannelBuilder connectionTo(String address, PeerTls tls) {
        return NettyChannelBuilder.forTarget(Provider.SCHEME + ":///", PeerSecurity.credentials(tls))
                .nameResolverFactory(new Provider(HostPort.parse(address), tls.mode()))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS);
    }

    @Override
    public String getServiceAuthority() {
        return target.host() + ":" + target.port();
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        if (!isChecking) {
            isChecking = true;
            Objects.requireNonNull(args.getOffloadExecutor(), "channels have one")
                    .execute(this::check);
        }
    }

    private void check() {
        StatusOr<List<EquivalentAddressGroup>> found = find();
        args.getSynchronizationContext().execute(() -> {
            isChecking = false;
            if (listener != null) {
                listener.onResult2(
                        ResolutionResult.newBuilder().setAddressesOrError(found).build());
            }
        });
    }

    private StatusOr<List<EquivalentAddressGroup>> find() {
        try {
            return StatusOr.fromValue(PeerSecurity.ways(
                    mode,
                    Stream.of(target.addresses())
                            .map(host -> new InetSocketAddress(host, target.port()))
                            .toList()));
        } catch (UnknownHostException e) {
            return StatusOr.fromStatus(
                    Status.UNAVAILABLE.withDescription("the host " + target.host() + " is not known"));
        }
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private static final class Provider extends NameResolverProvider {
        private static final String SCHEME = "member";

        private final HostPort target;
        private final PeerTls.Mode mode;

        Provider(HostPort target, PeerTls.Mode mode) {
            this.target = target;
            this.mode = mode;
        }

        @Override
        public NameResolver newNameResolver(URI unused, Args args) {
            return new PeerResolver(target, mode, args);
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        protected boolean isAvailable() {
            return true;
        }

        @Override
        protected int priority() {
            return 5;
        }
    }
}
