package io.grove.server.write;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.time.Repetition;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The order of one session's requests at this member (SESSION_FIFO). It has no thread: it continues when a request
 * arrives, when one of its writes is applied, and when the condition of a waiting read is met.
 *
 * <p>Writes are pipelined: each is sent as soon as no earlier read waits for anything but writes, and stays here until
 * it is applied. A read after writes runs when the last of them is applied, on the state after that command, so that it
 * sees them but no later write of its session. A read with a condition of its own (a read index round, a zxid) delays
 * the writes after it. So does a read that its {@link Backpressure} pauses.
 *
 * <p>Whether a write was applied is read from the session in the state, which has the last write number and the
 * unacknowledged results, not from the single command. So a write that was already applied, and is resent after the
 * client has reattached, completes immediately. (Attaching has fenced the older connection, so the other writes are
 * certainly not applied.) The same holds when an installed snapshot skips over the apply.
 *
 * <p>Guarded by the state lock, unless a method says otherwise.
 */
public final class SessionLane {
    private final SessionId sessionId;
    private final long attachEpoch;
    private final Forwarder forwarder;
    private final BooleanSupplier isClientSilent;

    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    /**
     * The number of steps (reads and writes) that have left the queue and are being executed: each may still have to
     * enqueue its response.
     */
    private int underWay;

    private volatile int size;
    private volatile boolean isHeld;
    private int writes;
    private int auxiliarySteps;
    private int unsentWrites;
    private final AtomicLong acknowledged = new AtomicLong();
    private long lastSentNumber;
    private long lastCompletedNumber;
    private long rejectedNumber;
    private int ticksStuck;

    /** The command that is being applied; see {@link WriteOutcome#of}. */
    private @Nullable Applied present;

    /** Lets a read wait until its client can take the response. */
    public interface Backpressure {
        /** Never pauses a read. */
        Backpressure NONE = new Backpressure() {};

        /** Whether later writes must wait until the read has run, so that it can still be paused. */
        default boolean delaysWrites() {
            return false;
        }

        /**
         * Called when the read is next. After {@code true}, the lane waits for {@link #resume}. Not called once a later
         * write has been sent: the read must then run before that write is applied.
         */
        default boolean pauses() {
            return false;
        }

        /** Called when the read leaves the session's request queue, in the queue's order. */
        default void removed() {}
    }

    /** A read or write in the session's request queue. */
    interface Step {}

    /** A write that is to be applied. */
    private static final class WriteStep implements Step {
        CommandEnvelope envelope;
        final WriteCompletion completion;
        boolean isSent;

        WriteStep(CommandEnvelope envelope, WriteCompletion completion) {
            this.envelope = envelope;
            this.completion = completion;
        }
    }

    /** A read, or any other step on the state, which runs when all earlier steps are done and its condition is met. */
    public static final class ReadStep implements Step {
        private @Nullable Runnable onOvertaken;
        private Consumer<MachineState> body;
        private boolean isReady;
        private boolean holdsWrites;
        private boolean isAuxiliary;
        private Backpressure backpressure;

        private ReadStep(
                Consumer<MachineState> body,
                @Nullable Runnable onOvertaken,
                Backpressure backpressure,
                boolean isReady) {
            this.backpressure = backpressure;
            this.body = body;
            this.onOvertaken = onOvertaken;
            this.isReady = isReady;
        }

        private boolean delaysWrites() {
            return !isReady || holdsWrites || backpressure.delaysWrites();
        }
    }

    /**
     * Creates an empty lane. It sends no write while {@code isClientSilent} is true, because a write would renew the
     * session at the leader.
     */
    public SessionLane(SessionId sessionId, long attachEpoch, Forwarder forwarder, BooleanSupplier isClientSilent) {
        this.isClientSilent = isClientSilent;
        this.sessionId = sessionId;
        this.attachEpoch = attachEpoch;
        this.forwarder = forwarder;
    }

    SessionId sessionId() {
        return sessionId;
    }

    /**
     * Whether no step waits and all responses are queued for sending, so that an immediate response overtakes nothing.
     * Needs no lock; {@code true} is reliable only for the thread that adds steps.
     */
    public boolean isIdle() {
        return size == 0;
    }

    public int size() {
        return size;
    }

    /** Number of writes that are not applied yet. */
    public int writes() {
        return writes;
    }

    /** Sends no writes until {@link #flush}, so that writes which arrive together are sent together. Needs no lock. */
    public void hold() {
        isHeld = true;
    }

    /**
     * Ends {@link #hold} without the lock, and returns whether {@link #flush} may have writes to send. A concurrent
     * write is counted before its thread checks the hold, so either this method sees the write or that thread sends it.
     */
    public boolean stopHolding() {
        isHeld = false;
        return !isIdle();
    }

    /** Sends the delayed writes. */
    public void flush() {
        isHeld = false;
        sendUnsent();
    }

