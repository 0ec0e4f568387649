package io.grove.comparison.badday;

import java.util.List;
import java.util.Locale;

/** A case in which well-behaved clients run beside other clients' bad day. The cases with elections come last. */
public enum ClientDay {
    /** The control, which also warms up the members. */
    QUIET,
    FROZEN_READS,
    FROZEN_READS_PINGING,
    FROZEN_WATCHES,
    FROZEN_WATCHES_PINGING,
    SLOW_READS,
    FLOOD_READS,
    FLOOD_WRITES,
    FLOOD_WATCHES,
    BURST_WRITES,
    BURST_MULTI,
    RECONNECT_STORM,
    MAJORITY_LOSS,
    /** Longer than a member may keep an idle client whose session it cannot renew. */
    LONG_MAJORITY_LOSS,
    ROLLING_RESTART;

    /** A name such as {@code frozen-reads}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the case itself interrupts the service, whatever the members do. */
    boolean stopsService() {
        return this == MAJORITY_LOSS || this == LONG_MAJORITY_LOSS || this == ROLLING_RESTART;
    }

    /**
     * Whether Grove accepts more of this harm than ZooKeeper has. A ZooKeeper server answers pings by itself, so its
     * clients stay connected even when their sessions are about to expire.
     */
    boolean accepts(Loss loss) {
        return this == LONG_MAJORITY_LOSS
                && (loss == Loss.CONNECTION || loss == Loss.LATCH || loss == Loss.NATIVE_LOCK);
    }

    /** See {@link CaseNames#matching}. */
    public static List<ClientDay> matching(List<String> names) {
        return CaseNames.matching(names, List.of(values()), ClientDay::label);
    }
}
