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
 * The connections that the calls of a {@link UnaryCaller} share, one for each address. A connection on which a call has
 * failed is replaced: behind the same address a balancer or a name may lead to another member by now, and gRPC by
 * itself would connect again less and less often. Used on the loop.
 */
final class SharedChannels {
    /** The least time between two connections to an address, however many calls fail. */
    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long CONNECT_FIRST_MS = 3_000;
    private static final long CONNECT_MAX_MS = 24_000;

    private final Channels channels;
    private final Loop loop;
    private final MemberRotation rotation;
    private final Map<MemberAddress, Connection> connections = new HashMap<>();

    /** The name of the ensemble at the configured addresses; no address is learned before it is known. */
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

        /** Ends the calls that wait for a host that does not answer, long before the kernel would. */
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

        /** Passes the channel on, unless a learned address turns out not to lead to this ensemble. */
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

        /** A call has failed; returns the reason to report. */
        StreamEnd failed(StreamEnd end) {
            switch (end.error().reason()) {
                case REQUEST_TIMEOUT, TLS_FAILED, NO_LEADER, STALE_READ_REFUSED -> hasFailed = true;
                default -> {} // Another connection would get the same answer.
            }
            return wasTooSlow ? StreamEnd.ofNetwork("could not be reached in time") : end;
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
            present.channel.shutdown(); // Calls and scans that run on it continue.
        }
        return connections.computeIfAbsent(member, Connection::new);
    }

    /** The current member has named all members. */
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

    /** Ends the connections; those that were replaced end with the loop. */
    void close() {
        connections.values().forEach(connection -> connection.channel.shutdownNow());
    }
}
