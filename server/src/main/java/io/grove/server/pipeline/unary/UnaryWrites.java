package io.grove.server.pipeline.unary;

import io.grove.command.Command;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.machine.Denials;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.checks.OperatorGate;
import io.grove.server.read.ContactMonitor;
import io.grove.server.request.Credential;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.write.ClientWrite;
import io.grove.server.write.InternalSession;
import io.grove.server.write.NumberedWrites;
import io.grove.server.write.WritePath;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the writes of unary calls. An unnumbered write uses one of the member's own sessions; on timeout the caller
 * gets NO_LEADER if it was not proposed, and OUTCOME_UNKNOWN if it was. A numbered write uses its client's session.
 * Thread-safe.
 */
final class UnaryWrites {
    private static final Reply.Rejection NO_LEADER =
            Reply.Rejection.of(RejectionReason.NO_LEADER, "no leader accepted the write in time; nothing was done");
    private static final Reply.Rejection OUTCOME_UNKNOWN = Reply.Rejection.of(
            RejectionReason.OUTCOME_UNKNOWN,
            "the ensemble did not answer in time; the write may or may not be applied");

    private final LocalState state;
    private final UnarySteps steps;
    private final WritePath path;
    private final ContactMonitor contact;
    private final OperatorGate gate;

    UnaryWrites(LocalState state, UnarySteps steps, WritePath path, ContactMonitor contact, OperatorGate gate) {
        this.state = state;
        this.steps = steps;
        this.path = path;
        this.contact = contact;
        this.gate = gate;
    }

    /** Proposes a command of a client in one of the member's sessions. {@code replyTo} gets only a success. */
    CompletableFuture<ServerResponse> propose(
            InternalSession session,
            UnaryClient client,
            Command command,
            long timeoutMs,
            Function<Applied, Reply> replyTo) {
        return checked(
                client,
                new Request.Write(command, null),
                WriteOrigin.NONE,
                timeoutMs,
                write -> send(session, client, write, timeoutMs, replyTo));
    }

    /** Proposes a write in the session of its client, whose secret is verified. */
    CompletableFuture<ServerResponse> proposeNumbered(UnaryClient client, Request.Write request, long timeoutMs) {
        SessionId session = Objects.requireNonNull(request.owner()).sessionId();
        Function<MachineState, Reply.@Nullable Rejection> gap = root -> checkGap(root, session, request.number());
        Supplier<CompletableFuture<ServerResponse>> proposal = () -> checked(
                client,
                request,
                path.origin(WriteOrigin.Route.WRITE_CALL),
                timeoutMs,
                write -> sendNumbered(client, session, request.number(), write, timeoutMs));
        // If the write number seems to skip too far, catch up and check again: this member may not have applied the
        // session's latest writes yet.
        return gap.apply(state.current()) == null
                ? proposal.get()
                : steps.afterCheck(steps.ordinary(client, RequestWeight.of(request)), timeoutMs, gap, proposal);
    }

    private static Reply.@Nullable Rejection checkGap(MachineState root, SessionId session, long number) {
        long skipped = NumberedWrites.skipped(root, session, number);
        if (skipped <= NumberedWrites.SKIPPED_MAX) {
            return null;
        }
        long next = number - skipped;
        return new Reply.Rejection(
                RejectionReason.WRITE_OUT_OF_ORDER,
                "write_number " + number + " skips more than " + NumberedWrites.SKIPPED_MAX
                        + " numbers; the next unused one is " + next,
                Map.of("next_write_number", Long.toString(next)),
                -1);
    }

