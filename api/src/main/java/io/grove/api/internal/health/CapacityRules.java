package io.grove.api.internal.health;

import static io.grove.api.internal.health.Diagnosis.id;

import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.Capacity;
import io.grove.api.v1.GetStatusResponse;
import java.util.List;
import java.util.stream.Stream;

/** Checks the members' capacity for watches and connections. */
final class CapacityRules {
    /**
     * The share of one member's limit from which the ensemble's load causes a warning. It is just below two thirds,
     * from where a member rejects new watches of one tenant at one client address, to keep capacity for other clients.
     */
    static final double ENSEMBLE_SHARE_MAX = 0.6;

    /**
     * The share of a member's limit that is treated as usable after a failover: clients do not spread evenly, and no
     * single client or address may use all of a limit.
     */
    private static final double USABLE_SHARE = 0.9;

    private static final String NEAR_LIMIT = "GroveCapacityNearLimit";

    private CapacityRules() {}

    /**
     * The wording of warnings about a resource: its name, what is rejected at its limit, and which setting to raise.
     */
    private record Resource(String name, String demand, String remedy) {
        static Resource of(Capacity capacity) {
            return switch (capacity.getResource()) {
                case "connections" -> new Resource("connections", "sessions", "GROVE_HEAP and the open file limit");
                case "watches_bytes" ->
                    new Resource("watches", "watches", "GROVE_HEAP, or watches.bytes.max if it is set,");
                case "watch_streams" -> new Resource("watch streams", "watch streams", "sessions.max");
                case "connections_per_address" ->
                    new Resource("connections from one address", "connections", "connections.per.address.max");
                case "streams_per_address" ->
                    new Resource("streams from one address", "streams", "streams.per.address.max");
                default -> new Resource(capacity.getResource(), "clients", "the limit");
            };
        }

        Next next() {
            return Next.change("raise " + remedy + " on all members, unless a client leaks " + demand);
        }
    }

    /**
     * Warns about each resource for which a member could not serve the clients of all members. Nothing spreads clients
     * evenly, so after a rolling restart it may have them all.
     */
    static Stream<Finding> nearLimit(GetStatusResponse status) {
        return status.getCapacitiesList().stream()
                .filter(capacity -> capacity.getEnsembleShare() >= ENSEMBLE_SHARE_MAX)
                .map(capacity -> {
                    Resource resource = Resource.of(capacity);
                    String sentence = capacity.getUsed() < capacity.getAdmissionLimit()
                            ? " would use " + Math.round(100 * capacity.getEnsembleShare()) + "% of its capacity for "
                                    + resource.name() + " if all clients moved to it, and could then reject new "
                            : " has no capacity for more " + resource.name() + ", and rejects new ";
                    return new Finding(
                            NEAR_LIMIT, Severity.WARNING, id(status) + sentence + resource.demand(), resource.next());
                });
    }

    /** Warns about each resource of the stopped member for which the other members have too little free capacity. */
    static Stream<Finding> shortages(GetStatusResponse stopped, List<GetStatusResponse> others) {
        return stopped.getCapacitiesList().stream()
                .filter(capacity -> !fits(capacity, others))
                .map(Resource::of)
                .map(resource -> new Finding(
                        NEAR_LIMIT,
                        Severity.WARNING,
                        "the other members have no room for the " + resource.name() + " of " + id(stopped)
                                + ", so some of its clients would be locked out",
                        resource.next()));
    }

    /** Whether the others have enough free capacity in total, or one of them for all clients, who share paths. */
    private static boolean fits(Capacity moving, List<GetStatusResponse> members) {
        List<Capacity> others = members.stream()
                .flatMap(member -> member.getCapacitiesList().stream())
                .filter(capacity -> capacity.getResource().equals(moving.getResource()))
                .toList();
        long free = others.stream()
                .mapToLong(capacity -> Math.max(0, Math.round(USABLE_SHARE * capacity.getLimit()) - capacity.getUsed()))
                .sum();
        // The share is that of the stopped member, because a voter's share omits the clients of listeners.
        double all = moving.getEnsembleShare() * moving.getLimit();
        return moving.getUsed() <= free
                || (all > 0 && others.stream().anyMatch(capacity -> all <= USABLE_SHARE * capacity.getLimit()));
    }
}
