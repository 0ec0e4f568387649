package io.grove.ratis.transport;

import io.grove.file.Fsync;
import io.grove.ratis.inside.ElectionState;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this member's term and vote from being forgotten. Ratis can lose them in three ways:
 *
 * <ul>
 *   <li>Its election thread writes them without the division's lock, and so can overwrite a later term or vote (RB-09).
 *       Here a request that may change them first ends the candidacy, and waits for that thread. A new candidacy does
 *       not pass its pre-vote while such a request is being handled, or that thread is still running.
 *   <li>It writes them only when they change in memory, so it never repeats a failed write (RB-10).
 *   <li>It does not sync the directory, so a power failure can revert the file (RB-08).
 * </ul>
 *
 * <p>{@link #sync} corrects the last two. Thread-safe; no method may be called with the division's lock.
 */
final class TermGuard {
    /** Ratis does not signal the end of a candidacy or of its thread, so a wait checks for those at this interval. */
    private static final long POLL_MS = 10;

    private final Runnable candidacyEnded;
    private final AtomicInteger changes = new AtomicInteger();
    private final AtomicInteger syncs = new AtomicInteger();
    private final Object directoryLock = new Object();
    private final Object changeEnded = new Object();

    /** Completes when the threads of all ended candidacies have exited. Set under the division's lock. */
    private volatile CompletableFuture<?> electionThreads = CompletableFuture.completedFuture(null);

    /** The newest term and vote that survive a power failure; null before the first sync. */
    private volatile @Nullable RaftStorageMetadata synced;

    /** The callback must end the candidacy's vote requests, because the election thread waits for them. */
    TermGuard(Runnable candidacyEnded) {
        this.candidacyEnded = candidacyEnded;
    }

    /**
     * Handles a request that may change the term or the vote, while no election thread can write them.
     *
     * @param isOutdated whether the request can no longer change them. It is evaluated under the division's lock, since
     *     a candidacy in a later term may have begun while the request waited for that lock, and must then continue
     */
    <T> T change(RaftServer.Division division, BooleanSupplier isOutdated, CheckedSupplier<T, IOException> handler)
            throws IOException {
        changes.incrementAndGet();
        try {
            CompletableFuture<?> threads;
            synchronized (division) {
                threads = isOutdated.getAsBoolean() ? electionThreads : endCandidacy(division);
            }
            threads.join();
            return handler.get();
        } finally {
            changes.decrementAndGet();
            synchronized (changeEnded) {
                changeEnded.notifyAll();
            }
        }
    }

    private CompletableFuture<?> endCandidacy(RaftServer.Division division) {
        synchronized (division) {
            if (division.getInfo().isCandidate() && division.getInfo().isAlive()) {
                CompletableFuture<?> thread = new ElectionState(division).endCandidacy();
                electionThreads = electionThreads.isDone() ? thread : CompletableFuture.allOf(electionThreads, thread);
                candidacyEnded.run();
            }
            return electionThreads;
        }
    }

    /** Completes when the threads of the candidacies that have been ended so far can no longer write. */
    CompletableFuture<?> earlierElections() {
        return electionThreads;
    }

    /**
     * Waits until nothing else can write the term or the vote, or this member is no longer a candidate. Each pre-vote
     * request must call this before it returns to Ratis, whatever its outcome.
     *
     * @param earlier {@link #earlierElections} when the request began. A later value may wait for the request itself
     */
    void awaitOtherWriters(RaftServer.Division division, CompletableFuture<?> earlier) throws InterruptedIOException {
        try {
            synchronized (changeEnded) {
                while ((changes.get() > 0 || !earlier.isDone())
                        && division.getInfo().isCandidate()) {
                    changeEnded.wait(POLL_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the candidacy has ended");
        }
    }

    /** Whether a reply may state this term. */
    boolean isSynced(long term) {
        RaftStorageMetadata known = synced;
        return known != null && known.getTerm() >= term;
    }

    /** Like {@link #sync}, for a reply that does not depend on the vote. It is cheap while the term stays the same. */
    void syncTerm(RaftServer.Division division) throws IOException {
        if (!isSynced(division.getInfo().getCurrentTerm())) {
            sync(division);
        }
    }

    /**
     * Returns when the current term and vote, or later ones, are on disk.
     *
     * @throws IOException also while the election thread is writing them
     */
    void sync(RaftServer.Division division) throws IOException {
        if (inMemory(division).equals(synced)) {
            return;
        }
        syncs.incrementAndGet();
        try {
            write(division);
            synchronized (directoryLock) {
                RaftStorageMetadata written = inFile(division);
                if (!written.equals(synced)) {
                    Fsync.sync(LogCut.directoryOf(division));
                    synced = written;
                }
            }
        } finally {
            syncs.decrementAndGet();
        }
    }

    private void write(RaftServer.Division division) throws IOException {
        if (isWritten(division)) {
            return;
        }
        synchronized (division) {
            if (isWritten(division)) {
                return;
            }
            if (division.getInfo().isCandidate()
                    || !electionThreads.isDone()
                    || !division.getInfo().isAlive()) {
                throw new IOException("the term of member " + division.getId() + " is not on the disk yet");
            }
            new ElectionState(division).persist();
        }
    }

    /** Whether this member is waiting for its disk to store a term or vote. */
    boolean isStoring(RaftServer.Division division) throws IOException {
        return syncs.get() > 0
                || (!isWritten(division)
                        && (division.getInfo().isCandidate() || changes.get() > 0 || !electionThreads.isDone()));
    }

    private static boolean isWritten(RaftServer.Division division) throws IOException {
        return inMemory(division).equals(inFile(division));
    }

    private static RaftStorageMetadata inMemory(RaftServer.Division division) {
        return RaftStorageMetadata.valueOf(division.getInfo().getCurrentTerm(), new ElectionState(division).votedFor());
    }

    /** Ratis caches the content of the file after each successful write, so this does no I/O. */
    private static RaftStorageMetadata inFile(RaftServer.Division division) throws IOException {
        return division.getRaftStorage().getMetadataFile().getMetadata();
    }
}
