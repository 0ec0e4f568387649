package io.grove.server.longpoll;

import io.grove.machine.MachineState;
import io.grove.server.request.Credential;
import io.grove.server.request.Query;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.session.Session;
import io.grove.tree.ZnodePath;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One {@code Unlock} call: deletes the session's contender that has the given fencing token, if it still exists. */
public final class UnlockCall {
    private final CallContext context;
    private final Credential session;
    private final ZnodePath queue;
    private final long token;

    /** A call that has just arrived. */
    public UnlockCall(CallContext context, Credential session, ZnodePath queue, long token) {
        this.context = context;
        this.session = session;
        this.queue = queue;
        this.token = token;
    }

    /** Completes with {@link Reply.Unlocked}, or a rejection. */
    public CompletableFuture<ServerResponse> start() {
        Optional<OwnContender> contender = find();
        if (contender.isPresent()) {
            return delete(contender.get());
        }
        // Catch up with the leader, because this member may not have applied the contender's creation yet.
        return context.read(new Query.Exists(queue), session).thenCompose(this::afterCatchingUp);
    }

    private CompletableFuture<ServerResponse> afterCatchingUp(ServerResponse response) {
        if (response.isRejected()) {
            return CompletableFuture.completedFuture(response);
        }
        Optional<OwnContender> contender = find();
        if (contender.isPresent()) {
            return delete(contender.get());
        }
        return OwnContender.withToken(context.core().state(), session.sessionId(), queue, token)
                .filter(this::isMeant)
                .map(elsewhere -> CompletableFuture.completedFuture(ServerResponse.at(
                        response.zxid(),
                        Reply.Rejection.badArguments("the token belongs to the session's contender at the path "
                                + elsewhere.path().parent() + ", which was not released"))))
                .orElseGet(() -> unlocked(response));
    }

    /**
     * Whether the client must have meant this contender at another path. A commit can create contenders with one token
     * in several queues, so the call may also be a repeat for one that is gone.
     */
    private boolean isMeant(OwnContender elsewhere) {
        return elsewhere.path().equals(queue) || !hasLeftQueueSinceToken();
    }

    private boolean hasLeftQueueSinceToken() {
        MachineState state = context.core().state();
        Session owner = state.sessions().find(session.sessionId());
        return owner != null
                && owner.contenders().lists(queue)
                && owner.contenders().latest(queue) >= token
                && OwnContender.find(state, owner.id(), queue, _ -> true).isEmpty();
    }

    private CompletableFuture<ServerResponse> delete(OwnContender contender) {
        return context.submit(new Request.Write(contender.deletion(), session)).thenCompose(response -> {
            if (!(response.reply() instanceof Reply.Rejection rejection)) {
                return unlocked(response);
            }
            return isOutdated(rejection) ? start() : CompletableFuture.completedFuture(response);
        });
    }

    /** Whether a write has failed because a znode was changed or deleted after this member had read it. */
    static boolean isOutdated(Reply.Rejection rejection) {
        return rejection.reason() == RejectionReason.NO_NODE || rejection.reason() == RejectionReason.BAD_VERSION;
    }

    private Optional<OwnContender> find() {
        return OwnContender.find(
                context.core().state(), session.sessionId(), queue, contender -> contender.token() == token);
    }

    private static CompletableFuture<ServerResponse> unlocked(ServerResponse last) {
        return CompletableFuture.completedFuture(
                new ServerResponse(last.zxid(), last.writeZxid(), new Reply.Unlocked()));
    }
}
