package io.grove.ratis;

import java.util.List;

/**
 * Skips most runs of a periodic task while its inputs do not change. After a change, the task runs in every period for
 * one idle interval, because a run often causes work for the next one. Not thread-safe.
 */
final class IdleBackoff {
    private final int idlePeriods;
    private List<?> lastInputs = List.of();
    private long unchangedPeriods;

    /** While the inputs are unchanged, the task runs once in this many periods. */
    IdleBackoff(int idlePeriods) {
        this.idlePeriods = idlePeriods;
    }

    /** Whether the task should run in this period. Must be called once per period. */
    boolean isDue(List<?> inputs) {
        unchangedPeriods = inputs.equals(lastInputs) ? unchangedPeriods + 1 : 0;
        lastInputs = inputs;
        return unchangedPeriods < idlePeriods || unchangedPeriods % idlePeriods == 0;
    }
}
