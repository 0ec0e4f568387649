package io.grove.server.history.replay;

import io.grove.access.Tenant;
import io.grove.command.Change;
import io.grove.history.HistoryException;
import io.grove.history.HistorySink;
import io.grove.history.KeptHistory;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One replay that a member makes for a caller without the duty BACKUP: a tenant's owner or, while no administrator is
 * named, any client. It sends the subtrees at a moment and their later changes, and never a znode that the caller may
 * not read. The history begins when the tenant was added, or when a move from ZooKeeper ended.
 */
public final class SubtreeReplay implements Replay.Listener {
    private final Query query;
    private final KeptHistory history;
    private final Runnable check;
    private final boolean isMoved;
    private final SubtreeWriter writer;
    private MachineState first = MachineState.EMPTY;
    private boolean hasBegun;

    /** Whether writes without events have changed the subtrees since the last state that was sent. */
    private boolean isBehind;

    /**
     * A caller's query.
     *
     * @param tenant the tenant that the caller owns and that contains the paths; null if the caller is no owner
     * @param isOnlyState whether the changes after the moment are left out
     */
    public record Query(
            Caller caller, @Nullable Tenant tenant, List<ZnodePath> tops, Moment from, boolean isOnlyState) {
        /** The highest znode that is sent. */
        ZnodePath root() {
            return tenant == null ? ZnodePath.ROOT : tenant.root();
        }

        /** Whether a path is in one of the subtrees, or an ancestor of one up to the root. */
        boolean includes(ZnodePath path) {
            return path.isWithin(root()) && tops.stream().anyMatch(top -> path.isWithin(top) || top.isWithin(path));
        }
    }

    /** The caller may not read a znode of the subtrees. */
    public static final class UnreadableException extends RuntimeException {
        UnreadableException(ZnodePath path) {
            super("the past or current ACL of " + path
                    + " does not let the caller read the znode and its ACL: request a path that excludes it,"
                    + " or ask an administrator or a user with the duty BACKUP");
        }
    }

    /**
     * Aborts a replay whose base snapshot is older than the tenant, so that it can restart at the tenant's creation.
     */
    private static final class TooEarlyException extends IOException {}

    /**
     * Creates a replay that writes to {@code out}, which should be buffered.
     *
     * @param check called often; may end the replay by throwing
     */
    public SubtreeReplay(
            Query query, Supplier<MachineState> present, KeptHistory history, Runnable check, OutputStream out) {
        this.query = query;
        this.history = history;
        this.check = check;
        this.isMoved = present.get().move().isFinished();
        this.writer = new SubtreeWriter(out, query, new ReplayGuard(query, present, history, check));
    }

    /**
     * Replays the history, and writes the queried subtrees to the output.
     *
     * @param freeBytes the largest memory size that the replayed state may have now
     */
    public void run(LongSupplier freeBytes) throws IOException {
        Replay replay = new Replay(this, (_, _) -> check.run(), freeBytes);
        try {
            try {
                read(replay);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            writer.end();
        } catch (HistoryException gap) {
            writer.gap(gap);
        }
    }

    private void read(Replay replay) throws IOException {
        Tenant tenant = query.tenant();
        long since = tenant == null ? 0 : tenant.sinceZxid();
        try {
            history.read(query.from(), new HistorySink() {
                @Override
                public void begin(Mark base, InputStream snapshot) throws IOException {
                    if (base.zxid() < since) {
                        throw new TooEarlyException();
                    }
                    replay.begin(base, snapshot);
                }

                @Override
                public void entry(long index, ByteBuffer batch) throws IOException {
                    replay.entry(index, batch);
                }

                @Override
                public boolean mark(Mark mark) throws IOException {
                    return replay.mark(mark);
                }
            });
        } catch (TooEarlyException early) {
            history.read(Moment.ofZxid(since), replay);
        }
    }

    @Override
    public void begun(MachineState state) {
        first = state;
    }

    @Override
    public void applied(MachineState before, Applied applied) {
        MachineState next = applied.next();
        if (!hasBegun && (!isInScope(before) || query.from().includes(next.zxid(), next.timeMs()))) {
            first = next;
            return;
        }
        try {
            begin();
            if (!query.isOnlyState()) {
                follow(before, applied);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void begin() throws IOException {
        if (hasBegun) {
            return;
        }
        if (!isInScope(first) || !query.from().includes(first.zxid(), first.timeMs())) {
            Mark begin = Mark.of(-1, first);
            Tenant tenant = query.tenant();
            throw new HistoryException(
                    tenant == null
                            ? "the history begins at " + begin + ", when the move from ZooKeeper ended"
                            : "the history of the tenant " + tenant.name() + " begins at " + begin
                                    + ", when it was added",
                    begin);
        }
        writer.whole(first, true);
        first = MachineState.EMPTY;
        hasBegun = true;
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object in both states.
    private void follow(MachineState before, Applied applied) throws IOException {
        ZnodePath root = query.root();
        if (!isInScope(applied.next())) {
            Tenant tenant = query.tenant();
            throw new HistoryException(
                    tenant == null
                            ? "a move from ZooKeeper has begun"
                            : "the tenant " + tenant.name() + " was removed meanwhile",
                    null);
        }
        if (before.tree().find(root) == applied.next().tree().find(root) && !writer.setsQuota(applied)) {
            return;
        }
        List<Change> events = writer.events(applied);
        if (events.isEmpty() && !writer.setsQuota(applied)) {
            isBehind = true;
        } else {
            catchUp(before);
            writer.step(before, applied, events);
        }
    }

    private void catchUp(MachineState state) throws IOException {
        if (isBehind) {
            writer.whole(state, false);
            isBehind = false;
        }
    }

    @Override
    public boolean proven(Mark mark, MachineState state) throws IOException {
        begin();
        catchUp(state);
        writer.mark(mark);
        return !query.isOnlyState();
    }

    /**
     * Whether a state belongs to the history that the caller may read. For a tenant, comparing zxids is not enough: one
     * that an earlier release moved here has the sinceZxid of its source ensemble.
     */
    private boolean isInScope(MachineState state) {
        Tenant tenant = query.tenant();
        if (tenant == null) {
            return isMoved ? state.move().isFinished() : !state.move().isRunning();
        }
        Tenant then = state.access().tenants().get(tenant.name());
        return then != null && then.sinceZxid() == tenant.sinceZxid();
    }
}
