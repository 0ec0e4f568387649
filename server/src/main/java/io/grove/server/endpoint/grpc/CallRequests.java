package io.grove.server.endpoint.grpc;

import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.json.Departures;
import io.grove.server.endpoint.grpc.mapping.SessionMapping;
import io.grove.server.metrics.Load;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.request.Credential;
import io.grove.server.request.Operation;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.time.Ticker;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.concurrent.CompletableFuture;

/**
 * Records the request of the current call, whether it arrived as gRPC, as JSON or through the console: in the load
 * report, in the call's span, and for the audit record of a denial.
 */
record CallRequests(MemberCore core, Load load, Ticker ticker) {
    CallRequests(EndpointServices services) {
        this(services.core(), services.meters().load(), services.ticker());
    }

    /** Records a request, and submits it to the pipeline. */
    CompletableFuture<ServerResponse> submit(Operation operation, Request request, long timeoutMs) {
        record(operation, request);
        return core.pipeline()
                .unary()
                .submitUnary(request, Callers.current(), Callers.connection(), Departures.current(), timeoutMs);
    }

    /** Records a request that the call submits itself. */
    void record(Operation operation, Request request) {
        SessionId session = core.pipeline().unary().verifiedSession(request.owner());
        boolean isWrite = request instanceof Request.Write write
                && !core.state().sessions().hasApplied(session, write.number());
        record(operation, session, isWrite, request.target(), RequestWeight.of(request));
    }

    /** Records a call that is not a single pipeline request. */
    void record(Operation operation, Credential named, boolean isWrite, String path) {
        record(operation, core.pipeline().unary().verifiedSession(named), isWrite, path, path.length());
    }

    private void record(Operation operation, SessionId session, boolean isWrite, String path, long bytes) {
        Caller caller = Callers.current();
        Object client = session.isNone()
                ? caller.address()
                : new Load.UnarySession(session, caller.address(), SessionMapping.user(caller));
        load.add(caller, new Load.Entry(client, operation, isWrite, path, bytes), ticker.nanos());
        TracedCalls.about(operation, path);
        AuditedCall.current().inSession(session);
    }
}