    /**
     * The client has all results up to this number, so they may be forgotten. Needs no lock, because it comes with
     * heartbeats.
     */
    public void acknowledged(long writeNumber) {
        acknowledged.accumulateAndGet(writeNumber, Math::max);
    }

    /** The client has all results up to this number. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** Adds a write of a caller; it may complete within this call, if it was already applied. */
    public void write(
            MachineState current,
            long writeNumber,
            Caller caller,
            Command command,
            WriteOrigin origin,
            WriteCompletion completion) {
        CommandEnvelope envelope =
                new CommandEnvelope(sessionId, attachEpoch, writeNumber, acknowledged.get(), caller, command, origin);
        add(new WriteStep(envelope, completion));
        writes++;
        unsentWrites++;
        pump(current);
    }

    /**
     * Adds a read that waits only for the steps before it; it may run within this call.
     *
     * @param onOvertaken called instead of the read when the state may show a later write of this session, null if that
     *     does not matter
     */
    public void read(MachineState current, Consumer<MachineState> body, @Nullable Runnable onOvertaken) {
        read(current, body, onOvertaken, Backpressure.NONE);
    }

    /** Adds a read that can be paused by backpressure; it may run within this call. */
    public void read(
            MachineState current,
            Consumer<MachineState> body,
            @Nullable Runnable onOvertaken,
            Backpressure backpressure) {
        add(new ReadStep(body, onOvertaken, backpressure, true));
        pump(current);
    }

    /** Adds a read that also waits for {@link #ready}. */
    public ReadStep waitingRead(Consumer<MachineState> body, @Nullable Runnable onOvertaken) {
        return waitingRead(body, onOvertaken, Backpressure.NONE);
    }

    /** Adds a read that also waits for {@link #ready}, and can be paused by backpressure. */
    public ReadStep waitingRead(
            Consumer<MachineState> body, @Nullable Runnable onOvertaken, Backpressure backpressure) {
        ReadStep step = new ReadStep(body, onOvertaken, backpressure, false);
        add(step);
        return step;
    }

    /** Adds a waiting step that may {@link #replace} the next write: later writes are not sent until it has run. */
    public ReadStep waitingCheck(Consumer<MachineState> body) {
        ReadStep step = new ReadStep(body, null, Backpressure.NONE, false);
        step.holdsWrites = true;
        addAuxiliary(step);
        return step;
    }

    /** Adds a step that only applies backpressure to the write that follows it. */
    public void pace(MachineState current, Backpressure backpressure) {
        addAuxiliary(new ReadStep(root -> {}, null, backpressure, true));
        pump(current);
    }

    /** Adds a step that is part of the next write, and so does not count as a request. */
    private void addAuxiliary(ReadStep step) {
        step.isAuxiliary = true;
        auxiliarySteps++;
        add(step);
    }

    /** The condition of a read is met. */
    public void ready(ReadStep step, MachineState current) {
        step.isReady = true;
        pump(current);
    }

    /** Asks a paused read again whether it can run. */
    public void resume(MachineState current) {
        pump(current);
    }

    /** Removes a read that already has its response. */
    public void skip(ReadStep step, MachineState current) {
        step.body = state -> {};
        step.onOvertaken = null;
        // It no longer pauses or delays anything, but still leaves the queue in its turn.
        Backpressure counted = step.backpressure;
        step.backpressure = new Backpressure() {
            @Override
            public void removed() {
                counted.removed();
            }
        };
        ready(step, current);
    }

    private void add(Step step) {
        steps.addLast(step);
        count();
    }

    private void count() {
        size = steps.size() + underWay - auxiliarySteps;
    }

    private void doFirst(Runnable work) {
        steps.removeFirst();
        underWay++;
        try {
            work.run();
        } finally {
            underWay--;
            count();
        }
    }

    private void pump(MachineState current) {
        while (ranFirst(current)) {
            // Continue with the next step.
        }
        sendUnsent();
    }

    private boolean ranFirst(MachineState current) {
        Step first = steps.peekFirst();
        // A step from waitingCheck may be ready before the write that it checks is added, so it also waits for that
        // write.
        if (first instanceof ReadStep read && read.isReady && (!read.holdsWrites || steps.size() > 1)) {
            if (lastSentNumber <= lastCompletedNumber && read.backpressure.pauses()) {
                return false;
            }
            read.backpressure.removed();
            auxiliarySteps -= read.isAuxiliary ? 1 : 0;
            doFirst(() -> read.body.accept(current));
            return true;
        }
        if (first instanceof WriteStep write) {
            Session session = current.sessions().find(sessionId);
            if (session != null && write.envelope.writeNumber() <= session.lastWriteNumber()) {
                doFirst(() -> complete(write, current, session));
                return true;
            }
        }
        return false;
    }

    private void complete(WriteStep write, MachineState current, Session session) {
        writes--;
        if (!write.isSent) {
            unsentWrites--;
        }
        lastCompletedNumber = write.envelope.writeNumber();
        ticksStuck = 0;
        rejectedNumber = 0;
        write.completion.applied(WriteOutcome.of(write.envelope, current, session, present));
    }

