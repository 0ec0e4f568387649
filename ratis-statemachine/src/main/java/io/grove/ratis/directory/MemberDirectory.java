package io.grove.ratis.directory;

import io.grove.replication.Affiliation;
import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's data directory, held from {@link #enter} to {@link #release}. At other times it behaves like an empty
 * directory.
 */
public final class MemberDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(MemberDirectory.class);

    /** How long shutdown waits for a write in progress, so that a stalled disk cannot block it. */
    private static final long WRITE_MS = 2_000;

    /** Held during each write, because any thread may write, and the directory may be reused after its release. */
    private final ReentrantLock writing = new ReentrantLock();

    private final RatisSettings settings;
    private final int knownFeatureLevel;
    private volatile @Nullable StorageGuard guard;
    private volatile MemberStanding standing;

    /**
     * Does not lock the directory yet.
     *
     * @param knownFeatureLevel the highest feature level that a backup may have
     */
    public MemberDirectory(RatisSettings settings, int knownFeatureLevel) {
        this.settings = settings;
        this.knownFeatureLevel = knownFeatureLevel;
        this.standing = MemberStanding.none(settings);
    }

    /** Locks and checks the directory, unless that was already done. */
    public StorageGuard enter() throws StartRejectedException {
        StorageGuard entered = guard;
        if (entered == null) {
            entered = StorageGuard.enter(settings, knownFeatureLevel);
            removeStopMark(entered);
            guard = entered;
            standing = entered.standing();
        }
        return entered;
    }

    private void removeStopMark(StorageGuard entered) throws StartRejectedException {
        Path directory = settings.storage().directory();
        try {
            StopMark.remove(directory);
        } catch (IOException e) {
            entered.close();
            throw new StartRejectedException(
                    StartRejectedException.Reason.NOT_WRITABLE,
                    "data directory " + directory + " cannot be written: " + FileFault.text(e),
                    e);
        }
    }

    public void release() {
        release(WRITE_MS);
    }

    /** Unlocks the directory, after waiting at most this long for a write in progress. Later writes are dropped. */
    void release(long waitMs) {
        StorageGuard entered = guard;
        guard = null;
        boolean isIdle = awaitWrite(waitMs);
        standing = MemberStanding.none(settings);
        if (entered != null) {
            if (isIdle) {
                markStopped();
            }
            entered.close();
        }
    }

    private void markStopped() {
        try {
            StopMark.write(settings.storage().directory());
        } catch (IOException e) {
            LOG.warn("event=stop_not_recorded folder={}: {}", settings.storage().directory(), FileFault.text(e));
        }
    }

    public UUID groupId() {
        return standing.groupId();
    }

    /** This member's identity; {@code listed} is its admission number (see {@code Incarnations}) in the member list. */
    public Identity identity(long listed) {
        return standing.identity(listed);
    }

    public boolean isAdmitted() {
        return standing.isAdmitted();
    }

    /** Whether the directory is an old copy, whose member has lost what it acknowledged. */
    public boolean isOutdated() {
        return standing.isOutdated();
    }

    /** Whether this member had a vote before its directory was lost, and has not got it back yet. */
    public boolean hadVote() {
        return standing.hadVote();
    }

    public boolean isReplaced(long admission) {
        return standing.isReplaced(admission);
    }

    public Map<MemberId, Long> directories() {
        return standing.directories();
    }

    /** Sets the Raft group that this member is waiting to join while its directory is empty. */
    public void seek(UUID group) {
        standing.seek(group);
    }

    /** The file next to the data directory that lists the members added later. */
    public MemberNote note() {
        return new MemberNote(settings);
    }

    /** Whether the directory has an {@link InitFile}. */
    public boolean hasInitFile() {
        return new InitFile(settings.storage().directory()).exists();
    }

    /** Deletes the {@link InitFile}, because the ensemble exists. */
    public void deleteInitFile() {
        write(new InitFile(settings.storage().directory())::delete);
    }

    /** All members, including this one, as last recorded in the directory; for use before the start. */
    public List<Member> lastMembers() {
        StorageGuard entered = guard;
        try {
            return entered == null ? List.of() : entered.members();
        } catch (IOException | RuntimeException e) {
            // The startup checks read the member list file too, and report what is wrong with it.
            LOG.debug("event=member_list_unreadable", e);
            return List.of();
        }
    }

    /** Records that this member was a voter, so that it can ask for its vote back, even after a restart. */
    public void missVote() {
        write(standing::missVote);
    }

    /** Records what is known about the ensemble id. An id that is already recorded is not changed. */
    public void affiliate(Affiliation affiliation) {
        write(() -> standing.affiliate(affiliation));
    }

    /**
     * Records that this member has been added, or has regained its vote, if this member list says so. {@code admission}
     * is its number in that list; see {@code Incarnations}.
     */
    public void admit(Membership seen, long admission) {
        write(() -> standing.admit(seen, admission));
    }

    /** Returns whether no write is in progress any more. */
    private boolean awaitWrite(long waitMs) {
        try {
            if (writing.tryLock(waitMs, TimeUnit.MILLISECONDS)) {
                writing.unlock();
                return true;
            }
            LOG.warn(
                    "event=write_not_finished folder={} after_ms={}",
                    settings.storage().directory(),
                    waitMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    interface Change {
        void make() throws IOException;
    }

    /** Makes a change, unless the directory was released. */
    void whileEntered(Change change) throws IOException {
        writing.lock();
        try {
            if (guard != null) {
                change.make();
            }
        } finally {
            writing.unlock();
        }
    }

    private void write(Change change) {
        try {
            whileEntered(change);
        } catch (IOException e) {
            throw new UncheckedIOException("the data directory cannot be written", e);
        }
    }

    /** Records that the member was removed, so that it does not start on this directory again. */
    public void markRemoved() {
        try {
            whileEntered(() -> standing.write(MemberMarker.State.REMOVED));
        } catch (IOException e) {
            LOG.error("event=removal_not_recorded", e);
        }
    }

    /** Records that this member's state has diverged, so that it does not start with it again. */
    public void quarantine(String reason) throws IOException {
        whileEntered(() -> Quarantine.begin(settings.storage().directory(), reason));
    }

    /** Replaces the members in the {@link MemberNote}, the file that lists the members that were added later. */
    public void writeNote(List<Member> others) {
        write(() -> note().write(others));
    }

    /** The highest feature level that this member's version supports. */
    public int knownFeatureLevel() {
        return knownFeatureLevel;
    }
}
