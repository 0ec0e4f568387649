package io.grove.comparison.badday;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Cases in which Grove may be worse than ZooKeeper, because a guarantee or Ratis forces it to be. No exception permits
 * the loss of a session, a Curator lock or a member.
 *
 * @param name the exception's name in the manual, which gives its reason
 * @param respects what may be worse, in the words of the {@link Verdict}
 */
public record AcceptedException(String name, Predicate<BadDay> cases, Set<String> respects) {
    private static final String OWN_DISK = "a member's own disk";
    private static final String LATCHES = Loss.LATCH.title();
    private static final String NATIVE_LOCKS = Loss.NATIVE_LOCK.title();
    private static final String JOBS = Loss.JOB.title();

    /** A member disconnects a client whose session of 10 s has not been confirmed for this time. */
    private static final int UNCONFIRMED_MS = 3_000;

    /** A member whose state is this old disconnects its clients. */
    private static final int STALE_MS = 5_000;

    public static final List<AcceptedException> ALL = List.of(
            new AcceptedException(OWN_DISK, AcceptedException::hasOnlyASlowLeader, Set.of(Verdict.OUTAGE, LATCHES)),
            new AcceptedException("an election's syncs", AcceptedException::electsOnSlowDisks, Set.of(Verdict.OUTAGE)),
            new AcceptedException(OWN_DISK, AcceptedException::hasAStalledFollower, Set.of(LATCHES)),
            new AcceptedException(
                    "unconfirmed sessions",
                    AcceptedException::interruptsConfirmations,
                    Set.of(LATCHES, NATIVE_LOCKS, JOBS)),
            new AcceptedException("a saturated link", day -> day.kind() == FaultKind.LINK, Set.of(Verdict.OUTAGE)));

    private static boolean isOfDisks(BadDay day, int atLeastMs) {
        return (day.kind() == FaultKind.SYNC || day.kind() == FaultKind.STALL) && day.severity() >= atLeastMs;
    }

    /** Whether the leader's disk alone is slow, and ZooKeeper has a majority without it. */
    private static boolean hasOnlyASlowLeader(BadDay day) {
        return isOfDisks(day, 1_000)
                && day.target() == Target.LEADER
                && (day.operation() != Operation.DOWN || day.voters() > 3);
    }

    private static boolean hasAStalledFollower(BadDay day) {
        return isOfDisks(day, STALE_MS) && day.target() == Target.FOLLOWER;
    }

    private static boolean electsOnSlowDisks(BadDay day) {
        return day.kind() == FaultKind.SYNC && day.severity() >= 1_000 && losesItsLeader(day);
    }

    private static boolean losesItsLeader(BadDay day) {
        return Set.of(Operation.ROLLING, Operation.KILL, Operation.STOP).contains(day.operation());
    }

    /** Whether a member can be without a confirmation from a majority for a fifth of the session timeout. */
    private static boolean interruptsConfirmations(BadDay day) {
        return switch (day.kind()) {
            case SYNC -> electsOnSlowDisks(day);
            case STALL -> day.severity() >= UNCONFIRMED_MS && losesItsLeader(day);
            case PAUSE -> day.severity() >= UNCONFIRMED_MS;
            case LOSS -> day.severity() >= 20;
            case LOAD -> false;
            case LINK -> true;
            case RTT -> day.severity() >= 500 && losesItsLeader(day);
        };
    }
}
