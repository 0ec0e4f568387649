package io.grove.server.endpoint.grpc;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.AddressLimit;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.security.PasswordGuard;
import io.grove.server.shares.Reserves;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits the resources of each client address at this endpoint: connections, streams (all long-lived calls, including
 * {@code Lock} and {@code Poll}), and the calls of one connection. Excess calls are rejected with OVERLOADED before
 * they are read.
 *
 * <p>A connection is counted from its first call until it ends. A connection beyond the limit stays open, since a
 * disconnected client would immediately reconnect, but each of its calls is rejected until other connections of its
 * address have ended.
 *
 * <p>Calls of clients that reconnect may exceed the limits, see {@link AddressLimit}. Where only the first message
 * shows whether a client reconnects, the call is counted, and its service decides with {@link #admit}.
 *
 * <p>Thread-safe; no other lock is taken under its lock.
 */
final class ClientLimits extends ServerTransportFilter implements ServerInterceptor {
    private static final Attributes.Key<Connection> CONNECTION = Attributes.Key.create("connection");

    private static final Context.Key<Excess> EXCESS = Context.key("excess");

    /** The calls that continue an existing session. */
    private static final Set<String> CONTINUING = names(
            SessionServiceGrpc.getHeartbeatMethod(),
            SessionServiceGrpc.getKeepAliveMethod(),
            SessionServiceGrpc.getWriteMethod(),
            SessionServiceGrpc.getCloseSessionMethod(),
            LockServiceGrpc.getLockMethod(),
            LockServiceGrpc.getUnlockMethod());

    /** The calls whose service calls {@link #admit}. */
    private static final Set<String> UNDECIDED = names(
            SessionServiceGrpc.getConnectMethod(), WatchServiceGrpc.getWatchMethod(), WatchServiceGrpc.getPollMethod());

    /**
     * Health checks, which may exceed the limits as reconnects do. A proxy whose health checks were rejected after a
     * failover would drop the remaining members, too.
     */
    private static final Set<String> PROBES =
            names(HealthGrpc.getCheckMethod(), HealthGrpc.getWatchMethod(), ClusterServiceGrpc.getGetStatusMethod());

    /**
     * The retry delay suggested after a rejected connection or stream. Both are long-lived, so an earlier retry would
     * rarely succeed.
     */
    private static final long RETRY_AFTER_MS = 1_000;

    private static final long CALL_RETRY_AFTER_MS = 100;

    private final AddressLimit connectionsPerAddressMax;
    private final AddressLimit streamsPerAddressMax;
    private final AddressLimit callsPerConnectionMax;
    private final ServerMeters meters;

    // Guarded by this object.
    private final Map<String, Address> addresses = new HashMap<>();

    /** The resources of one address. Guarded by the limits' lock. */
    private static final class Address {
        int connections;
        int streams;
    }

    /** One connection. Guarded by the limits' lock, except for the volatile field. */
    private static final class Connection {
        final String address;
        boolean hasSlot;
        /**
         * Whether the connection stays counted between calls. A rejected client's connection does not, or it would use
         * up the capacity kept for the clients of failed members.
         */
        volatile boolean isAdmitted;

        int calls;

        Connection(String address) {
            this.address = address;
        }
    }

    /** A call beyond the limits for new demand, and the rejection that it gets unless its client reconnects. */
    private record Excess(Connection connection, Rejection rejection) {}

    ClientLimits(GroveConfig config, ServerMeters meters) {
        connectionsPerAddressMax = new AddressLimit(config.get(Settings.CONNECTIONS_PER_ADDRESS_MAX));
        streamsPerAddressMax = new AddressLimit(config.get(Settings.STREAMS_PER_ADDRESS_MAX));
        callsPerConnectionMax = new AddressLimit(config.get(Settings.CALLS_PER_CONNECTION_MAX));
        this.meters = meters;
    }

    /** Adds the streams of the busiest address to the member's reported capacities. */
    void report(Reserves reserves) {
        streamsPerAddressMax.report(reserves, Reserves.STREAMS_PER_ADDRESS, this::streamsOfBusiestAddress);
    }

    private synchronized long streamsOfBusiestAddress() {
        return addresses.values().stream()
                .mapToInt(address -> address.streams)
                .max()
                .orElse(0);
    }

    private static Set<String> names(MethodDescriptor<?, ?>... methods) {
        return Stream.of(methods).map(MethodDescriptor::getFullMethodName).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Decides on the current call when its first message is known.
     *
     * @param isReconnect whether it attaches to a session or resumes a watch
     * @throws RejectedException if it is new demand beyond the limits
     */
    static void admit(boolean isReconnect) {
        Excess excess = EXCESS.get();
        if (excess == null) {
            return;
        }
        if (!isReconnect) {
            throw new RejectedException(excess.rejection());
        }
        excess.connection().isAdmitted = true;
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        SocketAddress remote = attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        String address = remote instanceof InetSocketAddress known && known.getAddress() != null
                ? known.getAddress().getHostAddress()
                : String.valueOf(remote);
        return attributes.toBuilder()
                .set(CONNECTION, new Connection(address))
                .set(CredentialCalls.CONNECTION, new PasswordGuard.Connection())
                .build();
    }

    @Override
    public void transportTerminated(Attributes attributes) {
        // The attributes are null if the connection broke before it was ready.
        Connection connection = attributes == null ? null : attributes.get(CONNECTION);
        if (connection != null) {
            ended(connection);
        }
    }

    @Override
    public <T, R> ServerCall.Listener<T> interceptCall(
            ServerCall<T, R> call, Metadata headers, ServerCallHandler<T, R> next) {
        Connection connection = call.getAttributes().get(CONNECTION);
        if (connection == null) {
            return next.startCall(call, headers);
        }
        boolean isStream = WaitingCalls.isLongLived(call.getMethodDescriptor());
        String method = call.getMethodDescriptor().getFullMethodName();
        Rejection ifNew = enter(connection, isStream, false);
        Rejection rejection = ifNew != null && mayExceed(method) ? enter(connection, isStream, true) : ifNew;
        if (rejection != null) {
            return rejected(call, rejection);
        }
        try {
            if (ifNew == null || CONTINUING.contains(method)) {
                connection.isAdmitted = true;
                return new Counted<>(next.startCall(call, headers), connection, isStream);
            }
            Context context = Context.current().withValue(EXCESS, new Excess(connection, ifNew));
            return new Counted<>(Contexts.interceptCall(context, call, headers, next), connection, isStream);
        } catch (RuntimeException | Error bug) {
            leave(connection, isStream);
            throw bug;
        }
    }

    private static boolean mayExceed(String method) {
        return CONTINUING.contains(method) || UNDECIDED.contains(method) || PROBES.contains(method);
    }

    private <T, R> ServerCall.Listener<T> rejected(ServerCall<T, R> call, Rejection rejection) {
        Overloads.count(meters, rejection);
        StatusRuntimeException exception = ErrorMapping.toException(rejection);
        call.close(exception.getStatus(), Objects.requireNonNullElseGet(exception.getTrailers(), Metadata::new));
        return new ServerCall.Listener<>() {};
    }

    /** Admits a call, or returns the rejection. */
    private synchronized @Nullable Rejection enter(Connection connection, boolean isStream, boolean mayBeReconnect) {
        Address address = addresses.computeIfAbsent(connection.address, name -> new Address());
        Rejection rejection = check(connection, address, isStream, mayBeReconnect);
        if (rejection != null) {
            return rejection;
        }
        if (!connection.hasSlot) {
            connection.hasSlot = true;
            address.connections++;
        }
        connection.calls++;
        address.streams += isStream ? 1 : 0;
        return null;
    }

    private @Nullable Rejection check(
            Connection connection, Address address, boolean isStream, boolean mayBeReconnect) {
        int otherConnections = address.connections - (connection.hasSlot ? 1 : 0);
        if (!connection.isAdmitted && connectionsPerAddressMax.isReached(otherConnections, mayBeReconnect)) {
            return Rejection.overloaded(
                    Overload.CONNECTIONS,
                    "there are " + otherConnections + " connections from " + connection.address
                            + ", which is the limit",
                    RETRY_AFTER_MS);
        }
        if (isStream && streamsPerAddressMax.isReached(address.streams, mayBeReconnect)) {
            return Rejection.overloaded(
                    Overload.STREAMS,
                    "there are " + address.streams + " streams to " + connection.address + ", which is the limit",
                    RETRY_AFTER_MS);
        }
        return callsPerConnectionMax.isReached(connection.calls, mayBeReconnect)
                ? Rejection.overloaded(
                        Overload.CALLS,
                        "the connection has " + connection.calls + " calls, which is the limit",
                        CALL_RETRY_AFTER_MS)
                : null;
    }

    private synchronized void leave(Connection connection, boolean isStream) {
        connection.calls--;
        if (isStream) {
            Address address = known(connection);
            address.streams--;
            forgetIfIdle(connection, address);
        }
        if (connection.calls == 0 && !connection.isAdmitted) {
            ended(connection);
        }
    }

    private synchronized void ended(Connection connection) {
        if (connection.hasSlot) {
            connection.hasSlot = false;
            Address address = known(connection);
            address.connections--;
            forgetIfIdle(connection, address);
        }
    }

    private Address known(Connection connection) {
        return Objects.requireNonNull(addresses.get(connection.address), "an address that holds something");
    }

    private void forgetIfIdle(Connection connection, Address address) {
        if (address.connections == 0 && address.streams == 0) {
            addresses.remove(connection.address);
        }
    }

    /** Releases the call when it is over, which gRPC reports once, in one of two ways. */
    private final class Counted<T> extends SimpleForwardingServerCallListener<T> {
        private final Connection connection;
        private final boolean isStream;

        Counted(ServerCall.Listener<T> listener, Connection connection, boolean isStream) {
            super(listener);
            this.connection = connection;
            this.isStream = isStream;
        }

        @Override
        public void onComplete() {
            leave(connection, isStream);
            super.onComplete();
        }

        @Override
        public void onCancel() {
            leave(connection, isStream);
            super.onCancel();
        }
    }
}
