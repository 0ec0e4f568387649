package io.grove.comparison.badday;

import java.util.List;

/**
 * The fixed selection of cases that a sweep runs. It takes 25 minutes, so the expensive cases are few: faults
 * of 30 s, syncs of several seconds, and rolling restarts.
 */
public final class Sweep {
    private static final String NAMES = """
            3-sync-10ms-all-rolling
            3-sync-100ms-all-kill
            3-sync-100ms-leader-stop
            3-sync-300ms-all-stop
            3-sync-300ms-all-kill
            3-sync-300ms-follower-down
            3-sync-1s-follower-kill
            3-sync-1s-leader
            3-sync-1s-leaderfirst
            3-sync-2200ms-leader-down
            3-sync-2200ms-followersfirst
            3-sync-5s-leader
            3-sync-5s-all-kill
            3-load-600ms-follower-crash
            3-load-300ms-follower-rolling
            3-stall-1s-all-kill
            3-stall-3s-leader
            3-stall-3s-follower-down
            3-stall-3s-all-stop
            3-stall-9s-leaderfirst
            3-stall-9s-followersfirst
            3-stall-9s-leader-down
            3-stall-9s-follower-kill
            3-stall-30s-all
            3-pause-1s-leader
            3-pause-1s-all-down
            3-pause-3s-leader-down
            3-pause-3s-followersfirst
            3-pause-3s-follower-stop
            3-pause-9s-all
            3-pause-9s-leader
            3-pause-30s-follower
            3-rtt-50ms-all
            3-rtt-150ms-all-stop
            3-rtt-300ms-all-kill
            3-rtt-300ms-leader
            3-rtt-500ms-follower-kill
            3-rtt-500ms-leaderfirst-down
            3-loss-1pct-all-stop
            3-loss-5pct-all-kill
            3-loss-20pct-leader
            3-loss-20pct-follower-down
            3-link-1mbit-leader
            3-link-1mbit-follower-down
            3-link-8mbit-all-kill
            5-sync-10ms-leader-kill
            5-sync-100ms-follower-rolling
            5-sync-300ms-all-kill
            5-sync-1s-all-stop
            5-sync-2200ms-leader-down
            5-sync-5s-follower
            5-load-600ms-follower-crash
            5-stall-1s-followersfirst
            5-stall-3s-all-down
            5-stall-9s-leaderfirst
            5-stall-30s-leader
            5-pause-1s-follower-kill
            5-pause-3s-leaderfirst
            5-pause-9s-all
            5-rtt-50ms-leader-stop
            5-rtt-150ms-followersfirst-down
            5-rtt-300ms-all-stop
            5-rtt-500ms-all-kill
            5-loss-5pct-leader-down
            5-loss-20pct-all
            5-link-1mbit-follower-stop
            5-link-8mbit-leaderfirst
            """;

    private Sweep() {}

    public static List<BadDay> cases() {
        return BadDay.matching(NAMES.lines().toList(), BadDay.all());
    }
}
