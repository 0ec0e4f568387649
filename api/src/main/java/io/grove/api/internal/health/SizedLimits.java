package io.grove.api.internal.health;

import java.time.Duration;

/** How long a healthy member may take for work that reads or writes its whole state, of this size in bytes. */
public final class SizedLimits {
    /** The longest time that a request may give a new member. */
    public static final Duration CATCH_UP_MAX = Duration.ofHours(1);

    private static final long BYTES_PER_MINUTE = 256 << 20;

    private SizedLimits() {}

    /** For a new member, to receive and load the state. */
    public static Duration catchUp(long stateBytes) {
        return Duration.ofMinutes(Math.min(CATCH_UP_MAX.toMinutes(), 1 + stateBytes / BYTES_PER_MINUTE));
    }

    /** For a purge of the history, which may have to wait for one snapshot before it writes its own. */
    public static Duration purge(long stateBytes) {
        return catchUp(stateBytes).multipliedBy(2);
    }
}
