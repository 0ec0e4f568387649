package io.grove.cli.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the gap and progress messages of a replay. */
class ReplayedHistoryViewTest implements Past.Timeline {
    private final List<String> lines = new ArrayList<>();

    /** As after a full disk: Ratis has the snapshots at zxids 10, 20 and 30, but only the log after the last one. */
    private static final class SnapshotsWithoutLog implements History {
        @Override
        public void read(Moment from, Replay replay) throws IOException {
            if (from.zxid() < 30) {
                long next = from.zxid() / 10 * 10 + 10;
                throw new HistoryException("it resumes at " + next, new Mark(next, next, 0, 0));
            }
            replay.only(MachineState.EMPTY);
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
    public void gap(String what) {
        lines.add(what);
    }

    @Test
    void consecutiveGapsAreReportedAsOneGap() {
        Past past = new ReplayedHistoryView(new SnapshotsWithoutLog(), () -> {}, lines::add);

        past.changes("/", 0, null, PastPoint.LATEST, this);
        past.changes("/", 0, new PastPoint(0, Long.MAX_VALUE), PastPoint.LATEST, this);

        assertThat(lines)
                .filteredOn(line -> !line.startsWith("waiting"))
                .containsExactly(
                        "The history begins at zxid 30 of 1970-01-01T00:00:00Z.",
                        "the first changes are missing: it resumes at 30");
    }

    @Test
    void aReplayThatWaitsForAPagerIsSilent() {
        ReplayProgress progress = new ReplayProgress(lines::add);
        progress.close();

        for (long zxid : new long[] {7, 7, 7, 8}) {
            progress.reached(zxid, 0);
            progress.report(lines::add);
        }

        assertThat(lines).hasSize(2);
    }
}
