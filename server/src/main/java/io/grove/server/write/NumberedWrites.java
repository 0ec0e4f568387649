package io.grove.server.write;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.machine.Applied;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.time.Repetition;
import io.grove.session.Session;
import io.grove.session.WriteWindow;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Exactly-once writes of clients without a stream. Each is proposed in its client's session, under the client's write
 * number, so the state machine applies it once, whichever members propose it. The result is read from the session.
 *
 * <p>A request can be rejected before it reaches the log, and its client cannot know whether that has used the number.
 * So clients always continue with the next number, and the skipped ones are filled with barriers. That also ensures
 * that an abandoned write is never applied after a later one.
 *
 * <p>Guarded by the state lock.
 */
public final class NumberedWrites implements AppliedObserver {
    /** The most write numbers that one write may skip; each is filled with a barrier (a no-op command). */
    public static final int SKIPPED_MAX = 100;

    private static final int RESULTS_KEPT = 16;

    /** The size limit of the results that a session keeps in addition to its latest one. */
    private static final long EARLIER_RESULTS_BYTES = 32 << 10;

    private final LocalState state;
    private final Forwarder forwarder;
    private final StateLimit limit;
    private final InternalSession internal;
    private final Map<SessionId, Set<Write>> pending = new LinkedHashMap<>();

    /** A write that waits for its result. Compared by identity. */
    public static final class Write {
        private final SessionId session;
        private final long number;
        private final ClientWrite request;
        private final WriteCompletion completion;
        private boolean isSent;
        private int ticksWaited;

        /** Creates a write. {@code completion} gets its {@link WriteOutcome}. */
        public Write(SessionId session, long number, ClientWrite request, WriteCompletion completion) {
            this.session = session;
            this.number = number;
            this.request = request;
            this.completion = completion;
        }

        private CommandEnvelope envelope(long attachEpoch, long writeNumber, Command command) {
            return new CommandEnvelope(
                    session, attachEpoch, writeNumber, 0, request.caller(), command, request.origin());
        }
    }

    NumberedWrites(LocalState state, Forwarder forwarder, StateLimit limit, Lanes lanes, InternalSession internal) {
        this.internal = internal;
        this.state = state;
        this.forwarder = forwarder;
        this.limit = limit;
        lanes.onLoss(() -> all().forEach(this::send));
    }

    /** The number of unused write numbers below this one; 0 if the session does not exist. Needs no lock. */
    public static long skipped(MachineState root, SessionId id, long number) {
        Session session = root.sessions().find(id);
        return session == null ? 0 : Math.max(0, number - session.lastWriteNumber() - 1);
    }

    /** Adds a write that skips at most {@link #SKIPPED_MAX} numbers. It may complete within this call. */
    public void submit(Write write) {
        if (!complete(write, state.current(), null)) {
            pending.computeIfAbsent(write.session, id -> new LinkedHashSet<>()).add(write);
            send(write);
        }
    }

    /** Whether a call at this member waits for the write with this number. */
    public boolean isPending(SessionId session, long number) {
        return pending.getOrDefault(session, Set.of()).stream().anyMatch(write -> write.number == number);
    }

    /** Stops sending a write. A copy that was already sent may still be applied. */
    public void withdraw(Write write) {
        pending.computeIfPresent(write.session, (id, writes) -> {
            writes.remove(write);
            return writes.isEmpty() ? null : writes;
        });
    }

    private void send(Write write) {
        MachineState root = state.current();
        Session session = root.sessions().findUsable(write.session);
        if (session == null) {
            completeAll(write.session, root, null);
            return;
        }
        // A process that has no stored audit progress audits only the commands that follow the opening of its session.
        if (internal.sessionId().isNone()) {
            write.isSent = false;
            return;
        }
        long kept = Math.min(RESULTS_KEPT, limit.unacknowledgedMax(root, session));
        long tooLarge = lastBeyondSize(session.window());
        List<CommandEnvelope> envelopes = new ArrayList<>();
        for (long number = session.lastWriteNumber() + 1; number <= write.number; number++) {
            Command command = number == write.number ? write.request.logged() : new Command.Barrier();
            long acknowledged = Math.max(tooLarge, number - kept);
            envelopes.add(write.envelope(session.attachEpoch(), number, command).acknowledging(acknowledged));
        }
        write.isSent = envelopes.isEmpty() || forwarder.send(envelopes);
    }

    /**
     * The number up to which the next write must release results, so that the remaining ones are small; 0 if they all
     * are. A client that sends the next number no longer waits for them.
     */
    private static long lastBeyondSize(WriteWindow window) {
        long bytes = 0;
        for (int i = window.recorded().size() - 1; i >= 0; i--) {
            bytes += HeapBytes.ofRecorded(window.recorded().get(i));
            if (bytes > EARLIER_RESULTS_BYTES) {
                return window.firstNumber() + i;
            }
        }
        return 0;
    }

    /**
     * Sends the writes that could not be sent, and periodically resends writes whose loss may not have been reported.
     */
    void tick() {
        for (Write write : all()) {
            if (!write.isSent || Repetition.isDueForWrite(++write.ticksWaited)) {
                send(write);
            }
        }
    }

    private List<Write> all() {
        return pending.values().stream().flatMap(Set::stream).toList();
    }

    @Override
    public void applied(Applied applied) {
        if (!pending.isEmpty()) {
            completeAll(applied.envelope().sessionId(), applied.next(), applied);
        }
    }

    @Override
    public void restored(MachineState root) {
        List.copyOf(pending.keySet()).forEach(session -> completeAll(session, root, null));
    }

    private void completeAll(SessionId session, MachineState root, @Nullable Applied current) {
        for (Write write : List.copyOf(pending.getOrDefault(session, Set.of()))) {
            complete(write, root, current);
        }
    }

    /** Completes the write if its outcome is known. {@code current} is the command being applied, if any. */
    private boolean complete(Write write, MachineState root, @Nullable Applied current) {
        Session session = root.sessions().findUsable(write.session);
        if (session != null && write.number > session.lastWriteNumber()) {
            return false;
        }
        CommandEnvelope envelope = write.envelope(0, write.number, write.request.requested());
        withdraw(write);
        write.completion.applied(
                session == null
                        ? WriteOutcome.failed(envelope, root, ErrorCode.SESSION_EXPIRED, Explanation.NONE)
                        : WriteOutcome.of(envelope, root, session, current));
        return true;
    }
}
