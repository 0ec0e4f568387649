package io.grove.server.pipeline.stream;

import io.grove.command.Command;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.read.QueryCost;
import io.grove.server.read.Viewer;
import io.grove.server.request.Query;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionOutbox;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.server.write.CommitResults;
import io.grove.server.write.SessionLane;
import io.grove.tree.Znode;
import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * Pauses the reads of one stream while its outbox has a backlog. Otherwise, reads queued behind a write would complete
 * together, and overflow the outbox of a client that reads as fast as it can.
 *
 * <p>A read must not see later writes of its session, so it can only be paused while these are unsent. Writes stay
 * pipelined as long as the estimated responses before them are small. A commit that reads is paused like a read.
 *
 * <p>Paused requests count as in flight. A client that has stopped reading is disconnected when others need that
 * capacity. Guarded by the state lock, unless a method says otherwise.
 */
final class ReadBackpressure {
    /**
     * How often a paused read checks the outbox again. This notices space that other streams have freed, or that was
     * freed just before the pause.
     */
    private static final long CHECK_MS = 50;

    private static final long LISTED_ZNODE_BYTES = 128;
    /**
     * A paged read's response is estimated as the outbox's backlog threshold divided by this number, because a page may
     * contain znode data.
     */
    private static final int PAGE_PART = 8;

    private final LocalState state;
    private final Scheduler scheduler;
    private final SessionConnection connection;
    private final SessionOutbox outbox;
    private final SessionLane lane;
    private final AdmissionController.Share share;

    /** The estimated size of the responses to all reads that have entered the session's queue. */
    private long addedBytes;
    /** The same for the reads that have left it. */
    private long removedBytes;
    /**
     * The pending writes that are larger than all later ones. They bound a read's response size, because a read may
     * return the data of an earlier write.
     */
    private final ArrayDeque<Write> largestWrites = new ArrayDeque<>();

    private long writeCount;
    private boolean isCheckScheduled;
    private boolean isPaused;

    private record Write(long ordinal, long bytes) {}

    /** Estimates the size of a response. */
    @FunctionalInterface
    private interface Estimate {
        /** The size if an earlier write may first store this many bytes. */
        long bytes(long writtenBytes);
    }

    ReadBackpressure(
            LocalState state,
            Scheduler scheduler,
            SessionConnection connection,
            SessionLane lane,
            AdmissionController.Share share) {
        this.state = state;
        this.scheduler = scheduler;
        this.connection = connection;
        this.outbox = connection.outbox();
        this.lane = lane;
        this.share = share;
    }

    /** Whether a read should wait instead of being served now. Needs no lock. */
    boolean shouldWait(Query query) {
        return shouldWait(writtenBytes -> responseBytes(query, writtenBytes));
    }

    private boolean shouldWait(Estimate response) {
        return outbox.backpressure().shouldWait(outbox.backpressure().isCrowded() ? response.bytes(0) : 0);
    }

    /**
     * Like {@link #shouldWait}, for a STALE read, which must not wait in the session's queue for anything but a slow
     * client.
     */
    boolean shouldWaitStale(Query query) {
        return (lane.isIdle() || (isPaused && lane.writes() == 0)) && shouldWait(query);
    }

    /** A write of this size was added to the session's queue. */
    void written(long bytes) {
        while (!largestWrites.isEmpty() && largestWrites.getLast().bytes() <= bytes) {
            largestWrites.removeLast();
        }
        largestWrites.addLast(new Write(++writeCount, bytes));
        forgetAppliedWrites();
    }

    private void forgetAppliedWrites() {
        while (!largestWrites.isEmpty() && largestWrites.getFirst().ordinal() <= writeCount - lane.writes()) {
            largestWrites.removeFirst();
        }
    }

    /** The backpressure for a read that is added to the session's queue now. */
    SessionLane.Backpressure of(Query query) {
        return of(writtenBytes -> responseBytes(query, writtenBytes));
    }

    /** Holds back the write that is added to the session's queue next, if it is a commit that reads. */
    void pace(Command write) {
        if (!(write instanceof Command.Multi commit)) {
            return;
        }
        Estimate reads = writtenBytes -> CommitResults.readBytes(state.current().tree(), commit, writtenBytes);
        if (reads.bytes(largestWriteBytes()) > 0) {
            lane.pace(state.current(), of(reads));
        }
    }

