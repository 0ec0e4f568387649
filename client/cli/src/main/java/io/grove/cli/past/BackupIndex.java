package io.grove.cli.past;

import io.grove.cli.past.BackupChain.Commands;
import io.grove.cli.past.BackupChain.Full;
import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.history.CommandFile;
import io.grove.history.HistoryException;
import io.grove.history.HistorySink;
import io.grove.history.Mark;
import io.grove.history.Replay;
import io.grove.ratis.directory.FileFault;
import io.grove.snapshot.HeapTooSmallException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The usable files in one directory of a continuous backup, and the {@link Mark}s (log positions with digests) in them.
 * Files of commands are read completely, full backups only up to their headers. The files may overlap, and may be of
 * several timelines.
 */
final class BackupIndex {
    final BackupChain files;
    final UUID ensemble;

    /** Why files cannot be used. */
    final Map<Path, IOException> faults = new TreeMap<>();

    private final NavigableMap<Long, Mark> marks = new TreeMap<>();

    /** The command files by the index after which they begin, except files that another file covers. */
    private final NavigableMap<Long, Segment> segments = new TreeMap<>();

    /**
     * The last pair of marks (log positions with digests) that contradict each other, which shows a rollback. Only a
     * full backup after both is surely on the last timeline.
     */
    private Optional<Conflict> conflict = Optional.empty();

    private record Segment(Commands file, Mark before, Mark after) {}

    private record Conflict(Mark newer, Mark abandoned) {}

    BackupIndex(BackupChain files, UUID ensemble) {
        this.files = files;
        this.ensemble = ensemble;
        List<Mark> all = new ArrayList<>();
        for (Full full : files.fulls()) {
            try {
                all.add(full.mark(ensemble));
            } catch (IOException e) {
                faults.put(full.path(), e);
            }
        }
        for (Commands file : files.commands()) {
            List<Mark> ends = new ArrayList<>();
            try {
                read(file, (HistorySink.Marks) ends::add);
                all.addAll(ends);
                // The files are sorted by their ends, so this file covers all files seen so far that begin at the same
                // index or later.
                segments.tailMap(file.after()).clear();
                segments.put(file.after(), new Segment(file, ends.getFirst(), ends.get(1)));
            } catch (IOException e) {
                faults.put(file.path(), e);
            }
        }
        all.sort(Comparator.comparingLong(Mark::index).thenComparingLong(Mark::timeMs));
        Mark newest = null;
        for (Mark mark : all) {
            Mark other = marks.put(mark.index(), mark);
            if (newest != null && mark.timeMs() < newest.timeMs()) {
                conflict = Optional.of(new Conflict(newest, mark));
            } else {
                newest = mark;
                conflict = other == null || other.equals(mark) ? conflict : Optional.of(new Conflict(mark, other));
            }
        }
    }

    /** The time of the last command in the files; 0 if there is none. */
    long endMs() {
        return marks.isEmpty() ? 0 : marks.lastEntry().getValue().timeMs();
    }

    /**
     * Whether an unbroken chain of matching {@link Mark}s (log positions with digests) links a full backup to all later
     * files, which proves that they are of its timeline.
     */
    boolean isLinked(Mark base) {
        Set<Mark> linked = new HashSet<>(Set.of(base));
        for (Segment segment : segments.tailMap(base.index()).values()) {
            if (linked.contains(segment.before())) {
                linked.add(segment.after());
            }
        }
        return linked.containsAll(marks.tailMap(base.index()).values());
    }

    /** Begins a replay with a full backup, and returns the backup's {@link Mark}; empty if the file is damaged. */
    Optional<Mark> begin(Full full, Replay replay) throws IOException {
        try (InputStream in = BackupChain.open(full.path())) {
            Mark mark = full.mark(ensemble);
            replay.begin(mark, in);
            return Optional.of(mark);
        } catch (HeapTooSmallException e) {
            throw e;
        } catch (NewerVersionException e) {
            throw new NewerVersionException(fault(full.path(), e));
        } catch (IOException e) {
            faults.put(full.path(), e);
            return Optional.empty();
        }
    }

