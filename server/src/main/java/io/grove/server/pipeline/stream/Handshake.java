package io.grove.server.pipeline.stream;

import io.grove.command.Command;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.time.ScheduledTask;
import io.grove.server.write.InternalSession;
import io.grove.server.write.WriteCompletion;
import io.grove.tree.Caller;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The opening or attaching of one stream's session, from its proposal to its apply. Guarded by the state lock. */
final class Handshake {
    private static final long POSTPONE_MS = 20;

    private final LocalState state;
    private final InternalSession internal;
    private final CorePorts ports;
    private final long timeoutMs;
    /** Null before the proposal, and after the apply or withdrawal. */
    private InternalSession.@Nullable Write write;

    private long begunNanos;
    private boolean isCancelled;
    private ScheduledTask limit = () -> {};

    Handshake(LocalState state, InternalSession internal, CorePorts ports, long timeoutMs) {
        this.state = state;
        this.internal = internal;
        this.ports = ports;
        this.timeoutMs = timeoutMs;
    }

    /** Runs a step shortly, under the state lock, unless {@link #withdraw} is called first. */
    void postpone(Runnable step) {
        Runnable unlessCancelled = () -> {
            if (!isCancelled) {
                step.run();
            }
        };
        ports.scheduler().schedule(() -> state.locked(unlessCancelled), POSTPONE_MS);
    }

    /** Proposes the command; {@code failed} is called instead of the completion if it is not applied in time. */
    void begin(
            Owner owner, Caller caller, Command command, WriteCompletion completion, Consumer<Reply.Rejection> failed) {
        begunNanos = ports.ticker().nanos();
        WriteCompletion done = applied -> {
            write = null;
            limit.cancel();
            completion.applied(applied);
        };
        write = new InternalSession.Write(
                owner,
                state.current().access().withoutUnnamedGroups(caller),
                command,
                done,
                () -> failed.accept(unknown()));
        internal.submit(write);
        if (write != null) {
            limit = ports.scheduler().schedule(() -> state.locked(() -> giveUp(failed)), timeoutMs);
        }
    }

    long begunNanos() {
        return begunNanos;
    }

    private void giveUp(Consumer<Reply.Rejection> failed) {
        if (write != null) {
            failed.accept(withdraw() ? Reply.Rejection.of(RejectionReason.NO_LEADER, "no leader is known") : unknown());
        }
    }

    private static Reply.Rejection unknown() {
        return Reply.Rejection.of(
                RejectionReason.OUTCOME_UNKNOWN, "the ensemble did not answer in time; it is safe to try again");
    }

    /**
     * Stops sending the command, and returns whether it was never sent. If applied later, the command would open or
     * renew a session without a client, or take a session away from its next connection.
     */
    boolean withdraw() {
        isCancelled = true;
        boolean isWithdrawn = write != null && internal.withdraw(write);
        if (write != null && !isWithdrawn) {
            internal.abandon(write);
        }
        write = null;
        return isWithdrawn;
    }
}
