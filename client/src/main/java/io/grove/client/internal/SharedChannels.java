package io.grove.client.internal;

import io.grove.client.MemberAddress;
import io.grove.client.internal.transport.Channels;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.MemberRotation;
import io.grove.client.internal.transport.StreamEnd;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The connections that the calls of a {@link UnaryCaller} share, one for each address. A connection is replaced after a
 * call on it fails: a load balancer or DNS name may now lead to another member, and gRPC alone would reconnect with
 * increasing backoff. Use on the event loop.
 */
final class SharedChannels {
    /** The minimum time between two connections to an address, however many calls fail. */
    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long CONNECT_FIRST_MS = 3_000;
    private static final long CONNECT_MAX_MS = 24_000;

    private final Channels channels;
    private final Loop loop;
    private final MemberRotation rotation;
    private final Map<MemberAddress, Connection> connections = new HashMap<>();

    /** The ensemble name at the configured addresses. Discovered addresses are not used until it is known. */
    private String cluster = "";

    /** A connection to one address. */
    final class Connection {
        private final MemberAddress member;
        private final ManagedChannel channel;
        private final long sinceNanos = loop.nowNanos();
        private boolean isOfOwnEnsemble;
        private boolean hasFailed;
        private boolean wasTooSlow;

        private Connection(MemberAddress member) {
            this.member = member;
            this.channel = channels.to(member);
            this.isOfOwnEnsemble = rotation.isConfigured(member);
            limitConnecting();
        }

        /** Sets a connect timeout, which fails the calls to an unresponsive host long before the kernel would. */
        private void limitConnecting() {
            cancelWhenConnected(loop.after(rotation.limitMs(CONNECT_FIRST_MS, CONNECT_MAX_MS), () -> {
                wasTooSlow = true;
                rotation.timedOut();
                connections.remove(member, this);
                channel.shutdownNow();
            }));
        }

        private void cancelWhenConnected(Loop.Timer limit) {
            ConnectivityState state = channel.getState(false);
            if (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
                channel.notifyWhenStateChanged(state, () -> cancelWhenConnected(limit));
            } else {
                limit.cancel();
            }
        }

        /**
         * Passes the channel to {@code usable}, unless a discovered address turns out not to belong to this ensemble.
         */
        void use(Consumer<Channel> usable, Consumer<StreamEnd> failed) {
            if (isOfOwnEnsemble) {
                usable.accept(channel);
                return;
            }
            ClusterName.ask(channel, loop, name -> {
                if (name.equals(cluster)) {
                    isOfOwnEnsemble = true;
                    usable.accept(channel);
                } else {
                    failed.accept(name.isEmpty() ? StreamEnd.ofNetwork("has not answered") : StreamEnd.ofForeign(name));
                }
            });
        }

        /** Records that a call has failed, and returns the reason to report. */
        StreamEnd failed(StreamEnd end) {
            switch (end.error().reason()) {
                case REQUEST_TIMEOUT, TLS_FAILED, NO_LEADER, STALE_READ_REFUSED -> hasFailed = true;
                default -> {} // Keeps the connection: a new one would get the same response.
            }
            return wasTooSlow ? StreamEnd.ofNetwork("has not responded in time") : end;
        }
    }

    SharedChannels(Channels channels, Loop loop, MemberRotation rotation) {
        this.channels = channels;
        this.loop = loop;
        this.rotation = rotation;
    }

    /** The connection for the next call to this address. */
    Connection to(MemberAddress member) {
        Connection present = connections.get(member);
        if (present != null && present.hasFailed && loop.nowNanos() - present.sinceNanos >= RENEWAL_NANOS) {
            connections.remove(member);
            present.channel.shutdown(); // Calls and scans in progress on the old connection continue.
        }
        return connections.computeIfAbsent(member, Connection::new);
    }

    /** Handles the member list that the current member has returned. */
    void learned(List<MemberAddress> members) {
        if (cluster.isEmpty()) {
            ClusterName.ask(to(rotation.current()).channel, loop, name -> {
                if (!name.isEmpty()) {
                    cluster = name;
                    rotation.learned(members);
                }
            });
        } else {
            rotation.learned(members);
        }
    }

    /** Closes the connections. Connections that were replaced are closed when the event loop stops. */
    void close() {
        connections.values().forEach(connection -> connection.channel.shutdownNow());
    }
}