    /**
     * Continues a replay that has begun with a full backup, as far as the files reach without a gap. Every {@link Mark}
     * (log position with digest) on the way is checked, whichever file has it. Returns whether the replay wants more.
     */
    boolean replay(Mark base, Replay replay) throws IOException {
        if (conflict.isPresent()) {
            Conflict last = conflict.get();
            if (base.index() < last.abandoned().index()
                    || base.timeMs() < last.newer().timeMs()) {
                throw mixed(last.abandoned() + " contradicts " + last.newer());
            }
        }
        Remainder rest = new Remainder(replay, base);
        while (rest.isWanted) {
            Map.Entry<Long, Segment> next = segments.floorEntry(rest.reached);
            if (next == null || next.getValue().file().last() <= rest.reached) {
                break;
            }
            Commands file = next.getValue().file();
            try {
                read(file, rest);
            } catch (NewerVersionException e) {
                throw new NewerVersionException(fault(file.path(), e));
            } catch (FormatException e) {
                throw mixed(file.path() + " is intact, but contradicts other files");
            }
        }
        return rest.isWanted;
    }

    /**
     * Why a replay has ended at this log position although there are later files (NO_SILENT_GAP); empty if there are
     * none.
     */
    Optional<IOException> gapAfter(Mark end) {
        Optional<Mark> next = files.fulls().stream()
                .filter(full -> full.index() > end.index())
                .flatMap(full -> full.markIfOf(ensemble).stream())
                .findFirst();
        String limits = ". The last moment before it that can be restored is " + end + " (--at " + end.zxid() + ")"
                + next.map(mark -> "; the next is " + mark).orElse("");
        for (Commands file : files.commands()) {
            IOException why = faults.get(file.path());
            if (why != null && file.after() <= end.index() && file.last() > end.index()) {
                String text = fault(file.path(), why) + limits;
                return Optional.of(
                        why instanceof NewerVersionException
                                ? new NewerVersionException(text)
                                : new FormatException(text));
            }
        }
        String missing = String.format(Locale.ROOT, "%012d-*.commands", end.index());
        return files.firstAfter(end.index())
                .map(later -> new HistoryException(
                        "there is a gap before " + later + ": the file " + missing + " is missing, or was never written"
                                + limits,
                        next.orElse(null)));
    }

    private void read(Commands file, HistorySink sink) throws IOException {
        try (InputStream in = BackupChain.open(file.path())) {
            CommandFile.read(in, ensemble, file.after(), file.last(), sink);
        }
    }

    static HistoryException mixed(String evidence) {
        return new HistoryException(
                "the files are of several timelines, because the ensemble was rolled back: " + evidence
                        + ". Choose a later point, or copy the files of one timeline into another directory",
                null);
    }

    static String fault(Path file, IOException why) {
        return file + " cannot be used: " + FileFault.text(why);
    }

    /** Passes on only the log entries and {@link Mark}s that the replay does not have yet. */
    private final class Remainder implements HistorySink.Marks {
        private final Replay replay;
        private long reached;
        private boolean isWanted;

        Remainder(Replay replay, Mark base) throws IOException {
            this.replay = replay;
            this.reached = base.index();
            this.isWanted = replay.mark(base);
        }

        @Override
        public void entry(long index, ByteBuffer batch) throws IOException {
            if (index > reached && checkUpTo(index - 1)) {
                replay.entry(index, batch);
            }
        }

        @Override
        public boolean mark(Mark mark) throws IOException {
            return checkUpTo(Math.max(reached, mark.index()));
        }

        private boolean checkUpTo(long index) throws IOException {
            for (Mark mark : marks.subMap(reached, false, index, true).values()) {
                isWanted = isWanted && replay.mark(mark);
            }
            reached = index;
            return isWanted;
        }
    }
}
