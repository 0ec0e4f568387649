package io.grove.server.endpoint.grpc;

import io.grove.api.v1.ZoneAdvice;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.server.pipeline.stream.SessionStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when a session stream sends the members' addresses to its client. Used by one thread at a time. */
final class MemberAddresses {
    private final Supplier<Membership> membership;
    private final Zones zones;
    private @Nullable Membership sent;
    private volatile String zone = "";

    MemberAddresses(Supplier<Membership> membership, Zones zones) {
        this.membership = membership;
        this.zones = zones;
    }

    /** Sets the client's zone, which is empty for none. May be called from any thread. */
    void setZone(String name) {
        zone = name;
    }

    /** The members in the client's zone, if it has one and may read them. */
    Optional<ZoneAdvice> advice(SessionStream stream) {
        return zone.isEmpty() || !stream.mayReadMembers() ? Optional.empty() : Optional.of(zones.advice(zone));
    }

    /**
     * Returns the members' client addresses, if the stream has not sent them yet and its caller may read them;
     * otherwise an empty list.
     */
    List<String> takeUpdate(SessionStream stream) {
        Membership now = membership.get();
        if (now.equals(sent) || !now.isSettled() || !stream.mayReadMembers()) {
            return List.of();
        }
        sent = now;
        return now.all().map(Member::clientAddress).toList();
    }
}
