package io.grove.client.recipe;

import io.grove.client.GroveClient;
import java.util.concurrent.atomic.AtomicBoolean;

/** Ends the holding of a lock or a leadership with the lease of its client. Thread-safe. */
final class HoldingTime {
    /** One part in this number of the timeout is the time to stop. A move to another member leaves more. */
    private static final int WARNING_PARTS = 5;

    private final LeaseAlarm end;
    private final LeaseAlarm warning;
    private final AtomicBoolean isWarningSet = new AtomicBoolean();

    /**
     * Creates it; no alarm is set yet.
     *
     * @param warn notifies the holder that it has to stop
     * @param abandon gives the place up; may be called repeatedly
     */
    HoldingTime(GroveClient client, Runnable warn, Runnable abandon) {
        this.end = LeaseAlarm.atEnd(client, abandon);
        this.warning = LeaseAlarm.atPart(client, WARNING_PARTS, () -> {
            // Also if the lease is extended meanwhile: a holder that has stopped must not block the queue.
            Delays.run(Math.max(0, client.leaseRemaining().toMillis()), abandon);
            warn.run();
        });
    }

    /** The holding begins. */
    void begin() {
        end.set();
    }

    /** The holder listens for the loss, and needs time to stop. May be called repeatedly. */
    void warnEarly() {
        if (isWarningSet.compareAndSet(false, true)) {
            warning.set();
        }
    }

    void cancel() {
        end.cancel();
        warning.cancel();
    }
}
