package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.StateFull;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.server.state.AppliedObserver;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodeTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state within its {@link StateLimit}. The leader decides before the log, so the apply does not depend on any
 * setting. A rejected write is replaced by {@link StateFull}, which takes its position in the session's order.
 *
 * <p>Far from the limit, an upper bound on the growth from the entries in flight is enough. Near it, the gate applies
 * these entries and the new one to the current state as a trial, and so knows what each write really adds: a write that
 * will fail, or frees as much as it adds, passes.
 *
 * <p>The gate also makes the leader's other decisions that depend on the entries in flight: {@link ContenderCreates}
 * and {@link ForeignEphemerals}.
 *
 * <p>Thread-safe; one thread at a time passes entries, in the order of the log.
 */
public final class StateGate {
    private static final Logger LOG = LoggerFactory.getLogger(StateGate.class);
    private static final long WARNING_EVERY_MS = 60_000;

    private final Supplier<MachineState> current;
    private final StateLimit limit;
    private final BootstrapPolicy bootstrap;
    private final ContenderCreates contenders = new ContenderCreates();

    // The log entries that were proposed and have not completed. Guarded by this object.
    private final List<Entry> inFlight = new ArrayList<>();

    /**
     * The entries with lock contenders whose proposals have failed. Each may still be applied, unless a later entry has
     * been. Guarded by this object.
     */
    private final List<Entry> uncertain = new ArrayList<>();

    private long proposals;
    private long nextWarningMs;

    /** An entry on its way through the log. */
    private static final class Entry {
        private final Batch batch;
        private final long growthMax;
        private long number;

        private Entry(Batch batch) {
            this.batch = batch;
            this.growthMax =
                    batch.envelopes().stream().mapToLong(HeapBytes::growthMax).sum();
        }
    }

    StateGate(Supplier<MachineState> current, StateLimit limit, BootstrapPolicy bootstrap) {
        this.current = current;
        this.limit = limit;
        this.bootstrap = bootstrap;
    }

    /** The observer that must receive every applied command. */
    AppliedObserver observer() {
        return contenders;
    }

    /** The tenant of a session in the current state; empty if it has none. */
    String tenantOf(SessionId id) {
        return current.get().sessions().tenantOf(id);
    }

    /** The current tree, without the entries in flight. */
    ZnodeTree tree() {
        return current.get().tree();
    }

    /**
     * Proposes a batch, with its rejected commands replaced. The future of the log completes when the entry is applied
     * or has failed.
     */
    CompletableFuture<Void> pass(Batch batch, Function<Batch, CompletableFuture<Void>> log) {
        Entry entry = admit(batch);
        CompletableFuture<Void> proposed = log.apply(entry.batch);
        synchronized (this) {
            entry.number = ++proposals;
            inFlight.add(entry);
        }
        return proposed.whenComplete((done, failure) -> release(entry, failure == null));
    }

    private Entry admit(Batch requested) {
        // Read the entries before the state, so that an entry that is released in between is in the state.
        List<Entry> earlier = inFlight();
        List<Entry> failed = uncertain();
        MachineState state = current.get();
        Batch evaluated = contenders.evaluated(
                requested,
                Stream.concat(earlier.stream(), failed.stream()).flatMap(other -> other.batch.envelopes().stream()));
        Batch batch = ImpliedPaths.limited(bootstrap.prependedTo(evaluated, state), state.tree(), limit.bytesMax());
        Entry entry = new Entry(batch);
        long growthMax = entry.growthMax;
        for (Entry other : earlier) {
            growthMax += other.growthMax;
        }
        return isNearLimit(state, growthMax, batch) || needsTrial(batch)
                ? new Entry(tried(after(state, earlier), batch))
                : entry;
    }

