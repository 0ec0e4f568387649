package io.grove.server.leader;

import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.time.LogClock;
import io.grove.tree.NodeKind;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;

/**
 * Proposes, on the leader only, to delete containers whose last child is gone and znodes whose TTL has expired; the
 * state machine rechecks. Every member tracks these znodes, so that a new leader continues immediately. A container
 * that never had a child stays. Thread-safe; no other lock is taken under its lock.
 */
public final class NodeReaper {
    /** A proposal may be lost, so it is retried until it is applied. This is the first delay, which then doubles. */
    private static final long REPEAT_MS = 2_000;
    /** The maximum retry delay. */
    private static final long REPEAT_MAX_MS = 64_000;

    private final LogClock clock;
    private final int proposalsPerSweep;
    private final EnsembleProposer proposer;
    private final long containerEmptyMaxMs;
    private ReapIndex index;

    /**
     * A reaper of an empty tree.
     *
     * @param clock the clock that timestamps batches
     * @param proposalsPerSweep how many znodes one sweep checks
     * @param containerEmptyMaxMs how long a container stays after its last child has gone
     */
    public NodeReaper(LogClock clock, int proposalsPerSweep, long containerEmptyMaxMs, EnsembleProposer proposer) {
        this.clock = clock;
        this.proposalsPerSweep = proposalsPerSweep;
        this.proposer = proposer;
        this.containerEmptyMaxMs = containerEmptyMaxMs;
        this.index = new ReapIndex(containerEmptyMaxMs);
    }

    /** A command was applied. */
    public synchronized void applied(Applied applied) {
        if (applied.isMove() && applied.envelope().command() instanceof Command.Move step) {
            index.moved(step, applied.next());
        } else if (!applied.changes().isEmpty()) {
            index.applied(applied);
        }
    }

    /** Rebuilds the index after the state was replaced. Takes the lock only after reading the whole state. */
    public void restored(MachineState state) {
        ReapIndex ofState = ReapIndex.of(state, containerEmptyMaxMs);
        synchronized (this) {
            index = ofState;
        }
    }

    /**
     * Proposes to delete the expired znodes, except during a migration from ZooKeeper, when the state machine would
     * reject that.
     */
    public void sweep(MachineState state) {
        if (state.move().isRunning()) {
            return;
        }
        long nowMs = clock.nowMs();
        for (Command.Reap reap : expired(state, nowMs)) {
            proposer.propose(reap);
        }
    }

    private synchronized List<Command.Reap> expired(MachineState state, long nowMs) {
        List<Command.Reap> reaps = new ArrayList<>();
        for (ZnodePath path : index.due(nowMs, proposalsPerSweep)) {
            Znode znode = state.tree().find(path);
            if (znode != null && znode.kind() == NodeKind.PERSISTENT) {
                index.forget(path); // A write has made the container persistent.
                continue;
            }
            long endMs = znode == null ? 0 : ReapIndex.endMs(znode) + clock.skippedSinceMs(znode.mtimeMs());
            if (endMs > nowMs) {
                index.checkAgain(path, endMs);
                continue;
            }
            // Skip a tenant whose subtree is outdated or incomplete because of a move between ensembles: the state
            // machine would reject the command, so retries would fill the log until the tenant is discarded.
            Tenant tenant = state.access().tenantAt(path.value());
            if (znode != null && (tenant == null || !tenant.moveState().isAway())) {
                reaps.add(new Command.Reap(path, znode.pzxid()));
            }
            int proposals = index.proposals(path) + 1;
            index.checkAgain(path, nowMs + repeatMs(proposals), proposals);
        }
        return reaps;
    }

    private static long repeatMs(int proposals) {
        return proposals > 5 ? REPEAT_MAX_MS : REPEAT_MS << (proposals - 1);
    }

    /** The number of tracked znodes. */
    public synchronized int size() {
        return index.size();
    }
}
