package io.grove.server.digest;

import io.grove.replication.MemberId;
import io.grove.server.shares.FailoverReserve.Load;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** What the other members have reported about themselves, to this member or to the leader. Immutable. */
public final class Census {
    static final Census NONE = new Census(Map.of(), Map.of());

    /** What each member reported in the latest periodic digest exchange. */
    private final Map<MemberId, MemberFacts> present;
    /**
     * Each member's last known facts. Limits and zone count even while a member is down, because the member will
     * return.
     */
    private final Map<MemberId, MemberFacts> last;

    private final long stateLimit;
    private final long requestLimit;

    private Census(Map<MemberId, MemberFacts> present, Map<MemberId, MemberFacts> last) {
        this.present = Map.copyOf(present);
        this.last = Map.copyOf(last);
        this.stateLimit = smallest(last, MemberFacts::stateBytesMax);
        this.requestLimit = smallest(last, MemberFacts::requestBytesMax);
    }

    private static long smallest(Map<MemberId, MemberFacts> facts, ToLongFunction<MemberFacts> limit) {
        return facts.values().stream()
                .mapToLong(limit)
                .filter(bytes -> bytes > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the census after a digest exchange, given the current members and what they reported. */
    Census with(Set<MemberId> members, Map<MemberId, MemberFacts> heard) {
        Map<MemberId, MemberFacts> all = new HashMap<>(last);
        all.putAll(heard);
        all.keySet().retainAll(members);
        return new Census(heard, all);
    }

    /** Returns the reports of the given members that responded in the latest digest exchange. */
    Map<MemberId, MemberFacts> presentOf(Set<MemberId> members) {
        return members.stream()
                .filter(present::containsKey)
                .collect(Collectors.toUnmodifiableMap(member -> member, present::get));
    }

    /** The highest feature level that a member supports; 0 if it did not respond in the latest digest exchange. */
    int knownFeatureLevelOf(MemberId member) {
        MemberFacts facts = present.get(member);
        return facts == null ? 0 : facts.knownFeatureLevel();
    }

    /**
     * Whether a member responded in the latest digest exchange, and is ready or has no zone, so that no zone's clients
     * wait for it.
     */
    boolean isSettled(MemberId member) {
        MemberFacts facts = present.get(member);
        return facts != null && (facts.isReady() || facts.zone().isEmpty());
    }

    /** The smallest state size limit; {@link Long#MAX_VALUE} if no member has reported one. */
    long stateLimit() {
        return stateLimit;
    }

    /** The smallest request size limit; {@link Long#MAX_VALUE} if no member has reported one. */
    long requestLimit() {
        return requestLimit;
    }

    /**
     * A member's load of a resource. A member that did not respond in the latest digest exchange has zero usage,
     * because its clients move to the others.
     *
     * @param assumedLimit the limit of a member that has never reported one
     */
    Load loadOf(MemberId member, String resource, long assumedLimit) {
        MemberFacts facts = last.get(member);
        Load load = facts == null ? null : facts.loads().get(resource);
        if (load == null) {
            return new Load(0, assumedLimit);
        }
        return present.containsKey(member) ? load : new Load(0, load.limit());
    }

    /** The last zone that a member has reported; empty for none. */
    public String zoneOf(MemberId member) {
        return Optional.ofNullable(last.get(member)).map(MemberFacts::zone).orElse("");
    }

    /** Whether a member reported in the latest digest exchange that it is ready for the clients of this zone. */
    public boolean serves(MemberId member, String zone) {
        MemberFacts facts = present.get(member);
        return facts != null && facts.isReady() && facts.zone().equals(zone);
    }
}
