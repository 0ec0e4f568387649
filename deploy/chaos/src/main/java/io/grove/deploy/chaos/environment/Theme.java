package io.grove.deploy.chaos.environment;

import java.util.Locale;

/**
 * Kinds of faults; a round of the chaos test can be limited to one kind. Combined faults are injected in this order,
 * because a restart waits for all members, and a killed process does not end while its disk stalls.
 */
public enum Theme {
    /** Syncs that take up to seconds. This fault is injected first, so that the other faults meet slow disks. */
    SLOW_DISK("slow disk"),
    /** Stops and starts all members, one after the other. */
    RESTART("rolling restart"),
    /** Sends SIGKILL to one member, the leader, a majority, or all. */
    KILL("kill -9"),
    /** Power failures: SIGKILL, and everything that was not synced to disk is lost. */
    POWER("power cut"),
    /** Members that are killed, or lose power, repeatedly while they start. */
    CRASH("crashes while starting"),
    /** SIGSTOP and SIGCONT, for shorter and longer than a session timeout. */
    PAUSE("pause"),
    /** A leadership transfer whose successor may be killed or paused. */
    TRANSFER("leadership transfer"),
    /** Members that cannot reach each other, or their clients. */
    PARTITION("partition"),
    /** Lost packets. */
    LOSS("packet loss"),
    /** Established connections between members that silently lose all packets, while new connections work. */
    CONNECTIONS("dead connections"),
    /** One member's links drop large packets. */
    MTU("MTU black hole"),
    /** One member's links carry only a few Mbit/s. */
    BANDWIDTH("slow link"),
    /** Two followers cannot reach each other. */
    LINK("broken follower link"),
    /** Wall clocks that jump. */
    CLOCK("clock jump"),
    /** A disk that is full. */
    DISK("full disk"),
    /** A disk on which writes do not return. */
    STALL("stalled disk"),
    /** The leader's disk stalls for longer than the longest allowed write outage. */
    LEADER_STALL("stalled leader disk"),
    /** The majority needs a follower that catches up over a slow link. */
    CATCH_UP("slow catch-up"),
    /** Short pauses and links that stall, one after the other, so that leaders change all the time. */
    FLAP("flapping"),
    /** Sessions that an administrator closes. */
    SESSION("session killed"),
    /**
     * Members that are added, removed, promoted, or become the leader. This fault is injected last, so that the change
     * can finish once the other faults are reverted.
     */
    MEMBERS("members change"),
    /** All kinds of faults together. */
    MIXED("mixed");

    private final String title;

    Theme(String title) {
        this.title = title;
    }

    /** Human-readable name. */
    public String title() {
        return title;
    }

    /** Name on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Whether this is a partial failure, which begins in a healthy ensemble and lasts longer than the allowed write
     * outage ({@code WriteBound}).
     */
    public boolean isPartial() {
        return this == CONNECTIONS || this == MTU || this == BANDWIDTH || this == LINK || isExclusive();
    }

    /** Whether this fault is never combined with another, because it needs running members and writable disks. */
    public boolean isExclusive() {
        return this == LEADER_STALL || this == CATCH_UP;
    }
}
