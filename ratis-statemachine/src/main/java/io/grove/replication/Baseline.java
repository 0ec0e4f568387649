package io.grove.replication;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Rejects, on both ports, members that run a release before 0.3.0.
 *
 * <p>Members of 0.1 send no handshake. Members of 0.2 send the same handshake as those of 0.3.0, and differ only in
 * their responses. So this member checks the responses to its own calls, and rejects the requests of each member that
 * has failed such a check. Thread-safe.
 */
public final class Baseline {
    /** What the operator has to do about a member that is too old. */
    public static final String UPGRADE_STEP = "upgrade that member to 0.3.0 first, or stop all members and start them"
            + " with this release (docs/operate/upgrade.md, \"From a release before 0.3\")";

    /** How long a failed check counts. A member is checked again every second for as long as this member calls it. */
    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanos;
    private final Consumer<String> report;

    /** The time of each member's last check, if it has failed. */
    private final Map<MemberId, Long> failed = new ConcurrentHashMap<>();

    Baseline(LongSupplier nanos, Consumer<String> report) {
        this.nanos = nanos;
        this.report = report;
    }

    /** Reports a peer that has sent no handshake, and returns the reason for its rejection. */
    public String rejectWithoutHandshake(String host) {
        return reported("the process at " + host + " sent no identity handshake, so it is not a member, or");
    }

    /** Reports a member whose response shows that it is too old, and returns the reason for its rejection. */
    public String reject(MemberId member) {
        failed.put(member, nanos.getAsLong());
        return reported("member " + member);
    }

    /** Records that a member's response shows a supported release. */
    public void accept(MemberId member) {
        failed.remove(member);
    }

    /** Why the requests of this caller are rejected; empty unless it is known to be too old. */
    public Optional<String> rejectionOf(IdentityHandshake caller) {
        MemberId member = caller.sender().member().id();
        Long failedNanos = caller.statesProtocol() ? null : failed.get(member);
        return failedNanos == null || nanos.getAsLong() - failedNanos > VALID_NS
                ? Optional.empty()
                : Optional.of(reported("member " + member));
    }

    private String reported(String subject) {
        String sentence = subject + " runs a release before 0.3: " + UPGRADE_STEP;
        report.accept(sentence);
        return sentence;
    }
}
