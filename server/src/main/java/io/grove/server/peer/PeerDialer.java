package io.grove.server.peer;

import io.grove.replication.Baseline;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.Recognition;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to peer ports. Each call begins with an {@link IdentityHandshake} for the member listed at that
 * address. After a mismatch or a timeout, the next call resolves the name again, and uses a new connection.
 * Thread-safe.
 */
public final class PeerDialer {
    private final PeerTls tls;
    private final PeerRoute route;
    private final Supplier<Recognition> recognition;

    /** {@code recognition} must be available by the first call. */
    public PeerDialer(PeerTls tls, PeerRoute route, Supplier<Recognition> recognition) {
        this.tls = tls;
        this.route = route;
        this.recognition = recognition;
    }

    /**
     * Opens a connection, which the caller must close.
     *
     * @param address host and port; rejected with {@link IllegalArgumentException} when it is anything else
     */
    ManagedChannel open(String address, UnaryOperator<NettyChannelBuilder> options) {
        CompletableFuture<ManagedChannel> channel = new CompletableFuture<>();
        Reconnector reconnector = new Reconnector(channel::join);
        channel.complete(options.apply(PeerTarget.connectionTo(address, tls, route))
                .intercept(new ClientInterceptor() {
                    @Override
                    public <Q, A> ClientCall<Q, A> interceptCall(
                            MethodDescriptor<Q, A> method, CallOptions given, Channel next) {
                        return new HandshakingCall<>(
                                next.newCall(method, given),
                                address,
                                PeerHandshakeInterceptor.isOpen(method),
                                reconnector);
                    }
                })
                .build());
        return channel.join();
    }

    /** The check of the other members' releases. */
    Baseline baseline() {
        return recognition.get().baseline();
    }

    private final class HandshakingCall<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final Recognition judge = recognition.get();
        private final String address;
        private final boolean isOpen;
        private final Reconnector reconnector;
        private final IdentityHandshake sent;

        HandshakingCall(ClientCall<Q, A> call, String address, boolean isOpen, Reconnector reconnector) {
            super(call);
            this.address = address;
            this.isOpen = isOpen;
            this.reconnector = reconnector;
            this.sent = judge.membership()
                    .all()
                    .filter(member -> member.peerAddress().equals(address))
                    .findFirst()
                    .map(member -> judge.handshake(member.id()))
                    .orElseGet(judge::handshake);
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            headers.put(PeerHandshakeInterceptor.HANDSHAKE, sent.encode());
            super.start(new Responses(listener), headers);
        }

        private final class Responses extends SimpleForwardingClientCallListener<A> {
            /** Why the responding process is rejected, whose responses are then discarded; null if it is not. */
            private @Nullable String rejection;

            Responses(Listener<A> listener) {
                super(listener);
            }

            @Override
            public void onHeaders(Metadata headers) {
                String handshake = headers.get(PeerHandshakeInterceptor.HANDSHAKE);
                if (handshake == null) {
                    reject(judge.baseline().rejectWithoutHandshake(address));
                } else if (judge.recognises(sent, handshake)) {
                    super.onHeaders(headers);
                } else if (isOpen) {
                    reconnector.reconnect();
                    super.onHeaders(headers);
                } else {
                    reject(judge.callFailed(sent, address, handshake));
                }
            }

            private void reject(String reason) {
                rejection = reason;
                cancel("the responding process is rejected", null);
            }

            @Override
            public void onMessage(A message) {
                if (rejection == null) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                String handshake = trailers.get(PeerHandshakeInterceptor.HANDSHAKE);
                if (rejection == null && handshake != null) {
                    rejection = judge.callFailed(sent, address, handshake);
                }
                if (rejection == null) {
                    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                        reconnector.timedOut();
                    }
                    super.onClose(status, trailers);
                    return;
                }
                reconnector.reconnect();
                super.onClose(Status.FAILED_PRECONDITION.withDescription(rejection), trailers);
            }
        }
    }
}
