package io.grove.client.grpc;

import com.google.common.util.concurrent.MoreExecutors;
import io.grove.client.recipe.ServiceDirectory;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Resolves the addresses of one service for one channel. */
final class ServiceResolver extends NameResolver {
    private final ServiceDirectory directory;
    private final String service;
    private final Executor lookups;
    private Runnable end = () -> {};
    private volatile boolean isKnown;
    private volatile boolean isShutdown;

    /** @param blocking runs the DNS lookups, which may block */
    ServiceResolver(ServiceDirectory directory, String service, @Nullable Executor blocking) {
        this.directory = directory;
        this.service = service;
        this.lookups = MoreExecutors.newSequentialExecutor(blocking == null ? Runnable::run : blocking);
    }

    @Override
    public String getServiceAuthority() {
        return service;
    }

    @Override
    public void start(Listener2 listener) {
        end = directory.watch(service, found -> {
            isKnown = true;
            lookups.execute(() -> listener.onResult(result(found)));
        });
        var _ = directory.loaded().exceptionally(failure -> {
            if (!isShutdown) {
                lookups.execute(() -> report(listener, failure));
            }
            return null;
        });
    }

    /**
     * Reports to gRPC that the service directory could not be loaded, unless it has recovered or the resolver was shut
     * down since.
     */
    private void report(Listener2 listener, Throwable failure) {
        if (!isKnown && !isShutdown) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            listener.onError(Status.UNAVAILABLE
                    .withDescription("services are not known: " + cause.getMessage())
                    .withCause(cause));
        }
    }

    private ResolutionResult result(List<InetSocketAddress> found) {
        List<EquivalentAddressGroup> addresses = found.stream()
                .map(address -> new InetSocketAddress(address.getHostString(), address.getPort()))
                .filter(address -> !address.isUnresolved())
                .map(EquivalentAddressGroup::new)
                .toList();
        String whyEmpty = found.isEmpty()
                ? "no instance of " + service + " is running"
                : "no host name of " + service + " can be resolved, such as "
                        + found.getFirst().getHostString();
        return ResolutionResult.newBuilder()
                .setAddressesOrError(
                        addresses.isEmpty()
                                ? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(whyEmpty))
                                : StatusOr.fromValue(addresses))
                .build();
    }

    @Override
    public void shutdown() {
        isShutdown = true;
        end.run();
    }
}
