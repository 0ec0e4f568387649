package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.tree.CreateMode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The log entries that the leader has proposed, and that the state may not show yet. Thread-safe. */
final class EntriesInFlight {
    // Guarded by this object.
    private final List<Entry> proposed = new ArrayList<>();

    /**
     * The entries with lock contenders whose proposals have failed. Each may still be applied, unless a later entry has
     * been. Guarded by this object.
     */
    private final List<Entry> uncertain = new ArrayList<>();

    private long proposals;

    /** An entry on its way through the log. Compared by identity. */
    private static final class Entry {
        private final Batch batch;
        private final long growthMax;
        private long number;

        private Entry(Batch batch) {
            this.batch = batch;
            this.growthMax = growthMax(batch);
        }
    }

    /** A state, and the entries that may be applied after it and before the next entry. */
    static final class Outlook {
        private final MachineState state;
        private final List<Entry> proposed;
        private final List<Entry> uncertain;

        private Outlook(MachineState state, List<Entry> proposed, List<Entry> uncertain) {
            this.state = state;
            this.proposed = proposed;
            this.uncertain = uncertain;
        }

        /** The state without the entries. */
        MachineState state() {
            return state;
        }

        /** The most that the entries and the next batch can add to the state. */
        long growthMaxWith(Batch next) {
            long bytes = growthMax(next);
            for (Entry entry : proposed) {
                bytes += entry.growthMax;
            }
            return bytes;
        }

        /** The state after a trial run of the entries. */
        MachineState expectedState() {
            MachineState expected = state;
            for (Entry entry : proposed) {
                for (CommandEnvelope envelope : entry.batch.envelopes()) {
                    if (isUnapplied(envelope)) {
                        expected = CoordinationMachine.apply(expected, entry.batch.timeMs(), envelope)
                                .next();
                    }
                }
            }
            return expected;
        }

        /** The creations of contenders for unary calls that may still be applied. */
        Stream<Command.Create> unaryContenders() {
            return Stream.concat(proposed.stream(), uncertain.stream())
                    .flatMap(entry -> entry.batch.envelopes().stream())
                    .filter(envelope -> createsUnaryContender(envelope) && isUnapplied(envelope))
                    .map(envelope -> (Command.Create) envelope.command());
        }

        private boolean isUnapplied(CommandEnvelope envelope) {
            return !state.sessions().hasApplied(envelope.sessionId(), envelope.writeNumber());
        }
    }

    /** The create of a {@code Lock} call is sent in a member's own session, not in the session that owns the znode. */
    private static boolean createsUnaryContender(CommandEnvelope envelope) {
        return envelope.command() instanceof Command.Create create
                && create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL
                && !create.owner().equals(envelope.sessionId());
    }

    private static long growthMax(Batch batch) {
        long bytes = 0;
        for (CommandEnvelope envelope : batch.envelopes()) {
            bytes += HeapBytes.growthMax(envelope);
        }
        return bytes;
    }

    /** Reads the entries before the state, so that an entry that is released in between is in the state. */
    Outlook outlook(Supplier<MachineState> current) {
        List<Entry> proposedNow;
        List<Entry> uncertainNow;
        synchronized (this) {
            proposedNow = List.copyOf(proposed);
            uncertainNow = List.copyOf(uncertain);
        }
        return new Outlook(current.get(), proposedNow, uncertainNow);
    }

    /** Follows an entry until its proposal completes, which means that it is applied or has failed. */
    CompletableFuture<Void> add(Batch batch, CompletableFuture<Void> proposal) {
        Entry entry = new Entry(batch);
        synchronized (this) {
            entry.number = ++proposals;
            proposed.add(entry);
        }
        return proposal.whenComplete((done, failure) -> release(entry, failure == null));
    }

    private synchronized void release(Entry entry, boolean isApplied) {
        boolean wasProposed = proposed.remove(entry);
        if (isApplied) {
            uncertain.removeIf(failed -> failed.number < entry.number);
        } else if (wasProposed && entry.batch.envelopes().stream().anyMatch(EntriesInFlight::createsUnaryContender)) {
            uncertain.add(entry);
        }
    }

    /** This member no longer leads. */
    synchronized void clear() {
        proposed.clear();
        uncertain.clear();
    }
}
