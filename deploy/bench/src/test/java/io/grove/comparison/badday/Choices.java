package io.grove.comparison.badday;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The random choices of a case. They depend only on the seed and the case's name, so they are the same for both
 * systems, and in a repetition of the case alone.
 */
public record Choices(BadDay day, long seed) {
    /** The time between the two groups of a staggered fault: 250 to 350 ms. */
    public Duration stagger() {
        return Duration.ofMillis(250 + random("stagger").nextInt(101));
    }

    /**
     * The time from the fault's start to the operation: about 2 s, about the middle of a shorter fault, or after enough
     * load for a slow member to fall behind.
     */
    public Duration operationDelay() {
        int usualMs = switch (day.kind()) {
            case STALL, PAUSE -> Math.min(2_000, day.severity() / 2);
            case LOAD -> 20_000;
            case SYNC, RTT, LOSS, LINK -> 2_000;
        };
        return Duration.ofMillis(usualMs * (80L + random("operation").nextInt(41)) / 100);
    }

    /** The leader, and then the followers in random order. */
    public List<String> roles(List<String> members, String leader) {
        List<String> roles = new ArrayList<>(members);
        roles.remove(leader);
        Collections.shuffle(roles, random("roles"));
        roles.add(0, leader);
        return List.copyOf(roles);
    }

    /** An independent generator for each purpose. */
    public Random random(String purpose) {
        return new Random(31 * seed + (day.name() + purpose).hashCode());
    }
}
