package io.grove.server.endpoint;

import io.grove.api.internal.text.Escapes;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs rejected requests, one line each, in the same format for every protocol. To enable it, set this class's logger
 * to debug level.
 */
public final class RejectionLog {
    // Operators set the level of this logger by its name, which the manual gives.
    private static final Logger LOG = LoggerFactory.getLogger("io.grove.server.endpoint.RefusalLog");

    private RejectionLog() {}

    /** Whether rejected requests are logged; if not, callers need not collect what a line contains. */
    public static boolean isOn() {
        return LOG.isDebugEnabled();
    }

    /**
     * The request that was rejected.
     *
     * @param client address of the client
     * @param session its session, {@link SessionId#NONE} if the request belongs to none
     * @param operation the label of the operation
     * @param path the path that it names, as the client has sent it; empty if it names none
     */
    public record Rejected(String client, SessionId session, String operation, String path) {}

    /** Writes the line for a request that the core or an endpoint rejected, if the log is on. */
    public static void log(Caller caller, SessionId session, Operation operation, String path, Rejection rejection) {
        if (isOn()) {
            String named = path.isEmpty() ? rejection.metadata().getOrDefault("path", "") : path;
            log(
                    new Rejected(caller.address(), session, operation.label(), named),
                    rejection.reason().name(),
                    rejection.message());
        }
    }

    /** Writes the line. */
    public static void log(Rejected request, String reason, String message) {
        LOG.debug(
                "event=request_refused client={} session={} operation={} path={} reason={} message={}",
                request.client(),
                request.session(),
                request.operation(),
                Escapes.LOG.quoted(request.path()),
                reason,
                Escapes.LOG.quoted(message));
    }
}