    /** Sends a write. If it seems to lack a permission, it is first charged, and checked on a current state. */
    private CompletableFuture<ServerResponse> checked(
            UnaryClient client,
            Request.Write request,
            WriteOrigin origin,
            long timeoutMs,
            Function<ClientWrite, CompletableFuture<ServerResponse>> sender) {
        Command command = request.command();
        MachineState current = state.current();
        ClientWrite write = new ClientWrite(current, client.caller(), origin, command);
        if (!write.caller().equals(client.caller()) && !contact.isInContact()) {
            // The logged caller omits groups that this member's policy does not name. A newer policy may name them, and
            // the write would then be denied permanently, so let the client retry elsewhere.
            return steps.completedWith(ContactMonitor.BEHIND);
        }
        Function<MachineState, Reply.@Nullable Rejection> gated =
                root -> isRepeat(root, request) ? null : gate.rejection(root, client.caller(), command);
        if (!OperatorGate.needsCurrentState(client.caller(), command)
                && gated.apply(current) == null
                && !Denials.isLikely(current, client.caller(), command)) {
            return sender.apply(write);
        }
        Supplier<CompletableFuture<ServerResponse>> tried = () -> {
            // The newer policy may name further groups of the caller.
            ClientWrite later = new ClientWrite(state.current(), client.caller(), origin, command);
            later.rejectIfDenied(state.current());
            return sender.apply(later);
        };
        long bytes = command.encodedBytesMax();
        SessionId session =
                request.owner() == null ? SessionId.NONE : request.owner().sessionId();
        Bill whole = Billing.ofUnary(current, client.caller(), "", session, request);
        Bill bill = whole.kind() == Bill.Kind.DENIED ? whole : Bill.NONE; // TenantCalls charges the other kinds.
        CompletableFuture<ServerResponse> future = steps.afterRateLimit(
                bill, client, bytes, () -> steps.afterCheck(steps.ordinary(client, bytes), timeoutMs, gated, tried));
        steps.giveUpAfter(timeoutMs, future, () -> OUTCOME_UNKNOWN);
        return future;
    }

    /** A numbered write that is already applied gets its first result, even if the caller may no longer make it. */
    private static boolean isRepeat(MachineState root, Request.Write write) {
        Credential owner = write.owner();
        return owner != null && write.number() > 0 && root.sessions().hasApplied(owner.sessionId(), write.number());
    }

    private CompletableFuture<ServerResponse> send(
            InternalSession session,
            UnaryClient client,
            ClientWrite write,
            long timeoutMs,
            Function<Applied, Reply> replyTo) {
        CompletableFuture<ServerResponse> future = new CompletableFuture<>();
        InternalSession.Write queued = new InternalSession.Write(
                client.owner(),
                write.caller(),
                write.logged(),
                outcome -> future.complete(write.response(outcome, "", replyTo)),
                () -> steps.reject(future, OUTCOME_UNKNOWN));
        if (steps.ordinary(client, write.logged().encodedBytesMax()).admits(future)) {
            state.locked(() -> session.submit(queued));
            steps.giveUpAfter(timeoutMs, future, () -> session.withdraw(queued) ? NO_LEADER : OUTCOME_UNKNOWN);
        }
        return future;
    }

    /** Sends a numbered write without any check, unless its number is already used. */
    CompletableFuture<ServerResponse> sendNumbered(
            UnaryClient client, SessionId id, long number, ClientWrite write, long timeoutMs) {
        CompletableFuture<ServerResponse> future = new CompletableFuture<>();
        NumberedWrites.Write queued = new NumberedWrites.Write(
                id, number, write, outcome -> future.complete(write.response(outcome, "", Reply::of)));
        // Stop resending after half the session timeout: each copy of the write renews the session, so none may be sent
        // long after the client's request.
        Session session = state.current().sessions().find(id);
        long sendingMs = session == null ? timeoutMs : Math.min(timeoutMs, session.timeoutMs() / 2);
        if (steps.ordinary(client, write.logged().encodedBytesMax()).admits(future)) {
            state.locked(() -> path.numbered().submit(queued));
            steps.giveUpAfter(sendingMs, future, () -> {
                path.numbered().withdraw(queued);
                return OUTCOME_UNKNOWN;
            });
        }
        return future;
    }
}
