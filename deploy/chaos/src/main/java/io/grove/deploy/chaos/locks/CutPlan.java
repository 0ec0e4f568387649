package io.grove.deploy.chaos.locks;

import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One planned network failure (a cut) of the host that runs a member and the lock holders.
 * @param cut what fails
 * @param hitsLeader whether the member on that host is the leader
 * @param timeout the session timeout of the lock holders
 * @param killsSessions whether an administrator kills the holders' sessions as soon as the network has failed
 */
record CutPlan(Cut cut, boolean hitsLeader, Duration timeout, boolean killsSessions) {
    private static final List<Cut> OF_HOSTS = List.of(Cut.SILENT, Cut.NO_DIAL, Cut.DEAF, Cut.MUTE);
    private static final List<Cut> OF_MEMBERS = List.of(Cut.MEMBER_ALONE, Cut.MEMBER_SILENT);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    /** The shortest session timeout with which a lock holder keeps its lock when it loses its member. */
    private static final Duration KEEPING_TIMEOUT = Duration.ofSeconds(6);

    /**
     * Every ninth host failure uses the default session timeout. This period and the two below are coprime
     * with the cycle of eight kinds of host failure, so that all combinations occur.
     */
    private static final int DEFAULT_TIMEOUT_EVERY = 9;

    private static final int MEMBER_CUT_EVERY = 5;

    /** Of this many host failures, three come with session kills, and the last is followed by kills without a cut. */
    private static final int KILL_CYCLE = 7;

    /**
     * Plans this many network failures of the whole host, interleaved with failures that affect only its member. Any
     * four consecutive host failures include every failure mode.
     */
    static List<CutPlan> schedule(int hostCuts) {
        List<CutPlan> plans = new ArrayList<>();
        for (int i = 0; i < hostCuts; i++) {
            int way = i % OF_HOSTS.size();
            boolean hitsLeader = (way >= 2) == (i / OF_HOSTS.size() % 2 == 0);
            Duration timeout = (i + 1) % DEFAULT_TIMEOUT_EVERY == 0 ? DEFAULT_TIMEOUT : SHORT_TIMEOUT;
            plans.add(new CutPlan(OF_HOSTS.get(way), hitsLeader, timeout, i % KILL_CYCLE % 3 == 0));
            if ((i + 1) % KILL_CYCLE == 0) {
                plans.add(new CutPlan(Cut.NONE, hitsLeader, SHORT_TIMEOUT, true));
            }
            if (i % MEMBER_CUT_EVERY == 0) {
                int memberCut = i / MEMBER_CUT_EVERY;
                plans.add(new CutPlan(OF_MEMBERS.get(memberCut % 2), memberCut / 2 % 2 == 1, KEEPING_TIMEOUT, false));
            }
        }
        return plans;
    }

    String title() {
        return "%s%s (%s, timeout %s)"
                .formatted(
                        cut.title(),
                        killsSessions ? ", sessions killed" : "",
                        hitsLeader ? "leader" : "follower",
                        Deadline.seconds(timeout));
    }
}
