package io.grove.ratis;

import io.grove.codec.FormatException;
import io.grove.command.Batch;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.history.Mark;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.HeapNeed;
import io.grove.ratis.directory.LogRecords;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.transport.SnapshotPartner;
import io.grove.replication.AppliedListener;
import io.grove.snapshot.HeapFitCheck;
import io.grove.snapshot.HeapTooSmallException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the coordination machine to Ratis: decode, apply, publish. Only Ratis's apply thread (during the start, the
 * starting thread) changes the state and the applied index, and calls the listener. Any of Ratis's threads may call the
 * other methods, with its locks held, so these only pass the call on.
 *
 * <p>A rejected command is a normal result, not an exception. An exception here means a bug, or a log of another
 * version: the member stops, because its state would differ from the others', and it reports that before Ratis closes
 * itself silently.
 */
final class RatisStateMachine extends BaseStateMachine implements SnapshotPartner {
    private static final Logger LOG = LoggerFactory.getLogger(RatisStateMachine.class);
    private static final CompletableFuture<Message> APPLIED = CompletableFuture.completedFuture(Message.EMPTY);
    private static final CompletableFuture<Void> FLUSHED = CompletableFuture.completedFuture(null);

    private final RatisSnapshots snapshots;
    private final AppliedListener listener;
    private final FailStop failStop;
    private final Runnable leadershipMayHaveChanged;
    private final int knownFeatureLevel;
    private final AtomicBoolean isLeaderMissed = new AtomicBoolean();
    private final HeapFitCheck heapCheck = new HeapFitCheck();
    private final IndexWaits waits = new IndexWaits();
    private final DecodedEntries decodedAhead = new DecodedEntries();

    /** Held while an entry is applied. It is fair, so that {@link #mark} waits for one entry at most. */
    private final ReentrantLock applying = new ReentrantLock(true);

    /**
     * An upper bound on the state's size in the heap after applying the whole log, computed when free heap became low;
     * 0 until then. Used only by the apply thread.
     */
    private long stateBytesMax;

    /** The state and its log index. */
    private volatile Position position = new Position(-1, MachineState.EMPTY);

    private volatile @Nullable RaftStorage storage;
    private final List<Runnable> beforeFlush = new CopyOnWriteArrayList<>();

    private record Position(long index, MachineState state) {}

    RatisStateMachine(
            RatisSnapshots snapshots,
            AppliedListener listener,
            FailStop failStop,
            Runnable leadershipMayHaveChanged,
            int knownFeatureLevel) {
        this.snapshots = snapshots;
        this.listener = listener;
        this.failStop = failStop;
        this.leadershipMayHaveChanged = leadershipMayHaveChanged;
        this.knownFeatureLevel = knownFeatureLevel;
    }

