package io.grove.cli.past;

import io.grove.cli.past.BackupChain.Full;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Replays one directory of a continuous backup to its end, across gaps, to find what it covers. */
public final class BackupSurvey {
    private final BackupIndex index;
    private final List<Range> covered = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();
    private Optional<HistoryException> fork = Optional.empty();
    private Optional<Mark> possibleFork = Optional.empty();
    private @Nullable TimelineEnd end;

    /** A range of log positions in which every state can be restored. */
    public record Range(Mark first, Mark last) {}

    /** What a directory covers, and why it is not complete and intact; no problems if it is. */
    public record Report(Path directory, List<Range> covered, List<String> problems) {}

    /** Begins with the full backup at this log index. */
    BackupSurvey(BackupIndex index, long from) throws IOException {
        this.index = index;
        for (Full full : index.files.fulls()) {
            if (full.index() >= from) {
                replay(full);
            }
        }
    }

    /** Checks each timeline in the directory of a continuous backup. */
    public static List<Report> verify(Path directory) throws IOException {
        List<Report> reports = new ArrayList<>();
        for (BackupChain files : BackupChainHistory.timelines(directory)) {
            BackupIndex index = new BackupIndex(files, BackupChainHistory.ensembleOf(files));
            BackupSurvey survey = new BackupSurvey(index, 0);
            List<String> problems = new ArrayList<>(survey.gaps);
            survey.fork.ifPresent(fork -> problems.add(String.valueOf(fork.getMessage())));
            index.faults.forEach((file, why) -> problems.add(BackupIndex.fault(file, why)));
            if (survey.covered.isEmpty()) {
                problems.add("nothing can be restored");
            }
            reports.add(new Report(files.directory(), survey.covered, problems));
        }
        return reports;
    }

    /** The last evidence that the files are of several timelines. */
    Optional<HistoryException> fork() {
        return fork;
    }

    /** The log position before the last gap that may hide a rollback. */
    Optional<Mark> possibleFork() {
        return possibleFork;
    }

    private void replay(Full full) throws IOException {
        Replay replay = new Replay((mark, state) -> reached(mark, state, full), Replay.Progress.NONE);
        Optional<Mark> base = index.begin(full, replay);
        if (base.isEmpty() || (end != null && full.index() <= end.mark().index())) {
            return;
        }
        try {
            index.replay(base.get(), replay);
            Mark last = replay.proven().orElseThrow();
            covered.add(new Range(base.get(), last));
            index.gapAfter(last).ifPresent(gap -> gaps.add(String.valueOf(gap.getMessage())));
        } catch (HistoryException mixed) {
            forked(mixed);
        }
    }

    private boolean reached(Mark mark, MachineState state, Full base) {
        if (mark.index() == base.index() && end != null) {
            // Command files lead up to every full backup, except to one with which the backup process started over.
            boolean isBeginning = index.files.commands().stream().noneMatch(file -> file.last() == base.index());
            if (!end.precedes(state)) {
                forked(BackupIndex.mixed(mark + " does not descend from " + end.mark()));
            } else if (isBeginning && !end.sharesMemberWith(state)) {
                possibleFork = Optional.of(end.mark());
            }
        }
        end = TimelineEnd.of(mark, state);
        return true;
    }

    /**
     * Records evidence of a rollback. Each zxid before it may name two states, so those zxids no longer count as
     * restorable.
     */
    private void forked(HistoryException evidence) {
        fork = Optional.of(evidence);
        covered.clear();
        gaps.clear();
    }
}
