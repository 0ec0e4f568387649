package io.grove.server.longpoll;

import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Expected;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.stream.WatchStream;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.time.Ticker;
import io.grove.server.watch.Watch;
import io.grove.session.ContenderChanges;
import io.grove.tree.Acl;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One {@code Lock} call: finds or creates the session's contender, and waits until it holds the lock. All state is in
 * the tree, so a repeated call continues at any member. The session's {@link ContenderChanges} rule out a second
 * contender, and a new one after the first was deleted.
 */
public final class LockCall extends WaitingCall {
    /**
     * Without {@code after_zxid}, the contender must be created within this time after the call arrives. Later, the
     * client may have acquired and released the lock through another member, and would never learn of a new contender.
     */
    private static final long CREATION_WINDOW_MS = 1_000;

    private static final Reply.Rejection TOO_LATE = Reply.Rejection.of(
            RejectionReason.NO_LEADER, "this member could not add the contender in time: repeat the request");

    private final LockClaim claim;
    private final Ticker ticker;
    private final long arrivedNanos;
    private long token;

    /** The watch of the current stream; null if there is none, or if it has fired. */
    private @Nullable Watch awaited;

    /** A call that has just arrived. */
    public LockCall(CallContext context, LockClaim claim, Ticker ticker) {
        super(context);
        this.claim = claim;
        this.ticker = ticker;
        this.arrivedNanos = ticker.nanos();
    }

    @Override
    void begin() {
        MachineState state = context.core().state();
        Query.Get queue = new Query.Get(claim.queue());
        if (anyContender(state).isEmpty() && mayReadQueue(state) && rejectionOfCreation(state) == null) {
            context.reportRead(queue, claim.session());
            create(state);
            return;
        }
        // Catch up with the leader first: the client may have released its contender at another member, and a
        // rejection must not rest on an outdated state.
        then(context.read(queue, claim.session()), response -> {
            if (response.reply() instanceof Reply.Rejection rejection
                    && rejection.reason() != RejectionReason.NO_NODE) {
                finish(response.zxid(), rejection);
            } else {
                findOrCreate();
            }
        });
    }

    /**
     * Adopts the session's contender, or creates one. The state must include every write acknowledged before the call.
     */
    private void findOrCreate() {
        MachineState state = context.core().state();
        Optional<OwnContender> existing = anyContender(state);
        if (existing.isPresent()) {
            adopt(state, existing.get());
            return;
        }
        Reply.Rejection rejection = rejectionOfCreation(state);
        if (rejection != null) {
            finish(state.zxid(), rejection);
        } else if (isCancelled() || isCreationOverdue()) {
            finish(state.zxid(), TOO_LATE);
        } else {
            create(state);
        }
    }

