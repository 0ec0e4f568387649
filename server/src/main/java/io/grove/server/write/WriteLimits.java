package io.grove.server.write;

import io.grove.machine.MachineState;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.session.Session;
import org.jspecify.annotations.Nullable;

/** Limits the writes of one session that are in flight, or whose results every member has to remember. */
public record WriteLimits(int writesInFlightMax, StateLimit stateLimit) {
    /**
     * A session may keep this many times {@code writesInFlightMax} unacknowledged results. A client that acknowledges
     * with each frame needs a factor of at most 2.
     */
    private static final int UNACKNOWLEDGED_FACTOR = 4;

    private static final long RETRY_AFTER_MS = 100;

    /** Returns the rejection if the session has no capacity for the write with this number, otherwise null. */
    public Reply.@Nullable Rejection check(MachineState state, SessionLane lane, long writeNumber) {
        if (lane.writes() >= writesInFlightMax) {
            return Reply.Rejection.overloaded(
                    Overload.WRITES,
                    "the stream has " + lane.writes() + " writes in flight, which is the limit",
                    RETRY_AFTER_MS);
        }
        Session session = state.sessions().find(lane.sessionId());
        if (session == null) {
            return null;
        }
        long unacknowledgedMax = stateLimit.unacknowledgedMax(state, session);
        if (writeNumber - lane.acknowledged() > unacknowledgedMax) {
            return Reply.Rejection.overloaded(
                    Overload.UNACKNOWLEDGED,
                    "the state exceeds state.bytes.max, or stored write results exceed their tenant's share of it, so a"
                            + " session may have only " + unacknowledgedMax
                            + " writes with unacknowledged responses",
                    RETRY_AFTER_MS);
        }
        int kept = session.window().recorded().size();
        return kept >= UNACKNOWLEDGED_FACTOR * writesInFlightMax
                ? Reply.Rejection.overloaded(
                        Overload.UNACKNOWLEDGED,
                        "the client has not acknowledged the responses to " + kept
                                + " writes, which the ensemble must retain",
                        RETRY_AFTER_MS)
                : null;
    }
}
