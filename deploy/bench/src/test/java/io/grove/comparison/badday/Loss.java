package io.grove.comparison.badday;

/** What a case counts besides the write outage. */
public enum Loss {
    /** Holders of an {@code InterProcessMutex} whose connection state became LOST. */
    CURATOR_LOCK("locks"),
    /** Leaders of a {@code LeaderLatch} that lost their leadership. By default, any disconnection causes that. */
    LATCH("latches"),
    /** Holders of Grove's {@code DistributedLock} that had to stop. */
    NATIVE_LOCK("native locks"),
    /** Jobs that {@code grove lock} stopped. */
    JOB("jobs"),
    /** Curator clients whose connection state became LOST. */
    SESSION("sessions"),
    /** Members that exited without a signal. */
    MEMBER("members"),
    /** Curator clients whose connection state became SUSPENDED. */
    CONNECTION("connections"),
    /** Instances of {@code CuratorCache} that did not show the last writes after the fault. */
    CACHE("caches");

    private final String title;

    Loss(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
