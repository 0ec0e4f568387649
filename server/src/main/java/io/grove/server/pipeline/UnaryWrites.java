package io.grove.server.pipeline;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.Denials;
import io.grove.machine.MachineState;
import io.grove.machine.StandIn;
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
import io.grove.server.write.ContenderCreates;
import io.grove.server.write.InternalSession;
import io.grove.server.write.NumberedWrites;
import io.grove.server.write.WriteCompletion;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.List;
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
    private static final Reply.Rejection SKIPPED = Reply.Rejection.of(
            RejectionReason.WRITE_OUT_OF_ORDER,
            "a write with a higher write_number was applied first; nothing was done");

    private final LocalState state;
    private final UnarySteps steps;
    private final NumberedWrites numbered;
    private final ContactMonitor contact;
    private final OperatorGate gate;

    /**
     * Sends a write's command or, if a dry run showed that it lacks a permission, the substitute command that records
     * the denial.
     */
    @FunctionalInterface
    private interface Route {
        CompletableFuture<ServerResponse> send(Command logged, @Nullable Applied denied);
    }

    UnaryWrites(
            LocalState state, UnarySteps steps, NumberedWrites numbered, ContactMonitor contact, OperatorGate gate) {
        this.state = state;
        this.steps = steps;
        this.numbered = numbered;
        this.contact = contact;
        this.gate = gate;
    }

    /** Proposes a command of a client in one of the member's sessions. */
    CompletableFuture<ServerResponse> propose(
            InternalSession session,
            UnaryClient client,
            Command command,
            long timeoutMs,
            Function<Applied, Reply> replyTo) {
        Route route = (logged, denied) ->
                send(session, client, logged, timeoutMs, denied == null ? replyTo : applied -> Reply.of(denied));
        return checked(client, new Request.Write(command, null), timeoutMs, route);
    }

    /** Proposes a write in the session of its client, whose secret is verified. */
    CompletableFuture<ServerResponse> proposeNumbered(UnaryClient client, Request.Write write, long timeoutMs) {
        SessionId session = Objects.requireNonNull(write.owner()).sessionId();
        Route route = (logged, denied) -> sendNumbered(
                client, write, logged, timeoutMs, applied -> numberedReply(applied, write.command(), denied));
        Function<MachineState, Reply.@Nullable Rejection> gap = root -> checkGap(root, session, write.number());
        Supplier<CompletableFuture<ServerResponse>> proposal = () -> checked(client, write, timeoutMs, route);
        // If the write number seems to skip too far, catch up and check again: this member may not have applied the
        // session's latest writes yet.
        return gap.apply(state.current()) == null
                ? proposal.get()
                : steps.afterCheck(steps.ordinary(client, RequestWeight.of(write)), timeoutMs, gap, proposal);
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

    /**
     * Sends the command of a write or, if a dry run shows that it lacks a permission, a substitute command that records
     * the denial.
     */
    private CompletableFuture<ServerResponse> checked(
            UnaryClient client, Request.Write write, long timeoutMs, Route route) {
        Command command = write.command();
        if (!loggedCaller(client).equals(client.caller()) && !contact.isInContact()) {
            // The logged caller omits groups that this member's policy does not name. A newer policy may name them, and
            // the write would then be denied permanently, so let the client retry elsewhere.
            return steps.completedWith(ContactMonitor.BEHIND);
        }
        Function<MachineState, Reply.@Nullable Rejection> gated =
                root -> isRepeat(root, write) ? null : gate.rejection(root, client.caller(), command);
        MachineState current = state.current();
        if (!OperatorGate.needsCurrentState(client.caller(), command)
                && gated.apply(current) == null
                && !Denials.isLikely(current, client.caller(), command)) {
            return route.send(command, null);
        }
        Supplier<CompletableFuture<ServerResponse>> tried = () -> {
            Applied trial =
                    Denials.failedTrial(state.current(), client.caller(), ContenderCreates.unconditional(command));
            return route.send(trial == null ? command : StandIn.after(trial), trial);
        };
        long bytes = command.encodedBytesMax();
        Bill first = Billing.of(state.current(), client.caller(), "", write);
        Credential owner = write.owner();
        Bill whole =
                owner == null ? first : Billing.ofNumbered(state.current(), owner.sessionId(), write.number(), first);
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

    private Caller loggedCaller(UnaryClient client) {
        return state.current().access().withoutUnnamedGroups(client.caller());
    }

    private CompletableFuture<ServerResponse> send(
            InternalSession session,
            UnaryClient client,
            Command command,
            long timeoutMs,
            Function<Applied, Reply> replyTo) {
        CompletableFuture<ServerResponse> future = new CompletableFuture<>();
        InternalSession.Write write = new InternalSession.Write(
                client.owner(),
                loggedCaller(client),
                command,
                completing(future, replyTo),
                () -> steps.reject(future, OUTCOME_UNKNOWN));
        if (steps.ordinary(client, command.encodedBytesMax()).admits(future)) {
            state.locked(() -> session.submit(write));
            steps.giveUpAfter(timeoutMs, future, () -> session.withdraw(write) ? NO_LEADER : OUTCOME_UNKNOWN);
        }
        return future;
    }

    private CompletableFuture<ServerResponse> sendNumbered(
            UnaryClient client,
            Request.Write request,
            Command command,
            long timeoutMs,
            Function<Applied, Reply> replyTo) {
        SessionId id = Objects.requireNonNull(request.owner()).sessionId();
        CompletableFuture<ServerResponse> future = new CompletableFuture<>();
        NumberedWrites.Write write = new NumberedWrites.Write(
                id, request.number(), loggedCaller(client), request.command(), command, completing(future, replyTo));
        // Stop resending after half the session timeout: each copy of the write renews the session, so none may be sent
        // long after the client's request.
        Session session = state.current().sessions().find(id);
        long sendingMs = session == null ? timeoutMs : Math.min(timeoutMs, session.timeoutMs() / 2);
        if (steps.ordinary(client, command.encodedBytesMax()).admits(future)) {
            state.locked(() -> numbered.submit(write));
            steps.giveUpAfter(sendingMs, future, () -> {
                numbered.withdraw(write);
                return OUTCOME_UNKNOWN;
            });
        }
        return future;
    }

    /**
     * Builds the reply from the result in the log, not from the dry run, because another copy of the request may have
     * been logged first.
     */
    private static Reply numberedReply(Applied applied, Command requested, @Nullable Applied denied) {
        if (applied.result() instanceof Result.Done) {
            return SKIPPED;
        }
        boolean isStandIn = applied.result() instanceof Result.Failure failure && StandIn.at(failure.path()) != null;
        if (isStandIn && denied != null) {
            return Reply.of(denied);
        }
        CommandEnvelope envelope = applied.envelope().with(requested);
        Explanation explanation = isStandIn ? Explanation.NONE : applied.explanation();
        return Reply.of(new Applied(
                applied.next(), envelope, applied.writeZxid(), applied.result(), List.of(), explanation, 0));
    }

    private static WriteCompletion completing(
            CompletableFuture<ServerResponse> future, Function<Applied, Reply> replyTo) {
        return applied ->
                future.complete(new ServerResponse(applied.next().zxid(), applied.writeZxid(), replyTo.apply(applied)));
    }
}
