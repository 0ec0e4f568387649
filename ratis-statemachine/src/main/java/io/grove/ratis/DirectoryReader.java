package io.grove.ratis;

import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.command.FeatureLevel;
import io.grove.history.HistoryException;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.DirectoryLock;
import io.grove.ratis.directory.DirectoryRejectedException;
import io.grove.ratis.directory.DirectoryRejectedException.Reason;
import io.grove.ratis.directory.FileFault;
import io.grove.ratis.directory.HistoryFiles;
import io.grove.ratis.directory.HistoryWalk;
import io.grove.ratis.directory.LogCheck;
import io.grove.ratis.directory.LogCheck.Checked;
import io.grove.ratis.directory.LogCheck.Rest;
import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.LogFiles.LogFile;
import io.grove.ratis.directory.LogRecords;
import io.grove.ratis.directory.MemberMarker;
import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.Quarantine;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.directory.SnapshotName;
import io.grove.ratis.transport.LogCut;
import io.grove.replication.EnsembleId;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.snapshot.SnapshotReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Recovers as much as possible from the data directory of a stopped member, which may be the last copy. It therefore
 * requires less than a voting member: the directory's marker file, the term, vote, member list and MD5 files may be
 * missing, and damage hides only what comes after it. It changes nothing in the directory.
 */
final class DirectoryReader {
    private static final int BUFFER_BYTES = 256 << 10;

    private final Path directory;
    private final MemberMemory memory;
    private final Optional<MemberMarker> marker;

    private MachineState state = MachineState.EMPTY;
    /** Index of the last entry in the state; -1 for none. */
    private long index = -1;

    private long term;

    /** The index at which reading stops (exclusive), such as the start of an interrupted log truncation. */
    private long endIndex = Long.MAX_VALUE;

    /** Reading also stops before any member list entry beyond this index. */
    private long lastListIndex = Long.MAX_VALUE;

    private long committedZxid;
    /** The faults that keep data from being read, in the order in which they were found. */
    private final List<String> damage = new ArrayList<>();

    private DirectoryReader(Path directory) throws IOException {
        this.directory = directory;
        this.memory = MemberMemory.read(directory);
        this.marker =
                Files.exists(directory.resolve(MemberMarker.FILE)) ? MemberMarker.read(directory) : Optional.empty();
    }

    static StoppedMember read(Path directory) throws DirectoryRejectedException {
        return locked(directory, DirectoryReader::read);
    }

    /**
     * The newest state that may become a snapshot; the caller holds the directory lock. The state is committed, and
     * precedes every member list that Ratis has not yet copied to its member list file, because a snapshot contains no
     * list.
     */
    static SnapshotFiles.Loaded committed(Path directory) throws IOException, DirectoryRejectedException {
        DirectoryReader reader = new DirectoryReader(directory);
        reader.endIndex = reader.memory.committedIndex() + 1;
        reader.lastListIndex = reader.memory.configurationIndex();
        Path group = reader.group();
        reader.readSnapshot(group);
        reader.readLog(group.resolve("current"));
        return new SnapshotFiles.Loaded(TermIndex.valueOf(reader.term, reader.index), reader.state);
    }

