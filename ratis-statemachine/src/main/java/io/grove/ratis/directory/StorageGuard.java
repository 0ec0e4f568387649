package io.grove.ratis.directory;

import io.grove.ratis.directory.MemberMarker.State;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.ratis.transport.Incarnations;
import io.grove.replication.Affiliation;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks and validates the data directory before Ratis opens it: only one process may use it, only the member that owns
 * it, and never a member that has lost its data. Ratis itself creates a new, empty member in any empty directory, and a
 * member that has forgotten its vote can elect a second leader; so a marker names the owner and says that the directory
 * was in use. The guard also prepares an empty directory, to bootstrap or join an ensemble.
 *
 * <p>The directory contains {@code grove.lock}, {@code grove.member} (the {@link MemberMarker}), {@code raft/} (Ratis's
 * files) and {@code history/} (the {@link HistoryDirectory}).
 */
public final class StorageGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StorageGuard.class);

    private final RatisSettings settings;
    private final Path directory;
    private final DirectoryLock lock;
    private final @Nullable Restore restore;
    private final DataOwnership ownership;
    private final MemberStanding standing;
    private Membership initial = new Membership(-1, false, List.of(), List.of());

    private StorageGuard(RatisSettings settings, @Nullable Restore restore, DirectoryLock lock) {
        this.settings = settings;
        this.restore = restore;
        this.directory = settings.storage().directory();
        this.lock = lock;
        this.ownership = new DataOwnership(settings, restore);
        this.standing = new MemberStanding(settings, waiting(Map.of()));
    }

    /**
     * Locks and checks the directory, or throws the reason why not. The lock is held until {@link #close}.
     *
     * @param knownFeatureLevel the highest feature level that a backup may have
     */
    static StorageGuard enter(RatisSettings settings, int knownFeatureLevel) throws StartRejectedException {
        Restore restore = Restore.of(settings.storage(), knownFeatureLevel);
        Path directory = settings.storage().directory();
        StorageGuard guard = new StorageGuard(settings, restore, DirectoryLock.open(directory));
        try {
            guard.lock.take();
            guard.removeLeftovers();
            guard.checkMarker();
            return guard;
        } catch (StartRejectedException e) {
            guard.close();
            throw e;
        } catch (IOException e) {
            guard.close();
            throw new StartRejectedException(
                    Reason.NOT_WRITABLE,
                    "data directory " + directory + " cannot be read and written: " + FileFault.text(e),
                    e);
        }
    }

    /** The member's status in its ensemble, according to the marker file. */
    public MemberStanding standing() {
        return standing;
    }

    private MemberMarker marker() {
        return standing.marker();
    }

    /** The only directory that Ratis uses. */
    public Path raftDirectory() {
        return directory.resolve("raft");
    }

    /** The Raft group's subdirectory of {@link #raftDirectory}. */
    public Path groupDirectory() {
        return raftDirectory().resolve(standing.groupId().toString());
    }

    /** The files of the member's history. */
    public HistoryFiles historyFiles() {
        return new HistoryFiles(
                directory, groupDirectory(), () -> marker().affiliation().ensembleText());
    }

    /** What this member knew when it last ran. */
    public MemberMemory memory() throws IOException {
        return MemberMemory.read(directory);
    }

    /** The members to use until the log contains a member list. */
    public Membership initial() {
        return initial;
    }

    /**
     * Compares the log with what other members remember of it. If the directory is an old copy, marks it, so that the
     * member takes part only after it is readmitted.
     *
     * @param lastIndex the last entry on the disk
     * @param acknowledgedIndex the last entry that this member is known to have had
     * @return whether the directory is an old copy
     */
    public boolean outdated(long lastIndex, long acknowledgedIndex) throws IOException {
        // Entries up to listIndex predate this member's joining, and may have been acknowledged by an earlier member
        // with the same id, whose directory was lost.
        if (acknowledgedIndex <= Math.max(lastIndex, marker().listIndex())) {
            return false;
        }
        LOG.warn(
                "event=old_copy_of_data folder={} last_entry={} acknowledged={}: this member does not vote, because it"
                        + " has lost what it acknowledged",
                directory,
                lastIndex,
                acknowledgedIndex);
        standing.write(State.OUTDATED);
        return true;
    }

    /** All members, as last recorded in the directory; empty if there is no record. */
    List<Member> members() throws IOException {
        return StorageCheck.members(groupDirectory().resolve("current"));
    }

    /**
     * Records that this is an initial member of a new ensemble. It may vote from now on, so the directory must never
     * again be treated as empty.
     * @param directories the numbers of the initial members' directories
     */
    public void begin(Map<MemberId, Long> directories) throws IOException, StartRejectedException {
        if (marker().state() != State.WAITING) {
            throw new StartRejectedException(
                    Reason.NOT_INITIALISED,
                    "data directory " + directory
                            + " belongs to a member that has not been added yet: it can only join");
        }
        initial = new Membership(-1, false, settings.members(), List.of());
        MemberMarker begun = new MemberMarker(
                settings.cluster(),
                settings.self().value(),
                ownership.group(settings.members()),
                State.NEW,
                settings.members(),
                0,
                directories,
                -1,
                false,
                "",
                Affiliation.NONE);
        standing.write(begun.withInitialMembersId());
    }

    private MemberMarker waiting(Map<MemberId, Long> directories) {
        return MemberStanding.waiting(settings, ownership.group(settings.members()), directories);
    }

    /** The backup to write before Ratis reads the directory; null if the directory is already initialised. */
    public @Nullable Restore toRestore() {
        return marker().state() == State.NEW ? restore : null;
    }

    /**
     * Cleans up interrupted snapshot writes and installations. Must run before the check of the free space: an
     * unfinished snapshot may be what fills the disk.
     */
    private void removeLeftovers() throws IOException {
        if (Files.isDirectory(raftDirectory())) {
            try (Stream<Path> groups = Files.list(raftDirectory())) {
                for (Path group : groups.filter(Files::isDirectory).toList()) {
                    SnapshotFiles.finishInstall(group);
                    SnapshotFiles.removeTemporary(group.resolve("sm"));
                }
            }
        }
    }

    private void checkMarker() throws IOException, StartRejectedException {
        if (!Files.exists(directory.resolve(MemberMarker.FILE))) {
            requireNoLog();
            HistoryDirectory.clear(directory);
            // The directory's identifying number is recorded before the member responds to any request, so that the
            // others can detect if this directory is lost later.
            long number = DirectoryNumber.at(settings.storage().startMs());
            standing.write(waiting(Map.of(settings.self(), number)));
        }
        standing.assume(ownership.readMarker());
        boolean isOurs = marker().cluster().equals(settings.cluster())
                && marker().member().equals(settings.self().value());
        // A directory that was never part of an ensemble has no owner yet, so corrected settings may name another
        // owner.
        if (!isOurs
                && (marker().state() == State.WAITING
                        || (marker().state() == State.JOINING && !isNamedInConfiguration()))) {
            DurableFiles.deleteTree(raftDirectory());
            MemberMemory.forget(directory);
            Files.delete(directory.resolve(MemberMarker.FILE));
            checkMarker();
            return;
        }
        ownership.requireOurs(marker());
        if (marker().state() == State.WAITING) {
            // The configured members or backup may have changed.
            standing.assume(waiting(marker().directories()).missingVote(marker().hadVote()));
            if (restore != null) {
                restore.verified();
            }
            return;
        }
        ownership.requireRestored(marker());
        if (marker().state() == State.REMOVED) {
            throw new StartRejectedException(
                    Reason.REMOVED,
                    "member '" + settings.self() + "' was removed from ensemble '" + settings.cluster()
                            + "': to add it again, start it with an empty data directory");
        }
        if (marker().state() == State.OUTDATED || (marker().state() == State.JOINING && !isNamedInConfiguration())) {
            return;
        }
        initial = new Membership(-1, false, marker().initialMembers(), List.of()).at(settings.members());
        boolean hasMeta = Files.exists(groupDirectory().resolve("current").resolve("raft-meta"));
        if (marker().state() == State.INITIALISED && !hasMeta) {
            throw new StartRejectedException(
                    Reason.UNUSABLE_DATA,
                    "data directory " + directory
                            + " was in use, but its log is gone: this member must not vote again");
        }
    }

    /**
     * Whether the member was added, but stopped before it could record that. The log will show which member list is
     * committed.
     */
    private boolean isNamedInConfiguration() throws IOException {
        boolean isNamed = StorageCheck.isNamed(
                groupDirectory().resolve("current"),
                RaftPeers.id(new MemberId(marker().member())),
                marker().listIndex());
        if (isNamed) {
            standing.write(marker().admitted(Incarnations.UNKNOWN));
        }
        return isNamed;
    }

    /**
     * Joins an ensemble as a listener, which neither votes nor stands for election, whatever role the others give it.
     * If the member was joining before, it starts again from the beginning, because Ratis would no longer know that it
     * is only a listener.
     */
    public void join(Introduction introduction) throws IOException, StartRejectedException {
        boolean wasJoining = MemberStanding.isWithoutVote(marker().state());
        Membership found = introduction.membership();
        Member self = settings.selfMember();
        if (found.hasVoter(self.id()) || (found.contains(self.id()) && !wasJoining)) {
            throw new StartRejectedException(
                    Reason.OTHER_MEMBER,
                    "ensemble '" + settings.cluster() + "' has a member '" + self.id()
                            + "' already, whose data is not in data directory " + directory
                            + ": remove it first, or join with another id");
        }
        HistoryDirectory.clear(directory);
        DurableFiles.deleteTree(raftDirectory());
        MemberMemory.forget(directory);
        List<Member> listeners = Stream.concat(
                        found.listeners().stream().filter(member -> !member.id().equals(self.id())), Stream.of(self))
                .toList();
        initial = new Membership(-1, false, found.voters(), listeners);
        standing.write(new MemberMarker(
                settings.cluster(),
                self.id().value(),
                introduction.groupId(),
                State.JOINING,
                List.of(),
                Incarnations.UNKNOWN,
                Map.of(),
                found.contains(self.id()) ? found.index() - 1 : found.index(),
                marker().hadVote(),
                restore == null ? "" : restore.identity(),
                introduction.ensemble().map(Affiliation::to).orElse(Affiliation.NONE)));
    }

    private void requireNoLog() throws IOException, StartRejectedException {
        if (Files.isDirectory(raftDirectory())) {
            try (Stream<Path> content = Files.list(raftDirectory())) {
                if (content.findAny().isPresent()) {
                    throw new StartRejectedException(
                            Reason.MARKER_MISSING,
                            "data directory " + directory + " holds a log, but no file " + MemberMarker.FILE
                                    + " that names its member");
                }
            }
        }
    }

    /** Bootstraps an ensemble without asking other members. */
    public void bootstrap() throws IOException, StartRejectedException {
        begin(standing.directories());
    }

    /** Releases the directory. */
    @Override
    public void close() {
        lock.close();
    }
}
