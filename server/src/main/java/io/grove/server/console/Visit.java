package io.grove.server.console;

import io.grove.server.http.HttpRequestHead;
import io.grove.server.shares.Owner;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A request that has passed the {@link Entrance}.
 * @param request the request's head
 * @param connection the connection's attributes, as the services know them
 * @param loop the connection's event loop
 * @param login the user's login; null if nobody is logged in
 * @param departure completes when the browser has closed the connection, or the exchange has ended
 * @param body the request's body, empty if there is none
 */
record Visit(
        HttpRequestHead request,
        Attributes connection,
        EventLoop loop,
        @Nullable Login login,
        CompletableFuture<Void> departure,
        String body) {

    Visit with(String content) {
        return new Visit(request, connection, loop, login, departure, content);
    }

    /** Returns a query parameter's value, or {@code otherwise} if it is missing. */
    String parameter(String name, String otherwise) {
        List<String> values =
                new QueryStringDecoder(request.target()).parameters().get(name);
        return values == null || values.isEmpty() ? otherwise : values.getFirst();
    }

    /** Runs a task on the connection's event loop. */
    void later(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            // The member is stopping, so the connection is closed too.
        }
    }

    /** The client's IP address. */
    String address() {
        return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
                        && remote.getAddress() != null
                ? remote.getAddress().getHostAddress()
                : "";
    }

    /** The client to which this request's resources are charged. */
    Owner owner() {
        return new Owner(
                address(),
                login == null ? "" : login.user(),
                Objects.requireNonNullElse(connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), Owner.ANY_CONNECTION));
    }

    /** Whether the browser uses TLS, to this member or to a proxy that reports it. */
    boolean isEncrypted() {
        return connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null
                || "https".equalsIgnoreCase(request.header("x-forwarded-proto"));
    }
}
