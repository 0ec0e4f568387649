package io.grove.deploy.chaos;

import java.time.Duration;

/** The longest write outage that the guarantees allow while a majority of voters can exchange and sync log entries. */
final class WriteBound {
    /** The default of {@code election.timeout.max}, with which the members of a campaign run. */
    private static final Duration ELECTION_TIMEOUT_MAX = Duration.ofMillis(800);

    private static final int ELECTION_TIMEOUTS = 5;
    private static final int SYNCS = 20;
    private static final int ROUND_TRIPS = 20;

    // This factor and {@code START_EXTENSION_MAX} mirror how the server's StartupTimeouts lengthens the election
    // timeout after a start.
    private static final int START_FACTOR = 5;
    private static final Duration START_EXTENSION_MAX = Duration.ofMinutes(1);

    private WriteBound() {}

    /**
     * The longest allowed write outage during simultaneous faults.
     *
     * @param syncTime the slowest sync during the faults
     * @param roundTrip the longest round trip between members, including jitter
     * @param transfer how long a slow link takes to carry the data that the majority needs
     * @param hasStartTimeout whether a member may still use its longer start-up election timeout
     * @param impairing the number of faults that impair a member. The bound starts again if such a member is elected
     */
    static Duration of(
            Duration syncTime, Duration roundTrip, Duration transfer, boolean hasStartTimeout, long impairing) {
        Duration perFault = ELECTION_TIMEOUT_MAX
                .multipliedBy(ELECTION_TIMEOUTS)
                .plus(syncTime.multipliedBy(SYNCS))
                .plus(roundTrip.multipliedBy(ROUND_TRIPS));
        return perFault.multipliedBy(Math.max(1, impairing))
                .plus(ELECTION_TIMEOUT_MAX.multipliedBy(hasStartTimeout ? START_FACTOR : 0))
                .plus(transfer);
    }

    /** The uptime until which a member may use its start-up election timeout, given its uptime at its first write. */
    static Duration startTimeoutEnd(Duration firstWrite) {
        Duration extension = firstWrite.multipliedBy(START_FACTOR);
        return firstWrite.plus(extension.compareTo(START_EXTENSION_MAX) < 0 ? extension : START_EXTENSION_MAX);
    }
}
