package io.grove.server.write;

import io.grove.codec.LogCodec;
import io.grove.command.Command;
import io.grove.command.Command.Rejected;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.machine.Denials;
import io.grove.machine.MachineState;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One write of a client, whichever way it has arrived: what is logged for it, and its response. A write that is
 * rejected before the log is logged as a {@link Rejected}, so that it keeps its position in its session. The response
 * always follows the log, because a resent write may pass where its first copy was rejected, or the reverse.
 *
 * <p>Used by one thread at a time.
 */
public final class ClientWrite {
    private static final Reply.Rejection SKIPPED = Reply.Rejection.of(
            RejectionReason.WRITE_OUT_OF_ORDER,
            "a write with a higher write_number was applied first; nothing was done");

    private final Caller loggedCaller;
    private final WriteOrigin origin;
    private final int operations;
    private Command requested;
    private Command logged;

    /** Why this member has rejected the write. It is complete, unlike the logged error. */
    private Reply.@Nullable Rejection rejection;

    /**
     * A write that is not rejected so far.
     *
     * @param requested for a request that is too malformed to have a command, a barrier
     */
    public ClientWrite(MachineState state, Caller caller, WriteOrigin source, Command requested) {
        boolean isNumberedByClient =
                source.route() == WriteOrigin.Route.STREAM || source.route() == WriteOrigin.Route.WRITE_CALL;
        this.loggedCaller = state.access().withoutUnnamedGroups(caller);
        this.origin = isNumberedByClient
                ? new WriteOrigin(source.route(), source.member(), LogCodec.checksum(requested))
                : source;
        this.operations =
                requested instanceof Command.Multi multi ? multi.operations().size() : 0;
        this.requested = requested;
        this.logged = requested;
    }

    /** The caller to log, without the groups that the policy does not name. */
    public Caller caller() {
        return loggedCaller;
    }

    public WriteOrigin origin() {
        return origin;
    }

    /** The command that the client has asked for. */
    public Command requested() {
        return requested;
    }

    /** The command to log: the requested one, or its rejection. */
    public Command logged() {
        return logged;
    }

    public boolean isRejected() {
        return rejection != null;
    }

    /** Rejects the write, unless it is already rejected. */
    public void reject(Reply.Rejection error) {
        boolean isDenial = error.reason() == RejectionReason.NO_AUTH;
        reject(isDenial ? Rejected.Cause.DENIAL : Rejected.Cause.REQUEST, error, error.message());
    }

    /** Rejects the write if it seems to lack a permission, and fails in a dry run on this state. */
    public void rejectIfDenied(MachineState state) {
        Applied trial = rejection == null ? Denials.failedTrial(state, loggedCaller, requested) : null;
        if (trial != null && Reply.of(trial) instanceof Reply.Rejection error) {
            reject(Rejected.Cause.DENIAL, error, trial.explanation().text());
        }
    }

    /**
     * Rejects a create of a relative path. It fails in every state, and the log reserves such paths for its own use.
     */
    public void rejectIfRelative(MachineState state) {
        if (requested instanceof Command.Create create && !create.path().startsWith("/")) {
            rejectIfDenied(state);
        }
    }

    private void reject(Rejected.Cause cause, Reply.Rejection error, String text) {
        if (rejection != null) {
            return;
        }
        SortedMap<String, String> facts = new TreeMap<>(error.metadata());
        String path = Objects.requireNonNullElse(facts.remove("path"), "");
        Explanation explanation = Explanation.of(text);
        for (Map.Entry<String, String> fact : facts.entrySet()) {
            explanation = explanation.with(fact.getKey(), fact.getValue());
        }
        Result.Failure failure = new Result.Failure(error.reason().code(), path, error.failedOperation());
        rejection = error;
        logged = Rejected.of(cause, requested, failure, explanation);
    }

    /** Frees the data of a write that is rejected, or that a rate limit will certainly reject. */
    public void discardData() {
        if (rejection == null) {
            Result.Failure failure = Result.Failure.of(ErrorCode.OVERLOADED, "");
            logged = Rejected.of(Rejected.Cause.REQUEST, requested, failure, Explanation.NONE);
        }
        requested = logged;
    }

    /**
     * The response for the outcome of the write's number.
     *
     * @param tenant the tenant that is charged for the write; empty if there is none
     * @param replyTo the reply to a write that has succeeded
     */
    public ServerResponse response(Applied outcome, String tenant, Function<Applied, Reply> replyTo) {
        Reply reply = switch (outcome.result()) {
            case Result.Failure failure -> errorOf(failure, outcome);
            case Result.Done _ when origin.route() == WriteOrigin.Route.WRITE_CALL -> SKIPPED;
            case Result.Done _ when origin.route() != WriteOrigin.Route.MEMBER -> errorOfBarrier(tenant);
            default -> replyTo.apply(outcome);
        };
        return new ServerResponse(outcome.next().zxid(), outcome.writeZxid(), reply);
    }

    /** This member's own error is preferred only if the log's error is a short form of it. */
    private Reply.Rejection errorOf(Result.Failure failure, Applied outcome) {
        Reply.Rejection own = rejection;
        Reply.Rejection first = Reply.Rejection.of(failure, outcome.explanation(), operations);
        if (own == null || own.reason().code() != failure.code()) {
            return first;
        }
        return outcome.isFirstExecution()
                        || first.metadata().size() < own.metadata().size()
                ? own
                : first;
    }

    /**
     * The error of a stream's write whose number was used without a result, as for most rejections below feature level
     * 3. A guess is never OVERLOADED, after which a client would resend the write forever.
     */
    private Reply.Rejection errorOfBarrier(String tenant) {
        if (rejection != null) {
            return rejection;
        }
        String text = "the write was rejected when it was first sent";
        return tenant.isEmpty()
                ? Reply.Rejection.badArguments(text)
                : new Reply.Rejection(
                        RejectionReason.QUOTA_EXCEEDED,
                        text + ", because of a limit of the tenant " + tenant,
                        Map.of("tenant", tenant),
                        -1);
    }
}
