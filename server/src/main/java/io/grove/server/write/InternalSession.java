package io.grove.server.write;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.server.session.SecretHash;
import io.grove.server.session.SecretSource;
import io.grove.server.shares.Owner;
import io.grove.server.shares.OwnerQueue;
import io.grove.server.state.LocalState;
import io.grove.server.time.Repetition;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A session of the member itself. A member has two. One carries barriers and the commands that open, attach and close
 * client sessions; the other carries the writes of clients without a session. So all these writes are applied exactly
 * once however often they are sent, and the first kind never waits for the second.
 *
 * <p>A write gets its number only when it can be sent; until then it can be withdrawn, and nothing was proposed. After
 * that it is resent until it is applied here. If the ensemble closes this session, because this member was disconnected
 * for long, the remaining writes will never be applied in it and are resent in the next session. Only if an installed
 * snapshot skips over the close is their outcome unknown.
 *
 * <p>There is never a second session for long (ONE_SESSION_PER_MEMBER): sessions of earlier processes of this member,
 * and duplicates from a resent open command, are closed as soon as they appear.
 *
 * <p>Guarded by the state lock.
 */
public final class InternalSession {
    /** The size of the results that an idle session may keep. */
    private static final long IDLE_RESULTS_BYTES = 32 << 10;

    private final LocalState state;
    /** The session name, by which a member recognizes its earlier sessions. */
    private final String name;

    private final long timeoutMs;
    private final SendWindow window;
    private final SecretSource secrets;
    private final Forwarder forwarder;
    private final Lanes lanes;

    /** The unsent writes, queued by client, so that a client with many writes does not delay the others. */
    private final OwnerQueue<Write> waiting = new OwnerQueue<>();

    private final ArrayDeque<Write> numbered = new ArrayDeque<>();
    private @Nullable SessionLane lane;
    private byte @Nullable [] openingHash;
    /**
     * Whether the command that opens this session was sent. Otherwise each waiting write would send another, and every
     * applied one creates a session.
     */
    private boolean isOpeningSent;

    private int ticksSinceOpening;
    /** Sessions of this name that are being closed, so that each is closed by one write. */
    private final Set<SessionId> closing = new HashSet<>();

    private volatile SessionId sessionId = SessionId.NONE;
    private long lastNumber;

    /** A write and its callbacks. */
    public static final class Write {
        private final Owner client;
        private final Caller caller;
        private Command command;
        private long number;
        /** Its size in the {@link SendWindow}. */
        private long bytes;

        private final WriteCompletion completion;
        private final Runnable onOutcomeUnknown;

        /** A write of the member itself. */
        public Write(Caller caller, Command command, WriteCompletion completion, Runnable onOutcomeUnknown) {
            this(Owner.of(caller, Owner.ANY_CONNECTION), caller, command, completion, onOutcomeUnknown);
        }

        /**
         * A write.
         *
         * @param client identifies the client, for round-robin scheduling
         * @param caller the caller
         * @param completion called when it is applied
         * @param onOutcomeUnknown called instead when it may have been applied, but this can never be known
         */
        public Write(
                Owner client, Caller caller, Command command, WriteCompletion completion, Runnable onOutcomeUnknown) {
            this.client = client;
            this.caller = caller;
            this.command = command;
            this.completion = completion;
            this.onOutcomeUnknown = onOutcomeUnknown;
        }
    }

    InternalSession(
            LocalState state,
            String name,
            long timeoutMs,
            SendWindow window,
            SecretSource secrets,
            Forwarder forwarder,
            Lanes lanes) {
        this.state = state;
        this.name = name;
        this.timeoutMs = timeoutMs;
        this.window = window;
        this.secrets = secrets;
        this.forwarder = forwarder;
        this.lanes = lanes;
        lanes.onLoss(this::resendOpening);
    }

    /** The session, {@link SessionId#NONE} when there is currently none. Needs no lock. */
    public SessionId sessionId() {
        return sessionId;
    }

    /** Adds a write. */
    public void submit(Write write) {
        waiting.add(write.client, write);
        flush();
    }

    /** Withdraws a write if it was not sent. */
    public boolean withdraw(Write write) {
        return waiting.remove(write.client, write);
    }

    /**
     * Gives up a write that was sent: from now on, a barrier (a no-op command) is resent in its place. An earlier copy
     * of the command may still be applied.
     */
    public void abandon(Write write) {
        write.command = new Command.Barrier();
        if (lane != null && numbered.contains(write)) {
            lane.replace(write.number, write.command);
        }
    }

    /** Like {@link #flush}, but also resends the open command, which is probably lost. */
    private void resendOpening() {
        isOpeningSent = false;
        flush();
    }

