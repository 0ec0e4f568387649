package io.grove.client.internal;

import io.grove.client.MemberAddress;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds hosts for gRPC whose names it refuses, as they may not stand in a URI: {@code stack_grove_1}, for one, which is
 * how Compose calls a container.
 */
final class HostResolver extends NameResolver {
    private final MemberAddress target;
    private final Args args;

    // Both of the channel's own context.
    private @Nullable Listener2 listener;
    private boolean isChecking;

    private HostResolver(MemberAddress target, Args args) {
        this.target = target;
        this.args = args;
    }

    /** A connection to be set up further. */
    @SuppressWarnings("deprecation") // Its successor is a registry that the whole process shares.
    static NettyChannelBuilder connectionTo(MemberAddress member) {
        if (NetUtil.isValidIpV4Address(member.host())) {
            // There is nothing to look up, so gRPC need not wake another thread for it.
            return NettyChannelBuilder.forAddress(member.host(), member.port()).offloadExecutor(Runnable::run);
        }
        try {
            return NettyChannelBuilder.forAddress(member.host(), member.port());
        } catch (IllegalArgumentException notForUris) {
            return NettyChannelBuilder.forTarget(Provider.SCHEME + ":///").nameResolverFactory(new Provider(member));
        }
    }

    /** Without the port: gRPC would take it for a part of such a name when it looks at the member's certificate. */
    @Override
    public String getServiceAuthority() {
        return target.host();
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
            return StatusOr.fromValue(Stream.of(InetAddress.getAllByName(target.host()))
                    .map(host -> new EquivalentAddressGroup(new InetSocketAddress(host, target.port())))
                    .toList());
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

        private final MemberAddress target;

        Provider(MemberAddress target) {
            this.target = target;
        }

        @Override
        public NameResolver newNameResolver(URI unused, Args args) {
            return new HostResolver(target, args);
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
