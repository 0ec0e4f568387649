package io.grove.client.internal;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.internal.transport.Loop;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The open scans of a reader from which the program has not requested a further part. Each occupies a place and a page
 * at its member, and as much memory here; a program that leaves a loop early forgets to close them. So the client
 * abandons a scan that is idle for long, and the one with the longest idle time when there are too many. Used on the
 * loop.
 */
final class IdleScans {
    /** Members keep the state of a scan for the same time, so that it could hardly continue later. */
    private static final long IDLE_MS = TimeUnit.MINUTES.toMillis(1);

    private static final int SCANS_MAX = 32;

    private final Loop loop;
    private final Map<UnaryScan, Loop.Timer> scans = new LinkedHashMap<>();

    IdleScans(Loop loop) {
        this.loop = loop;
    }

    /** This scan waits for the program. */
    void add(UnaryScan scan) {
        scans.put(scan, loop.after(IDLE_MS, () -> giveUp(scan, "no part of it was requested for a minute")));
        if (scans.size() > SCANS_MAX) {
            giveUp(scans.keySet().iterator().next(), "more than " + SCANS_MAX + " scans of the reader were left open");
        }
    }

    /** The program continues to read this scan, or the scan has ended. */
    void remove(UnaryScan scan) {
        Loop.Timer timer = scans.remove(scan);
        if (timer != null) {
            timer.cancel();
        }
    }

    private static void giveUp(UnaryScan scan, String why) {
        scan.end(new GroveException(Reason.COMPACTED, "the scan was abandoned: " + why + "; start it again"));
    }
}
