package io.grove.server.write;

import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.session.Backlogs;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Slows a session whose writes cause events faster than this member's clients read them. The leader pauses the
 * session's writes, whichever member they come from. The pause is proportional to what the session has added to the
 * backlogs, so a client that writes little hardly waits. A member's internal sessions are never paused, because they
 * carry the requests of many clients. Guarded by the state lock.
 */
public final class BurstThrottle implements AppliedObserver {
    /** The rate to which a session's events are slowed: about 2,500 small events per second. */
    private static final long BYTES_PER_MS = 400;

    /** Collects the commands of a log entry into one request to the leader. */
    private static final long COLLECT_MS = 2;

    private final LocalState state;
    private final Backlogs backlogs;
    private final Forwarder forwarder;
    private final Scheduler scheduler;
    private final Map<SessionId, Long> bytesBySession = new LinkedHashMap<>();

    /** Creates the throttle, which must then observe the state. */
    public BurstThrottle(LocalState state, Backlogs backlogs, Forwarder forwarder, Scheduler scheduler) {
        this.state = state;
        this.backlogs = backlogs;
        this.forwarder = forwarder;
        this.scheduler = scheduler;
    }

    @Override
    public void applied(Applied applied) {
        long bytes = backlogs.takeGrowth();
        Session writer = bytes == 0
                ? null
                : applied.next().sessions().find(applied.envelope().sessionId());
        if (writer == null || writer.isInternal()) {
            return;
        }
        if (bytesBySession.isEmpty()) {
            scheduler.schedule(() -> state.locked(this::requestPauses), COLLECT_MS);
        }
        bytesBySession.merge(writer.id(), bytes, Long::sum);
    }

    @Override
    public void restored(MachineState restored) {
        backlogs.takeGrowth(); // No session has caused the RESYNC events.
    }

    private void requestPauses() {
        bytesBySession.forEach((session, bytes) -> {
            if (bytes >= BYTES_PER_MS) {
                forwarder.pause(new WritePause(session, bytes / BYTES_PER_MS));
            }
        });
        bytesBySession.clear();
    }
}
