package io.grove.server.leader;

import io.grove.tree.SessionId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Notices that clients attach in masses, as after the failure of a member with many sessions. Members then read the
 * frames of all their clients late, so the silence of a session does not show that its client has ended. The overload
 * may also hold up the attaches themselves, so a storm continues without them for as long as they have lasted, up to a
 * limit. Not thread-safe.
 */
final class ReconnectStorm {
    static final long WINDOW_MS = 5_000;
    static final long STALL_MAX_MS = 15_000;

    /** Members attach fewer sessions than this so quickly that no heartbeat is late. */
    static final int SESSIONS_MIN = 500;

    /** In a large ensemble, one part in this number may attach all the time, as when a proxy renews connections. */
    private static final int PARTS = 100;

    /** When each session was last attached, the earliest first. A session counts once, however often it moves. */
    private final Map<SessionId, Long> attachedMs = new LinkedHashMap<>();

    private boolean isOn;
    private long begunMs;
    private long endMs;

    void attached(SessionId session, long nowMs) {
        attachedMs.remove(session);
        attachedMs.put(session, nowMs);
    }

    /** Whether there is a storm among this number of sessions. To be called at each tick. */
    boolean isOn(long nowMs, int sessions) {
        Iterator<Long> times = attachedMs.values().iterator();
        while (times.hasNext() && nowMs - times.next() > WINDOW_MS) {
            times.remove();
        }
        if (attachedMs.size() >= Math.max(SESSIONS_MIN, sessions / PARTS)) {
            begunMs = isOn ? begunMs : nowMs;
            endMs = nowMs + Math.min(STALL_MAX_MS, nowMs - begunMs - WINDOW_MS);
            isOn = true;
        } else if (nowMs > endMs) {
            isOn = false;
        }
        return isOn;
    }

    void clear() {
        attachedMs.clear();
        isOn = false;
    }
}