    private boolean isNearLimit(MachineState state, long growthMax, Batch batch) {
        boolean isNear = limit.mayReject(state, state.footprint().bytes() + growthMax);
        for (CommandEnvelope envelope : batch.envelopes()) {
            if ((isNear || limit.mayExceedShare(state, growthMax, envelope)) && mayBeRejected(envelope)) {
                return true;
            }
        }
        return false;
    }

    private static boolean needsTrial(Batch batch) {
        for (int i = 0; i < batch.envelopes().size(); i++) {
            Command command = batch.envelopes().get(i).command();
            if ((command instanceof Command.CloseSession close && close.isEviction())
                    || ForeignEphemerals.mayMeet(command)) {
                return true;
            }
        }
        return false;
    }

    private synchronized List<Entry> inFlight() {
        return List.copyOf(inFlight);
    }

    private synchronized List<Entry> uncertain() {
        return List.copyOf(uncertain);
    }

    private synchronized void release(Entry entry, boolean isApplied) {
        boolean wasInFlight = inFlight.remove(entry);
        if (isApplied) {
            uncertain.removeIf(failed -> failed.number < entry.number);
        } else if (wasInFlight && entry.batch.envelopes().stream().anyMatch(ContenderCreates::isUnaryContender)) {
            uncertain.add(entry);
        }
    }

    /** This member no longer leads. */
    synchronized void releaseAll() {
        inFlight.clear();
        uncertain.clear();
    }

    private static MachineState after(MachineState applied, List<Entry> entries) {
        MachineState state = applied;
        for (Entry entry : entries) {
            for (CommandEnvelope envelope : entry.batch.envelopes()) {
                Session sender = applied.sessions().find(envelope.sessionId());
                if (sender == null || envelope.writeNumber() > sender.lastWriteNumber()) {
                    state = next(state, entry.batch, envelope);
                }
            }
        }
        return state;
    }

    private Batch tried(MachineState before, Batch batch) {
        List<CommandEnvelope> admitted = new ArrayList<>(batch.envelopes().size());
        MachineState state = before;
        for (CommandEnvelope requested : batch.envelopes()) {
            // Skip an eviction if its session is no longer evictable: it may have taken a lock since a member chose it.
            boolean isSpared = requested.command() instanceof Command.CloseSession close
                    && close.isEviction()
                    && !state.sessions().isEvictable(state.sessions().find(close.sessionId()));
            CommandEnvelope envelope = isSpared ? requested.with(new Command.Barrier()) : requested;
            Applied trial = CoordinationMachine.apply(state, batch.timeMs(), envelope);
            Command failing = ForeignEphemerals.replacement(trial);
            if (failing != null) {
                envelope = envelope.with(failing);
                trial = CoordinationMachine.apply(state, batch.timeMs(), envelope);
            }
            MachineState next = trial.next();
            if (mayBeRejected(envelope) && !limit.allows(state.footprint(), trial)) {
                warn(state, batch.timeMs());
                envelope = StateFull.insteadOf(requested, limit.bytesMax());
                next = next(state, batch, envelope);
            }
            admitted.add(envelope);
            state = next;
        }
        return new Batch(batch.timeMs(), admitted);
    }

    /** Logs a full state, because ZooKeeper clients get no message with their error. */
    private synchronized void warn(MachineState state, long nowMs) {
        if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_EVERY_MS;
            LOG.warn(
                    "event=state_full bytes={} limit={}: writes beyond state.bytes.max are rejected",
                    state.footprint().bytes(),
                    limit.bytesMax());
        }
    }

    private static MachineState next(MachineState state, Batch batch, CommandEnvelope envelope) {
        return CoordinationMachine.apply(state, batch.timeMs(), envelope).next();
    }

    /** Commands of the ensemble itself always pass, and so do those that can only add a small result. */
    private static boolean mayBeRejected(CommandEnvelope envelope) {
        return !envelope.sessionId().isNone()
                && (HeapBytes.contentMax(envelope) > 0
                        || HeapBytes.growthMax(envelope) > StateLimit.SMALL_RESULT_BYTES);
    }
}
