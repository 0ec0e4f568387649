package io.grove.comparison.badday;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Decides whether a case was worse on Grove than on ZooKeeper. */
final class Verdict {
    static final String OUTAGE = "outage";

    private static final Duration TOLERANCE_MIN = Duration.ofSeconds(1);

    private Verdict() {}

    /** Names each respect in which Grove was worse; empty if there is none. */
    static List<String> worse(Outcome grove, Outcome zooKeeper) {
        List<String> respects = new ArrayList<>();
        if (zooKeeper.hasRecovered() && !grove.hasRecovered()) {
            respects.add("recovery");
        } else if (isOutageLonger(grove, zooKeeper)) {
            respects.add(OUTAGE);
        }
        for (Loss loss : Loss.values()) {
            boolean isWorse = switch (loss) {
                case CURATOR_LOCK, LATCH, SESSION, MEMBER -> grove.lost(loss) > zooKeeper.lost(loss);
                case NATIVE_LOCK, JOB -> grove.lost(loss) > 0 && zooKeeper.lost(Loss.CURATOR_LOCK) == 0;
                case CONNECTION, CACHE -> false;
            };
            if (isWorse) {
                respects.add(loss.title());
            }
        }
        return respects;
    }

    private static boolean isOutageLonger(Outcome grove, Outcome zooKeeper) {
        Duration excess = grove.outage().minus(zooKeeper.outage());
        // Without a recovery, ZooKeeper's outage is only a lower bound.
        return zooKeeper.hasRecovered()
                && excess.compareTo(TOLERANCE_MIN) > 0
                && excess.compareTo(zooKeeper.outage().dividedBy(4)) > 0;
    }
}