    /** A command of this session was applied, whichever connection has sent it. */
    void applied(Applied applied) {
        if (applied.envelope().attachEpoch() != attachEpoch || !isOurs(applied.next())) {
            // The command belongs to another connection, or the session is closed or attached elsewhere: this lane must
            // not respond to it.
            return;
        }
        if (applied.result() instanceof Result.Failure failure && failure.code() == ErrorCode.WRITE_OUT_OF_ORDER) {
            rejectedOutOfOrder(applied.envelope().writeNumber());
        } else {
            present = applied;
            pump(applied.next());
            present = null;
        }
    }

    private boolean isOurs(MachineState root) {
        Session session = root.sessions().findUsable(sessionId);
        return session != null && session.attachEpoch() == attachEpoch;
    }

    /**
     * An earlier write was lost. One loss causes the rejection of all later writes, in increasing order; only the first
     * rejection of such a series resends the writes, to avoid flooding the log.
     */
    private void rejectedOutOfOrder(long writeNumber) {
        boolean isFirstOfSeries = rejectedNumber == 0 || writeNumber <= rejectedNumber;
        rejectedNumber = writeNumber;
        if (isFirstOfSeries) {
            resend();
        }
    }

    /**
     * The state was replaced. If it already shows a write after a waiting read, the read cannot be served in order any
     * more, and is rejected. Must be called for all lanes before any of them continues.
     */
    void rejectOvertaken(MachineState state) {
        Session session = state.sessions().find(sessionId);
        if (session == null || !isOurs(state)) {
            return;
        }
        boolean isBeforeApplied = false;
        for (Iterator<Step> backwards = steps.descendingIterator(); backwards.hasNext(); ) {
            Step step = backwards.next();
            if (step instanceof WriteStep write) {
                isBeforeApplied |= write.envelope.writeNumber() <= session.lastWriteNumber();
            } else if (step instanceof ReadStep read && isBeforeApplied && read.onOvertaken != null) {
                Runnable onOvertaken = read.onOvertaken;
                read.body = root -> onOvertaken.run();
            }
        }
    }

    /** The state was replaced: continues with the new one. */
    void restored(MachineState state) {
        if (isOurs(state)) {
            pump(state);
            resend();
        }
    }

    /** Resends all pending writes, in order. */
    void resend() {
        for (Step step : steps) {
            if (step instanceof WriteStep write && write.isSent) {
                write.isSent = false;
                unsentWrites++;
            }
        }
        sendUnsent();
    }

    private void sendUnsent() {
        if (unsentWrites == 0 || isHeld || !forwarder.hasTarget() || isClientSilent.getAsBoolean()) {
            return;
        }
        List<WriteStep> sending = unsentUpToWaitingRead();
        // A write that has waited acknowledges what the client has received meanwhile, to free the stored results.
        long received = acknowledged.get();
        if (!sending.isEmpty()
                && forwarder.send(sending.stream()
                        .map(step -> step.envelope.acknowledging(received))
                        .toList())) {
            sending.forEach(step -> step.isSent = true);
            unsentWrites -= sending.size();
            lastSentNumber = Math.max(lastSentNumber, sending.getLast().envelope.writeNumber());
        }
    }

    /**
     * The unsent writes before the first read that delays writes. Scans from the tail, where unsent writes are, so that
     * the number of sent ones does not matter.
     */
    private List<WriteStep> unsentUpToWaitingRead() {
        if (steps.peekFirst() instanceof ReadStep first && (!first.isReady || first.backpressure.delaysWrites())) {
            return List.of();
        }
        ArrayDeque<WriteStep> found = new ArrayDeque<>(unsentWrites);
        for (Iterator<Step> backwards = steps.descendingIterator(); backwards.hasNext(); ) {
            Step step = backwards.next();
            if (step instanceof WriteStep write) {
                if (write.isSent) {
                    break;
                }
                found.addFirst(write);
            } else if (step instanceof ReadStep read && read.delaysWrites()) {
                found.clear();
            }
        }
        return List.copyOf(found);
    }

    /** Resends pending writes after a long time: the last resort, if no loss was reported. */
    void tick() {
        if (writes == 0) {
            ticksStuck = 0;
            return;
        }
        ticksStuck++;
        if (Repetition.isDueForWrite(ticksStuck)) {
            resend();
        } else {
            sendUnsent();
        }
    }

    /** Removes all steps, because the connection is gone. */
    void clear() {
        steps.clear();
        size = 0;
        writes = 0;
        auxiliarySteps = 0;
        unsentWrites = 0;
    }

    /** Replaces the command of a write. If the write was already sent, either command may be applied. */
    public void replace(long writeNumber, Command command) {
        for (Step step : steps) {
            if (step instanceof WriteStep write && write.envelope.writeNumber() == writeNumber) {
                write.envelope = write.envelope.with(command);
                return;
            }
        }
    }
}