    /** Replays the history up to the last entry that the member knew as committed; returns the id of the ensemble. */
    static Optional<EnsembleId> replay(Path directory, Moment from, Replay replay)
            throws DirectoryRejectedException, IOException {
        try {
            return locked(directory, reader -> reader.replay(from, replay));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Optional<EnsembleId> replay(Moment from, Replay replay) throws IOException, DirectoryRejectedException {
        HistoryFiles files = new HistoryFiles(
                directory,
                group(),
                () -> marker.map(own -> own.affiliation().ensembleText()).orElse(""));
        long last = files.list().bases().stream()
                .mapToLong(base -> base.mark().index())
                .max()
                .orElse(-1);
        last = Math.max(last, memory.committedIndex());
        try {
            if (new HistoryWalk(files, last, null, replay).from(from)) {
                replay.trust(last);
            }
        } catch (HistoryException | FormatException e) {
            throw new UncheckedIOException(e);
        }
        return marker.flatMap(own -> own.affiliation().ensemble());
    }

    private interface Work<T> {
        T run(DirectoryReader reader) throws IOException, DirectoryRejectedException;
    }

    private static <T> T locked(Path directory, Work<T> work) throws DirectoryRejectedException {
        Path lock = directory.resolve(DirectoryLock.FILE);
        try {
            // Files.exists would also return false if this user may not enter the directory.
            if (Files.notExists(lock) || Files.isRegularFile(directory)) {
                // A copy of the directory may lack the lock file.
                return work.run(new DirectoryReader(directory));
            }
            try (FileChannel file = FileChannel.open(lock, StandardOpenOption.READ)) {
                if (!isFree(file)) {
                    throw new DirectoryRejectedException(
                            Reason.FOLDER_IN_USE, "data directory " + directory + " is in use: stop its member first");
                }
                return work.run(new DirectoryReader(directory));
            }
        } catch (IOException e) {
            throw new DirectoryRejectedException(
                    Reason.UNREADABLE, "data directory " + directory + " cannot be read: " + FileFault.text(e));
        }
    }

    /** Whether no member is using the directory. If so, no member can lock it until {@code file} is closed. */
    private static boolean isFree(FileChannel file) throws IOException {
        try {
            return file.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private StoppedMember read() throws IOException, DirectoryRejectedException {
        Path group = group();
        readSnapshot(group);
        boolean isAll = readLog(group.resolve("current"));
        if (state.zxid() == 0) {
            throw new DirectoryRejectedException(
                    Reason.NO_DATA,
                    "data directory " + directory + " contains no usable data: "
                            + (damage.isEmpty() ? "nothing was ever written to it" : String.join("; ", damage)));
        }
        return new StoppedMember(
                marker.map(MemberMarker::cluster).orElse(""),
                marker.flatMap(own -> own.affiliation().ensemble()),
                marker.map(MemberMarker::member).orElse(""),
                state,
                term,
                index,
                committedZxid,
                isAll ? Optional.empty() : Optional.of(String.join("; ", damage)),
                remarks(isAll ? damage : List.of()));
    }

    /**
     * The directory of the member's Raft group. There are several only if an operator has copied another group's there.
     */
    private Path group() throws IOException, DirectoryRejectedException {
        List<Path> groups = SnapshotFiles.entries(directory.resolve("raft"), "").stream()
                .filter(group -> Files.isDirectory(group.resolve("current")))
                .toList();
        return groups.stream()
                .filter(group -> groups.size() == 1 || isNamed(group))
                .findFirst()
                .orElseThrow(() -> new DirectoryRejectedException(
                        Reason.NO_MEMBER,
                        groups.isEmpty()
                                ? directory + " is not a member's data directory: it contains no log"
                                : "data directory " + directory + " contains several logs, and no file "
                                        + MemberMarker.FILE + " to identify the member's log"));
    }

    private boolean isNamed(Path group) {
        return marker.filter(own -> group.endsWith(own.groupId().toString())).isPresent();
    }

    private void readSnapshot(Path group) throws IOException, DirectoryRejectedException {
        // While Ratis installs a snapshot from the leader, the old snapshots are in a sibling directory.
        for (SnapshotName snapshot : SnapshotName.list(SnapshotFiles.entries(group, "sm"))) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(snapshot.path()), BUFFER_BYTES)) {
                state = SnapshotReader.read(in);
                index = snapshot.index();
                term = snapshot.term();
                committedZxid = state.zxid();
                return;
            } catch (NewerVersionException e) {
                throw new DirectoryRejectedException(
                        Reason.NEWER_VERSION, "snapshot " + snapshot.path() + ": " + e.getMessage());
            } catch (FileSystemException | HeapTooSmallException e) {
                // The file could not be opened or does not fit in the heap, which does not mean that it is damaged.
                throw e;
            } catch (IOException e) {
                damage.add("snapshot " + snapshot.path() + " cannot be read: " + e.getMessage());
            }
        }
    }

    /** Applies the entries after the snapshot; returns whether these are all that the member had. */
    private boolean readLog(Path current) throws IOException {
        endIndex = Math.min(endIndex, LogCut.interrupted(current).orElse(Long.MAX_VALUE));
        for (LogFile file : LogFiles.list(current)) {
            if (file.last().orElse(Long.MAX_VALUE) <= index || file.first() >= endIndex) {
                continue;
            }
            if (file.first() > index + 1) {
                damage.add("entries " + (index + 1) + " to " + (file.first() - 1) + " of the log are missing");
                return false;
            }
            int known = damage.size();
            readLogFile(file);
            if (damage.size() > known) {
                return false;
            }
        }
        if (index < memory.committedIndex()) {
            damage.add("the log ends at entry " + index + ", but this member had committed entries up to "
                    + memory.committedIndex());
            return false;
        }
        return true;
    }

    private void readLogFile(LogFile file) {
        try {
            Checked checked = LogCheck.check(file, this::apply);
            if (checked.rest() == Rest.DAMAGED && checked.intact().lastIndex() + 1 < endIndex) {
                damage.add("log file " + file.path() + " is damaged at byte "
                        + checked.intact().end());
            }
        } catch (IOException | RuntimeException e) {
            damage.add(
                    "entry " + (index + 1) + " in log file " + file.path() + " cannot be read: " + FileFault.text(e));
        }
    }

    private void apply(long next, byte[] bytes, int from, int length) throws IOException {
        if (next <= index || next >= endIndex) {
            return;
        }
        LogEntryProto entry = LogEntryProto.parseFrom(ByteBuffer.wrap(bytes, from, length));
        if (entry.hasConfigurationEntry() && next > lastListIndex) {
            endIndex = next;
            return;
        }
        if (entry.hasStateMachineLogEntry()) {
            state = RatisStateMachine.apply(state, LogRecords.batch(entry), FeatureLevel.KNOWN, _ -> {});
        }
        index = next;
        term = entry.getTerm();
        if (index <= memory.committedIndex()) {
            committedZxid = state.zxid();
        }
    }

    private List<String> remarks(List<String> harmless) {
        List<String> remarks = new ArrayList<>(harmless);
        if (marker.filter(own -> own.state() == MemberMarker.State.REMOVED).isPresent()) {
            remarks.add("this member was removed from its ensemble, which continued without it");
        }
        if (marker.filter(own -> own.state() == MemberMarker.State.JOINING).isPresent()) {
            remarks.add("this member has not been added to its ensemble yet");
        }
        if (marker.filter(own -> own.state() == MemberMarker.State.OUTDATED).isPresent()) {
            remarks.add("this directory is an outdated copy: the member has acknowledged later entries");
        }
        if (Quarantine.isOn(directory)) {
            remarks.add("this member's state diverged from the other members'");
        }
        return remarks;
    }
}