    /**
     * Sends the waiting writes; also resends an open command that has had no effect after a while, even if no loss was
     * reported.
     */
    public void tick() {
        if (isOpeningSent) {
            ticksSinceOpening++;
            isOpeningSent = !Repetition.isDue(ticksSinceOpening);
        }
        flush();
        releaseLargeResults();
    }

    /** Releases the large results that a burst of writes has left. */
    private void releaseLargeResults() {
        Session session = state.current().sessions().find(sessionId);
        if (session != null
                && numbered.isEmpty()
                && forwarder.hasTarget()
                && HeapBytes.ofResults(session) > IDLE_RESULTS_BYTES) {
            releaseResults();
        }
    }

    /** Proposes a barrier, because only a later write releases the results of the completed ones. */
    public void releaseResults() {
        submit(new Write(Caller.ENSEMBLE, new Command.Barrier(), applied -> {}, () -> {}));
    }

    /** Opens the session if there is none, and sends the waiting writes. */
    void flush() {
        if (!forwarder.hasTarget()) {
            return;
        }
        SessionLane open = lane;
        if (open == null) {
            if (!isOpeningSent) {
                proposeOpening();
            }
            return;
        }
        while (!window.isFull()) {
            Write write = waiting.poll(window::isOpenFor);
            if (write == null) {
                return;
            }
            write.number = ++lastNumber;
            write.bytes = write.command.encodedBytesMax()
                    + CommitResults.bytes(state.current().tree(), write.command);
            window.sent(write.client.tenant(), write.bytes);
            numbered.addLast(write);
            open.write(state.current(), lastNumber, write.caller, write.command, WriteOrigin.NONE, this::completed);
        }
    }

    private void proposeOpening() {
        byte[] hash = openingHash;
        if (hash == null) {
            hash = SecretHash.of(secrets.next());
            openingHash = hash;
        }
        Command.OpenSession opening = new Command.OpenSession(timeoutMs, hash, name, true);
        // If the open command is lost, it is resent; if it is only late, the resend opens a second session, which is
        // then closed.
        isOpeningSent = forwarder.send(List.of(CommandEnvelope.ofEnsemble(opening)));
    }

    private void completed(Applied applied) {
        Write write = numbered.removeFirst();
        window.completed(write.client.tenant(), write.bytes);
        SessionLane open = lane;
        if (open != null) {
            open.acknowledged(applied.envelope().writeNumber());
        }
        write.completion.applied(applied);
        flush();
    }

    public void applied(Applied applied) {
        Command command = applied.envelope().command();
        if (command instanceof Command.OpenSession opening
                && opening.internal()
                && opening.clientName().equals(name)
                && applied.result() instanceof Result.SessionAttached attached) {
            if (openingHash != null && Arrays.equals(openingHash, opening.secretHash())) {
                opened(attached.sessionId(), attached.attachEpoch());
            }
            closeOthers(applied.next());
        } else if (command instanceof Command.CloseSession close
                && close.sessionId().equals(sessionId)
                && !sessionId.isNone()
                && applied.result() instanceof Result.Done) {
            List<Write> again = lost();
            again.addAll(waiting.drain());
            again.forEach(write -> waiting.add(write.client, write));
            flush();
        }
    }

    public void restored(MachineState root) {
        if (!sessionId.isNone() && root.sessions().find(sessionId) == null) {
            for (Write write : lost()) {
                write.onOutcomeUnknown.run();
            }
            flush();
        }
    }

    private void opened(SessionId id, long attachEpoch) {
        openingHash = null;
        ticksSinceOpening = 0;
        sessionId = id;
        lastNumber = 0;
        SessionLane opened = new SessionLane(id, attachEpoch, forwarder, () -> false);
        lane = opened;
        lanes.add(opened);
        flush();
    }

    private void closeOthers(MachineState root) {
        if (sessionId.isNone()) {
            return;
        }
        for (Session session : root.sessions()) {
            if (session.isInternal()
                    && session.clientName().equals(name)
                    && !session.id().equals(sessionId)
                    && closing.add(session.id())) {
                close(session.id());
            }
        }
    }

    private void close(SessionId other) {
        Command close = new Command.CloseSession(other, Command.CloseReason.CLIENT, 0);
        Runnable done = () -> closing.remove(other);
        submit(new Write(Caller.ENSEMBLE, close, applied -> done.run(), done));
    }

    private List<Write> lost() {
        SessionLane old = lane;
        if (old != null) {
            lanes.remove(old);
        }
        lane = null;
        isOpeningSent = false;
        sessionId = SessionId.NONE;
        List<Write> unapplied = new ArrayList<>(numbered);
        numbered.clear();
        window.clear();
        return unapplied;
    }
}
