package io.grove.server.peer;

import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grpc.ManagedChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One connection to each other member, opened when it is first needed. Names are resolved again after each failure.
 * Connections to removed members stay, unused, until shutdown, because there are few.
 */
final class PeerChannels {
    private final long keepAliveMs;
    private final Function<MemberId, Member> directory;
    private final PeerDialer dialer;
    private final Map<Member, ManagedChannel> channels = new ConcurrentHashMap<>();

    PeerChannels(long keepAliveMs, Function<MemberId, Member> directory, PeerDialer dialer) {
        this.keepAliveMs = keepAliveMs;
        this.directory = directory;
        this.dialer = dialer;
    }

    /**
     * The connection to a member. A failed connection is retried immediately, because the caller controls the backoff.
     */
    ManagedChannel to(MemberId member) {
        ManagedChannel channel = channels.computeIfAbsent(directory.apply(member), this::open);
        channel.resetConnectBackoff();
        return channel;
    }

    private ManagedChannel open(Member member) {
        return dialer.open(
                member.peerAddress(),
                options -> options.directExecutor()
                        .keepAliveTime(keepAliveMs, TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(keepAliveMs, TimeUnit.MILLISECONDS));
    }

    void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
