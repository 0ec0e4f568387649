package io.grove.cli.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.MoveProgress;
import io.grove.history.History;
import io.grove.history.History.LogTime;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which times {@code show}, {@code restore} and {@code list} accept. */
class ResolverTest implements Past.Timeline {
    private static final long HOUR_MS = 3_600_000;

    private final long nowMs = System.currentTimeMillis();

    private record OneState(LogTime logTime, MoveProgress move) implements History {
        @Override
        public void read(Moment from, Replay replay) throws IOException {
            MachineState empty = MachineState.EMPTY;
            replay.only(new MachineState(
                    empty.tree(),
                    empty.sessions(),
                    empty.quotas(),
                    empty.access(),
                    1,
                    1,
                    0,
                    1,
                    move,
                    empty.footprint()));
        }

        @Override
        public Optional<UUID> ensemble() {
            return Optional.empty();
        }
    }

    @Override
    public boolean changed(Past.Entry entry) {
        return true;
    }

    @Override
    public void gap(String what) {}

    private List<String> outcomes(History history, long timeMs) {
        Past past = new ReplayedHistoryView(history, () -> {}, remark -> {});
        PastPoint point = new PastPoint(Long.MAX_VALUE, timeMs);
        return List.of(
                outcome(() -> past.subtree("/", 0, point)),
                outcome(() -> past.recovery("/", "/", point)),
                outcome(() -> past.changes("/", 0, point, PastPoint.LATEST, this)),
                outcome(() -> past.changes("/", 0, null, point, this)));
    }

    private static String outcome(Runnable command) {
        try {
            command.run();
            return "accepted";
        } catch (PastException rejected) {
            return rejected.getMessage();
        }
    }

    private void assertOutcome(LogTime log, long timeMs, String expected) {
        assertThat(outcomes(new OneState(log, MoveProgress.NONE), timeMs))
                .allSatisfy(outcome -> assertThat(outcome).contains(expected));
    }

    @Test
    void whileTheLogClockIsAheadOnlyLogTimesAreAccepted() {
        LogTime ahead = new LogTime(nowMs + 2 * HOUR_MS, nowMs, Map.of());

        assertOutcome(ahead, nowMs - 1, "ahead of this machine's clock");
        assertOutcome(ahead, nowMs + HOUR_MS, "accepted");
        assertOutcome(ahead, nowMs + 3 * HOUR_MS, "in the future");
    }

    @Test
    void timesAreRejectedIfTheLogClockLagsOrTheLogEndsEarlier() {
        assertOutcome(new LogTime(nowMs - HOUR_MS, nowMs, Map.of()), nowMs - 2 * HOUR_MS, "3600 s behind");
        assertOutcome(LogTime.endingAt(nowMs - HOUR_MS), nowMs - 2 * HOUR_MS, "accepted");
        assertOutcome(LogTime.endingAt(nowMs - HOUR_MS), nowMs - 1, "does not cover");
    }

    @Test
    void onlyTimesWithinAClockJumpAreRejected() {
        LogTime recovered = new LogTime(nowMs, nowMs, Map.of(nowMs - 3 * HOUR_MS, nowMs - HOUR_MS));

        assertOutcome(recovered, nowMs - 4 * HOUR_MS, "accepted");
        assertOutcome(recovered, nowMs - 2 * HOUR_MS, "jumped");
        assertOutcome(recovered, nowMs - 1, "accepted");
    }

    @Test
    void aStateDuringAMoveIsRejected() {
        History moving = new OneState(LogTime.endingAt(nowMs), new MoveProgress(1, 1, 1, false));

        assertThat(outcomes(moving, nowMs - 1).subList(0, 2)).allMatch(text -> text.contains("still in ZooKeeper"));
    }
}
