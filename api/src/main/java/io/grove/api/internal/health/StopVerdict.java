package io.grove.api.internal.health;

import java.util.List;

/**
 * Whether a member can be stopped now, and started again.
 * @param obstacles the known reasons not to stop the member
 * @param leaders the members that could lead meanwhile
 */
public record StopVerdict(List<Finding> obstacles, List<String> leaders) {
    /** Copies the lists. */
    public StopVerdict {
        obstacles = List.copyOf(obstacles);
        leaders = List.copyOf(leaders);
    }

    /** Whether writes would continue and the member would come back. */
    public boolean isSafe() {
        return obstacles.isEmpty();
    }
}
