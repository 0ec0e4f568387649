package io.grove.server.write;

import io.grove.tree.SessionId;

/**
 * A request to the leader to log no writes of a session for a while; see {@link BurstThrottle}.
 *
 * @param sessionId the session
 * @param durationMs how long; longer durations are cut to {@link #DURATION_MS_MAX}
 */
public record WritePause(SessionId sessionId, long durationMs) {
    /** The longest pause, which keeps even the latency of the slowed client below a second. */
    public static final long DURATION_MS_MAX = 500;

    /** Limits the duration. */
    public WritePause {
        durationMs = Math.max(0, Math.min(DURATION_MS_MAX, durationMs));
    }
}
