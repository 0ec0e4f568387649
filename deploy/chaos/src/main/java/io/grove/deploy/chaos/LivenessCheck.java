package io.grove.deploy.chaos;

import io.grove.deploy.chaos.environment.Theme;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the write outage during one or more simultaneous faults with the {@link WriteBound}. A member belongs
 * to the intact majority if no fault impairs it, and it had recovered from the previous fault. Times are values of
 * {@link System#nanoTime}.
 */
final class LivenessCheck {
    private final Acknowledgements acknowledgements;
    private final List<String> ids;
    private final List<String> recovered;

    /**
     * Notes which members have recovered, so it must be called before the faults are injected.
     *
     * @param ids all members
     * @param curedNanos when the previous fault ended
     */
    LivenessCheck(Acknowledgements acknowledgements, List<String> ids, long curedNanos) {
        this.acknowledgements = acknowledgements;
        this.ids = List.copyOf(ids);
        this.recovered = ids.stream()
                .filter(id -> acknowledgements.firstAfter(id, curedNanos).isPresent())
                .toList();
    }

    boolean haveAllRecovered() {
        return recovered.size() == ids.size();
    }

    /**
     * The longest allowed write outage for faults that began at {@code nanos}, given when each member's process
     * started, and the longest round trip between members.
     */
    Duration bound(List<Nemesis.Harm> harms, Map<String, Long> startNanos, Duration roundTrip, long nanos) {
        Duration syncTime = harms.stream()
                .map(Nemesis.Harm::syncTime)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        Duration transfer = harms.stream().map(Nemesis.Harm::transfer).reduce(Duration.ZERO, Duration::plus);
        boolean hasStartTimeout =
                ids.stream().anyMatch(id -> hasStartTimeout(id, startNanos.getOrDefault(id, nanos), nanos));
        long impairing =
                harms.stream().filter(harm -> !harm.impaired().isEmpty()).count();
        return WriteBound.of(syncTime, roundTrip, transfer, hasStartTimeout, impairing);
    }

    private boolean hasStartTimeout(String id, long startNanos, long nanos) {
        long firstWrite = acknowledgements.firstAfter(id, startNanos).orElse(nanos);
        return nanos - startNanos
                <= WriteBound.startTimeoutEnd(Duration.ofNanos(firstWrite - startNanos))
                        .toNanos();
    }

    /** Whether the faults leave an intact majority, which has acknowledged no write since this time. */
    boolean lacksWrite(List<Nemesis.Harm> harms, long sinceNanos) {
        List<String> intact = intactMajority(harms);
        return !intact.isEmpty()
                && intact.stream()
                        .allMatch(id ->
                                acknowledgements.firstAfter(id, sinceNanos).isEmpty());
    }

    /** The intact members; empty if they are no majority. */
    private List<String> intactMajority(List<Nemesis.Harm> harms) {
        List<String> intact = recovered.stream()
                .filter(id -> harms.stream().noneMatch(harm -> harm.impaired().contains(id)))
                .toList();
        // A campaign adds at most one listener to an odd number of voters, so a majority of all members includes a
        // majority of the voters.
        return intact.size() > ids.size() / 2 ? intact : List.of();
    }

    /** The outage in the interval for which the faults lasted; empty if they left no intact majority. */
    Optional<Outage> outage(List<Nemesis.Harm> harms, Duration bound, long fromNanos, long toNanos) {
        List<String> intact = intactMajority(harms);
        if (intact.isEmpty()) {
            return Optional.empty();
        }
        Theme theme = harms.size() == 1 ? harms.getFirst().theme() : Theme.MIXED;
        // For the fault that drops connections, each member is checked separately; otherwise the leader's own writes
        // would hide the followers' outages.
        List<List<String>> groups =
                theme == Theme.CONNECTIONS ? intact.stream().map(List::of).toList() : List.of(intact);
        return groups.stream()
                .map(group -> new Outage(theme, group, acknowledgements.longestGap(group, fromNanos, toNanos), bound))
                .max(Comparator.comparing(Outage::length));
    }
}
