package io.grove.server.longpoll;

import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.Departure;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.time.Scheduler;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The member that serves one call, and the call's client.
 *
 * @param executor runs the steps of the call, which must not run under the state lock
 * @param proof the caller's credential, whose expiry ends a wait
 * @param connection identifies the client's connection
 * @param departure signals that the client has left
 * @param timeoutMs the timeout of each read or write that the call makes
 */
public record CallContext(
        MemberCore core,
        Scheduler scheduler,
        Executor executor,
        Caller caller,
        Proof proof,
        Object connection,
        Departure departure,
        long timeoutMs) {
    private static final ReadOptions LINEARIZABLE = new ReadOptions(Consistency.LINEARIZABLE, 0);

    /** Makes a request for the client. The future completes on the executor. */
    CompletableFuture<ServerResponse> submit(Request request) {
        return core.pipeline()
                .unary()
                .submitUnary(request, caller, connection, departure, timeoutMs)
                .thenApplyAsync(response -> response, executor);
    }

    /** Makes a linearizable read, which also verifies the session's secret. */
    CompletableFuture<ServerResponse> read(Query query, Credential session) {
        return submit(new Request.Read(query, LINEARIZABLE, 0, session));
    }

    /** Applies report mode to a read that the call has made from the member's state directly. */
    void reportRead(Query query, Credential session) {
        SessionId verified = core.pipeline().unary().verifiedSession(session);
        core.grantReports().check(core.state(), caller, verified, new Request.Read(query, LINEARIZABLE));
    }
}