    private long largestWriteBytes() {
        forgetAppliedWrites();
        return largestWrites.isEmpty() ? 0 : largestWrites.getFirst().bytes();
    }

    private SessionLane.Backpressure of(Estimate response) {
        if (lane.isIdle()) {
            return new Read(response, 0, false);
        }
        long bytes = response.bytes(largestWriteBytes());
        addedBytes += bytes;
        return new Read(response, bytes, mayPause(addedBytes - removedBytes));
    }

    /** Whether the last of the waiting reads whose responses have this total size may have to be paused. */
    private boolean mayPause(long waitingBytes) {
        return outbox.bytes() + waitingBytes > outbox.backpressure().backlogBytes()
                || outbox.backpressure().shouldWait(waitingBytes);
    }

    /** The estimated size of a response, if an earlier write may first store this many bytes. */
    long responseBytes(Query query, long writtenBytes) {
        MachineState current = state.current();
        return switch (query) {
            case Query.Get get -> {
                Znode znode = current.tree().find(get.path());
                yield Math.max(writtenBytes, znode == null ? 0 : znode.dataLength());
            }
            case Query.Batch batch -> {
                long bytes = 0;
                for (Iterator<Query> parts = batch.queries().iterator();
                        parts.hasNext() && bytes < outbox.bytesMax(); ) {
                    bytes += LISTED_ZNODE_BYTES + responseBytes(parts.next(), writtenBytes);
                }
                yield bytes;
            }
            case Query.Paged _ -> outbox.backpressure().backlogBytes() / PAGE_PART;
            case Query.Exists _, Query.CountDescendants _, Query.ChildNames _ -> listedBytes(current, query);
            case Query.EphemeralPaths _, Query.LockHolders _, Query.GetAcl _ -> listedBytes(current, query);
            case Query.GetQuota _, Query.GetAccess _, Query.CheckPermission _ -> listedBytes(current, query);
            case Query.CheckDuty _ -> listedBytes(current, query);
        };
    }

    private long listedBytes(MachineState current, Query query) {
        long znodes = QueryCost.of(current, query, new Viewer(connection.sessionId(), connection.caller()));
        return Math.min(LISTED_ZNODE_BYTES * znodes, outbox.bytesMax());
    }

    private boolean pauses(Estimate response) {
        boolean wasPaused = isPaused;
        isPaused = shouldWait(response);
        if (isPaused != wasPaused) {
            share.setPaused(isPaused);
        }
        if (isPaused) {
            outbox.backpressure().onProgress(() -> scheduler.schedule(() -> state.locked(this::resume), 0));
        }
        if (isPaused && !isCheckScheduled) {
            isCheckScheduled = true;
            scheduler.schedule(() -> state.locked(this::check), CHECK_MS);
        }
        return isPaused;
    }

    private void check() {
        isCheckScheduled = false;
        share.setStalled(isPaused && !connection.isReleased() && outbox.isStalled());
        if (share.mustGiveWay()) {
            connection.evict("its waiting requests take capacity that other clients need");
        }
        resume();
    }

    private void resume() {
        if (isPaused && !connection.isReleased()) {
            lane.resume(state.current());
        }
    }

    /** The backpressure for one read. */
    private final class Read implements SessionLane.Backpressure {
        private final Estimate response;
        private final long bytes;
        /** The value of {@link #addedBytes} that includes this read. */
        private final long position = addedBytes;

        private boolean mayPause;
        private boolean hasPaused;

        private Read(Estimate response, long bytes, boolean mayPause) {
            this.response = response;
            this.bytes = bytes;
            this.mayPause = mayPause;
        }

        /** Lets later writes go once the responses up to this one fit, so that a long pipeline keeps moving. */
        @Override
        public boolean delaysWrites() {
            mayPause = mayPause && mayPause(position - removedBytes);
            return mayPause || hasPaused;
        }

        @Override
        public boolean pauses() {
            boolean pauses = ReadBackpressure.this.pauses(response);
            hasPaused |= pauses;
            return pauses;
        }

        @Override
        public void removed() {
            removedBytes += bytes;
        }
    }
}