    // Life cycle

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            super.initialize(server, groupId, storage);
                            this.storage = storage;
                            SnapshotFiles.Loaded loaded = snapshots.store().open(storage);
                            restore(loaded == null ? TermIndex.INITIAL_VALUE : loaded.at(), stateOf(loaded));
                        },
                        IOException.class);
    }

    private static MachineState stateOf(SnapshotFiles.@Nullable Loaded loaded) {
        return loaded == null ? MachineState.EMPTY : loaded.state();
    }

    /**
     * Called before the leader's snapshot replaces the local one; the received snapshot must be synced to disk by then.
     * The caller is an RPC thread that holds Ratis's server lock, so this does not wait for the apply thread. It need
     * not, because {@link #reinitialize} runs on the apply thread, after the current entry.
     */
    @Override
    public void pause() {
        snapshots.history().keepAll(position.index());
        try {
            SnapshotFiles.forceReceived(Objects.requireNonNull(storage, "not initialized")
                    .getStorageDir()
                    .getTmpDir()
                    .toPath());
        } catch (IOException e) {
            throw new UncheckedIOException("the leader's snapshot could not be synced to disk", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void keepList(LogEntryProto list) throws IOException {
        snapshots.store().keepList(list);
    }

    /** The snapshot could not be installed: the local one is restored, and the state in memory is kept. */
    @Override
    public void resume() throws IOException {
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            snapshots.store().putBack();
            getLifeCycle().startAndTransition(() -> {});
            LOG.warn("event=snapshot_not_installed: the member keeps its own state");
        }
    }

    @Override
    public void reinitialize() throws IOException {
        try {
            SnapshotFiles.Loaded loaded = snapshots.reload();
            getLifeCycle().startAndTransition(() -> restore(loaded.at(), loaded.state()), IOException.class);
            LOG.info(
                    "event=snapshot_installed index={} zxid={}",
                    loaded.at().getIndex(),
                    loaded.state().zxid());
        } catch (HeapTooSmallException e) {
            failStop.stopQuietly(String.valueOf(e.getMessage()));
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            failStop.stop("the leader's snapshot could not be installed", e);
            throw e;
        }
    }

    private void restore(TermIndex at, MachineState restored) {
        position = new Position(at.getIndex(), restored);
        setLastAppliedTermIndex(at);
        listener.restored(restored);
        waits.applied(at.getIndex(), restored.zxid());
    }

    // Writes

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        Message message = request.getMessage();
        TransactionContext.Builder context = TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(message.getContent());
        if (message instanceof BatchMessage own) {
            return context.setStateMachineContext(own.batch()).build();
        }
        // Only this process proposes; a request through Ratis's client service must not reach the log.
        return context.build().setException(new StateMachineException("proposals come from the member itself"));
    }

    /**
     * Decodes an entry from the leader on the calling thread, so that the apply thread need not, unless too many
     * decoded entries are waiting.
     */
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        TransactionContext context = super.startTransaction(entry, role);
        if (!decodedAhead.hasCapacity(position.index())) {
            return context;
        }
        try {
            Batch batch = LogRecords.batch(entry);
            decodedAhead.add(entry.getIndex(), batch);
            context.setStateMachineContext(batch);
        } catch (FormatException | RuntimeException e) {
            // The entry may never be committed. If it is, the apply decodes it again and stops the member.
            LOG.error("event=undecodable_entry index={} reason=\"{}\"", entry.getIndex(), e.toString());
        }
        return context;
    }

    /** Ratis calls this on the thread that writes the log, before each flush. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        beforeFlush.forEach(Runnable::run);
        return FLUSHED;
    }

    /** Adds a step that runs before each flush of the log, on the log writer thread. */
    void beforeFlush(Runnable step) {
        beforeFlush.add(step);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext context) {
        LogEntryProto entry = context.getLogEntry();
        try {
            Batch batch = context.getStateMachineContext() instanceof Batch decoded ? decoded : LogRecords.batch(entry);
            apply(entry.getIndex(), batch);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            snapshots.applied(entry.getSerializedSize());
            requireHeapSpace(entry.getIndex());
            return APPLIED;
        } catch (IOException | RuntimeException | Error e) {
            failStop.stop("entry " + entry.getIndex() + " of the log could not be applied", e);
            throw new IllegalStateException("entry " + entry.getIndex() + " could not be applied", e);
        }
    }

    /**
     * Stops the member if the state no longer fits in the heap. The log may have been written with a larger heap, or
     * under a leader that did not know this member's limit.
     */
    private void requireHeapSpace(long index) throws IOException {
        long bytes = position.state().footprint().bytes();
        // The state's final size is estimated from the log before the heap is full, because reading the log needs
        // memory too.
        boolean fits = heapCheck.fits(bytes);
        if (stateBytesMax == 0 && (heapCheck.isTight(bytes) || !fits)) {
            Path log = Objects.requireNonNull(storage, "not initialized")
                    .getStorageDir()
                    .getCurrentDir()
                    .toPath();
            try {
                stateBytesMax = HeapNeed.stateBytesMax(bytes, index, log);
            } catch (IOException changed) {
                // Ratis renames and truncates the files of a running log. The next entry retries the measurement.
                LOG.debug("event=log_not_measured", changed);
            }
        }
        if (!fits) {
            String advice = heapCheck.advice(Math.max(bytes, stateBytesMax));
            failStop.stopQuietly(advice);
            throw new IOException(advice);
        }
    }

    private void apply(long index, Batch batch) {
        applying.lock();
        try {
            position = new Position(index, apply(position.state(), batch, knownFeatureLevel, listener::applied));
        } finally {
            applying.unlock();
        }
        waits.applied(index, position.state().zxid());
    }

    IndexWaits waits() {
        return waits;
    }

    /**
     * Applies the commands of an entry, and returns the state after them. Each outcome is passed on and dropped: its
     * state has its own copy of the znodes above each change, so those of one entry may not fit in the heap together.
     */
    static MachineState apply(MachineState before, Batch batch, int knownFeatureLevel, Consumer<Applied> outcomes) {
        MachineState current = before;
        for (CommandEnvelope envelope : batch.envelopes()) {
            Applied applied = CoordinationMachine.apply(current, batch.timeMs(), envelope);
            current = applied.next();
            if (current.featureLevel() > knownFeatureLevel) {
                // This version may not understand the next log entries, and must not guess.
                throw new IllegalStateException(FeatureLevel.tooHigh(current.featureLevel(), knownFeatureLevel));
            }
            outcomes.accept(applied);
        }
        return current;
    }

    /**
     * The index of the last applied entry, with the zxid, time and digest of the state after it. Waits for the entry
     * that is being applied, because clients may already have the results of its first commands.
     */
    Mark mark() {
        Position now;
        applying.lock();
        try {
            now = position;
        } finally {
            applying.unlock();
        }
        return Mark.of(now.index(), now.state());
    }

    // Snapshots

    MachineState state() {
        return position.state();
    }

    @Override
    public long takeSnapshot() throws IOException {
        return snapshots.take(getLastAppliedTermIndex(), position.state());
    }

    @Override
    public void keepLogFor(RaftPeerId follower, long index) {
        snapshots.purge().keepLogFor(follower, index);
    }

    @Override
    public void releaseLogOf(RaftPeerId follower) {
        snapshots.purge().releaseLogOf(follower);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return snapshots.getLatestSnapshot();
    }

    // Notifications

    /**
     * An entry without commands was applied. The applied index advances too, because a snapshot may end with this
     * entry, and a replay of the history has to reach it.
     */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        position = new Position(Math.max(index, position.index()), position.state());
        super.notifyTermIndexUpdated(term, index);
        waits.applied(position.index(), position.state().zxid());
    }

    /**
     * Stops a member that leads a term in which it did not vote for itself. Ratis counts the votes without its lock,
     * and does not recheck the term when it begins to lead. If the thread is delayed in between, the member may have
     * become a follower and a candidate again, and would lead the next term without any votes for it (RB-07).
     */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        if (leader.equals(member.getPeerId()) && !leader.equals(votedFor())) {
            IllegalStateException bug = new IllegalStateException("this member leads a term without an election");
            failStop.stop("the election went wrong", bug);
            throw bug;
        }
        isLeaderMissed.set(false);
        leadershipMayHaveChanged.run();
    }

    private RaftPeerId votedFor() {
        try {
            return Objects.requireNonNull(storage, "not initialized")
                    .getMetadataFile()
                    .getMetadata()
                    .getVotedFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void notifyLeaderReady() {
        leadershipMayHaveChanged.run();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        leadershipMayHaveChanged.run();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        failStop.stop("the log failed" + (entry == null ? "" : " at entry " + entry.getIndex()), cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
        failStop.stop("Ratis shut itself down", null);
    }

    @Override
    public void notifyExtendedNoLeader(RoleInfoProto role) {
        if (!isLeaderMissed.getAndSet(true)) {
            LOG.warn("event=no_leader_for_long member={}", getId());
        }
    }
}
