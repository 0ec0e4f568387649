package io.grove.comparison.badday;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Decides whether a case was worse on Grove than on ZooKeeper. */
final class Verdict {
    static final String OUTAGE = "outage";

    private static final Duration TOLERANCE_MIN = Duration.ofSeconds(1);
    private static final Duration P99_LIMIT = Duration.ofSeconds(1);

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
                case CONNECTION, CACHE, REQUEST, MISSING_EVENT, DOUBLED_EVENT, FALSE_EVENT -> false;
            };
            if (isWorse) {
                respects.add(loss.title());
            }
        }
        return respects;
    }

    /** Names each respect in which a group of Grove's clients was worse off than its counterpart on ZooKeeper. */
    static List<String> worse(ClientDay day, ClientGroup group, GroupOutcome grove, GroupOutcome zooKeeper) {
        List<String> respects = new ArrayList<>();
        // The crowd's writer causes the load, so it may be delayed.
        if (group != ClientGroup.CROWD && isTooSlow(day, grove.highestP99(), zooKeeper.highestP99())) {
            respects.add("p99");
        }
        for (Loss loss : Loss.values()) {
            if (grove.lost(loss) > zooKeeper.lost(loss == Loss.NATIVE_LOCK ? Loss.CURATOR_LOCK : loss)) {
                respects.add(loss.title());
            }
        }
        return respects;
    }

    private static boolean isTooSlow(ClientDay day, Duration grove, Duration zooKeeper) {
        return day.stopsService() ? isClearlyLonger(grove, zooKeeper) : grove.compareTo(P99_LIMIT) >= 0;
    }

    private static boolean isOutageLonger(Outcome grove, Outcome zooKeeper) {
        // Without a recovery, ZooKeeper's outage is only a lower bound.
        return zooKeeper.hasRecovered() && isClearlyLonger(grove.outage(), zooKeeper.outage());
    }

    private static boolean isClearlyLonger(Duration grove, Duration zooKeeper) {
        Duration excess = grove.minus(zooKeeper);
        return excess.compareTo(TOLERANCE_MIN) > 0 && excess.compareTo(zooKeeper.dividedBy(4)) > 0;
    }
}
