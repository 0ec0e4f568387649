package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.PeerAddress;
import io.grove.replication.HostPort;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.PeerRoute;
import io.grove.thread.Daemons;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The addresses of the other members. Their names are looked up every few seconds, even on a follower, which seldom
 * connects: it may have to become leader just when DNS is slow. Thread-safe.
 */
final class PeerAddresses {
    private static final long REFRESH_MS = 5_000;

    private final Supplier<Membership> list;
    private final PeerRoute route;
    /** Addresses reported by Ratis, for members that are not yet or no longer in the member list. */
    private final Map<RaftPeerId, RaftPeer> reported = new ConcurrentHashMap<>();

    private final Map<String, List<PeerAddress>> byName = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Daemons.timer("grove-raft-names");

    /** The supplier returns the member list, in which configured addresses take precedence. */
    PeerAddresses(Supplier<Membership> list, PeerRoute route) {
        this.list = list;
        this.route = route;
    }

    void start() {
        ScheduledFuture<?> _ = timer.scheduleWithFixedDelay(this::refresh, 0, REFRESH_MS, TimeUnit.MILLISECONDS);
    }

    private void refresh() {
        list.get().all().flatMap(member -> named(member.raftAddress()).stream()).forEach(address -> {
            var _ = address.refresh();
        });
    }

    /** Records the addresses that Ratis reports. A member's first address is kept, until a later member gets its id. */
    void add(Collection<RaftPeer> peers) {
        peers.forEach(peer -> reported.merge(
                peer.getId(), peer, (first, later) -> Incarnations.of(later) > Incarnations.of(first) ? later : first));
    }

    /** A member's alternative addresses, in the order of {@link PeerRoute#names}. */
    List<PeerAddress> of(RaftPeerId peer) throws IOException {
        return list.get()
                .find(new MemberId(peer.toString()))
                .map(Member::raftAddress)
                .or(() -> Optional.ofNullable(reported.get(peer)).map(RaftPeer::getAddress))
                .map(this::named)
                .orElseThrow(() -> new IOException("the address of " + peer + " is not known"));
    }

    private List<PeerAddress> named(String name) {
        return byName.computeIfAbsent(
                name,
                text -> route.names(HostPort.parse(text)).stream()
                        .map(way -> new PeerAddress(way, HostPort::firstAddress))
                        .toList());
    }

    void close() {
        timer.shutdownNow();
    }
}
