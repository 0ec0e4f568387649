package io.grove.comparison.badday;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** What a case counts besides write outages and latencies. */
public enum Loss {
    /** Holders of an {@code InterProcessMutex} whose connection state became LOST. */
    CURATOR_LOCK("locks"),
    /** Leaders of a {@code LeaderLatch} that lost their leadership. By default, any disconnection causes that. */
    LATCH("latches"),
    /** Holders of Grove's {@code DistributedLock} that had to stop. */
    NATIVE_LOCK("native locks"),
    /** Jobs that {@code grove lock} stopped. */
    JOB("jobs"),
    /** Clients whose session expired; for Curator, those whose connection state became LOST. */
    SESSION("sessions"),
    /** Members that exited without a signal. */
    MEMBER("members"),
    /** Clients that lost a connection; for Curator, those whose connection state became SUSPENDED. */
    CONNECTION("connections"),
    /** Instances of {@code CuratorCache} that did not show the last writes after the fault. */
    CACHE("caches"),
    /** Requests that were rejected, or never answered. */
    REQUEST("rejections"),
    /** See {@link EventLedger} for these three. */
    MISSING_EVENT("missing events"),
    DOUBLED_EVENT("doubled events"),
    FALSE_EVENT("false events");

    private final String title;

    Loss(String title) {
        this.title = title;
    }

    public static Map<Loss, Integer> sum(List<Map<Loss, Integer>> parts) {
        Map<Loss, Integer> sums = new EnumMap<>(Loss.class);
        parts.forEach(part -> part.forEach((loss, count) -> sums.merge(loss, count, Integer::sum)));
        return sums;
    }

    String title() {
        return title;
    }
}