    private boolean isCreationOverdue() {
        long limitMs = claim.afterZxid().isPresent() ? context.timeoutMs() : CREATION_WINDOW_MS;
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - arrivedNanos) >= limitMs;
    }

    /** Why no contender may be added to this state, in which the session has none; null if one may. */
    private Reply.@Nullable Rejection rejectionOfCreation(MachineState state) {
        if (claim.afterZxid().isPresent()) {
            long afterZxid = claim.afterZxid().getAsLong();
            if (afterZxid > state.zxid()) {
                return Reply.Rejection.badArguments(
                        "after_zxid is " + afterZxid + ", but the ensemble has only reached zxid " + state.zxid());
            }
            if (state.sessions().latestContenderChange(claim.session().sessionId(), claim.queue()) > afterZxid) {
                return gone(state, "may have been deleted after zxid " + afterZxid + "; no new one was added");
            }
        }
        return LockQueue.conflictOfNewcomer(state, claim)
                .map(conflict -> Reply.Rejection.badArguments(conflict.message()))
                .orElse(null);
    }

    private void adopt(MachineState state, OwnContender existing) {
        token = existing.token();
        if (claim.matches(existing)) {
            evaluate();
        } else {
            fail(
                    state,
                    Reply.Rejection.badArguments("the session already has the contender " + existing.path()
                            + " with other permits, another value or another recipe"));
        }
    }

    private void create(MachineState seen) {
        Command creation = claim.creation().withSeenZxid(OptionalLong.of(seen.zxid()));
        then(context.submit(new Request.Write(creation, claim.session())), response -> {
            if (response.reply() instanceof Reply.Rejection) {
                // Keeping the write's zxid shows that the log has a denial, which is then not audited again.
                finish(response);
            } else if (((Reply.Written) response.reply()).result() instanceof Result.Created created) {
                token = created.stat().czxid();
                evaluate();
            } else {
                findOrCreate();
            }
        });
    }

    @Override
    void resume(WatchStream stream) {
        for (OutboundFrame frame = stream.outbox().poll();
                frame != null;
                frame = stream.outbox().poll()) {
            if (frame instanceof OutboundFrame.Ended ended) {
                fail(context.core().state(), ended.rejection());
                return;
            }
            if (frame instanceof OutboundFrame.Events) {
                awaited = null;
            }
        }
        // Check the queue after any frame, even the first, which only confirms the watch: the queue may have changed
        // before the watch was registered.
        evaluate();
    }

    private void evaluate() {
        MachineState state = context.core().state();
        OwnContender own =
                contender(state, candidate -> candidate.token() == token).orElse(null);
        if (own == null || state.sessions().findUsable(claim.session().sessionId()) == null) {
            finish(state.zxid(), gone(state, "was deleted"));
            return;
        }
        if (!mayReadQueue(state)) {
            fail(state, Reply.Rejection.noAuth(Permission.READ, claim.queue()));
            return;
        }
        Standing standing = new LockQueue(state, claim, own.path().name()).standing(state.accessOf(context.caller()));
        switch (standing) {
            case Standing.Conflicts conflict -> withdraw(own, conflict);
            case Standing.Crowded _ ->
                fail(
                        state,
                        Reply.Rejection.of(
                                RejectionReason.TOO_LARGE,
                                "the path " + claim.queue() + " has more than " + Standing.OTHERS_MAX
                                        + " children with other names"));
            case Standing.Waits waits when !isDue() -> await(waits.watch());
            case Standing.Waits _ -> finish(state.zxid(), new Reply.Contender(own.path(), token, false));
            case Standing.Holds _ -> finish(state.zxid(), new Reply.Contender(own.path(), token, true));
        }
    }

    private void await(Watch watch) {
        if (!watch.equals(awaited)) {
            awaited = watch;
            watch(watch, OptionalLong.empty());
        }
    }

    /**
     * Deletes the session's contender because the first one belongs to another recipe, but only while that one exists:
     * afterwards a concurrent call may have acquired the lock.
     */
    private void withdraw(OwnContender own, Standing.Conflicts conflict) {
        stopWatching();
        awaited = null;
        Command withdrawal =
                new Command.Multi(List.of(new Command.Check(conflict.other(), Expected.ANY), own.deletion()));
        then(context.submit(new Request.Write(withdrawal, claim.session())), response -> {
            Reply.Rejection rejection = Reply.Rejection.badArguments(conflict.message());
            if (!(response.reply() instanceof Reply.Rejection denial)) {
                finish(response.zxid(), rejection);
            } else if (UnlockCall.isOutdated(denial)) {
                evaluate();
            } else {
                fail(context.core().state(), denial.reason() == RejectionReason.NO_AUTH ? rejection : denial);
            }
        });
    }

    /** Fails the call, and tells the client how to remove the contender that remains. */
    private void fail(MachineState state, Reply.Rejection rejection) {
        Map<String, String> metadata = new HashMap<>(rejection.metadata());
        metadata.put("waiting_token", Long.toString(token));
        finish(state.zxid(), new Reply.Rejection(rejection.reason(), rejection.message(), metadata, -1));
    }

    private Reply.Rejection gone(MachineState state, String how) {
        SessionId session = claim.session().sessionId();
        return state.sessions().findUsable(session) == null
                ? Reply.Rejection.of(Result.Failure.of(ErrorCode.SESSION_EXPIRED, ""), Explanation.NONE, 0)
                : new Reply.Rejection(
                        RejectionReason.NO_NODE,
                        "the session's contender for " + claim.queue() + " " + how,
                        Map.of("path", claim.queue().value(), "after_zxid", Long.toString(state.zxid())),
                        -1);
    }

    private Optional<OwnContender> anyContender(MachineState state) {
        return contender(state, any -> true);
    }

    private Optional<OwnContender> contender(MachineState state, Predicate<OwnContender> matches) {
        return OwnContender.find(state, claim.session().sessionId(), claim.queue(), matches);
    }

    /**
     * Whether the caller may read the lock's znode. Required because a contender's position reveals whether the queue
     * has other children.
     */
    private boolean mayReadQueue(MachineState state) {
        Znode queue = state.tree().find(claim.queue());
        return state.accessOf(context.caller())
                .may(Permission.READ, claim.queue(), queue == null ? Acl.OPEN : queue.acl());
    }
}
