package io.grove.comparison.badday;

import java.util.Locale;

/** What happens to the ensemble in addition to the fault. */
public enum Operation {
    NONE,
    /** A follower is stopped before the fault. It is never the follower that {@link Target#FOLLOWER} affects. */
    DOWN,
    /** During the fault, each member gets SIGTERM and is restarted, the leader last. */
    ROLLING,
    /** A follower gets SIGKILL during the fault. It is never the follower that {@link Target#FOLLOWER} affects. */
    CRASH,

    /** The leader gets SIGKILL during the fault. */
    KILL,
    /** The leader gets SIGTERM during the fault. */
    STOP;

    /** The end of a case's name. */
    String suffix() {
        return this == NONE ? "" : "-" + name().toLowerCase(Locale.ROOT);
    }
}
