package io.grove.client.internal;

import io.grove.client.MemberAddress;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Finds hosts for gRPC by {@link HostLookup}, in the order of {@link AddressTurns}. It also takes names that gRPC
 * refuses because a URI may not contain them, such as {@code stack_grove_1} of a container of Compose.
 */
final class HostResolver extends NameResolver {
    private static final HostLookup LOOKUP = new HostLookup(InetAddress::getAllByName, HostsFile.ofProcess());

    private final MemberAddress target;
    private final AddressTurns turns;
    private final Args args;

    // Both of the channel's own context.
    private @Nullable Listener2 listener;
    private boolean isChecking;

    private HostResolver(MemberAddress target, AddressTurns turns, Args args) {
        this.target = target;
        this.turns = turns;
        this.args = args;
    }

    /** A connection to be set up further. */
    @SuppressWarnings("deprecation") // Its successor is a registry that the whole process shares.
    static NettyChannelBuilder connectionTo(MemberAddress member, AddressTurns turns) {
        if (NetUtil.isValidIpV4Address(member.host())) {
            // There is nothing to look up, so gRPC need not wake another thread for it.
            return NettyChannelBuilder.forAddress(member.host(), member.port()).offloadExecutor(Runnable::run);
        }
        if (member.host().indexOf(':') >= 0 && fitsUri(member)) {
            return NettyChannelBuilder.forAddress(member.host(), member.port());
        }
        return NettyChannelBuilder.forTarget(Provider.SCHEME + ":///").nameResolverFactory(new Provider(member, turns));
    }

    private static boolean fitsUri(MemberAddress member) {
        try {
            return new URI(null, null, member.host(), member.port(), null, null, null).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** gRPC would take the port for a part of a name that fits no URI, when it looks at the member's certificate. */
    @Override
    public String getServiceAuthority() {
        return fitsUri(target) ? target.toString() : target.host();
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
            threads().execute(this::check);
        }
    }

    private Executor threads() {
        return Objects.requireNonNull(args.getOffloadExecutor(), "channels have one");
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
            SocketAddress proxied = fitsUri(target)
                    ? args.getProxyDetector().proxyFor(InetSocketAddress.createUnresolved(target.host(), target.port()))
                    : null;
            if (proxied != null) {
                return StatusOr.fromValue(List.of(new EquivalentAddressGroup(proxied)));
            }
            List<InetAddress> found = LOOKUP.find(target.host(), ThreadLoop.clockNanos(), threads());
            if (found.isEmpty()) {
                return unavailable("is not known");
            }
            return StatusOr.fromValue(turns.next(target, found).stream()
                    .map(host -> new EquivalentAddressGroup(new InetSocketAddress(host, target.port())))
                    .toList());
        } catch (IOException e) {
            return unavailable("has a proxy that can't be used: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unavailable("was not looked up");
        } catch (RejectedExecutionException channelHasEnded) {
            return unavailable("was not looked up");
        }
    }

    private StatusOr<List<EquivalentAddressGroup>> unavailable(String why) {
        return StatusOr.fromStatus(Status.UNAVAILABLE.withDescription("the host " + target.host() + " " + why));
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private static final class Provider extends NameResolverProvider {
        private static final String SCHEME = "member";

        private final MemberAddress target;
        private final AddressTurns turns;

        Provider(MemberAddress target, AddressTurns turns) {
            this.target = target;
            this.turns = turns;
        }

        @Override
        public NameResolver newNameResolver(URI unused, Args args) {
            return new HostResolver(target, turns, args);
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
