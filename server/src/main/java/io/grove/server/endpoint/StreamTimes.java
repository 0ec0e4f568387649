package io.grove.server.endpoint;

import io.grove.server.metrics.Load;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.ServerResponse;
import io.grove.server.time.Ticker;
import io.grove.server.tracing.RequestSpan;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures the requests of one session stream, and passes their outcomes to its {@link StreamAudit}. Its size is
 * bounded by the stream's pending requests. Thread-safe.
 */
public final class StreamTimes {
    private final ServerMeters meters;
    private final Ticker ticker;
    private final StreamAudit audit;

    private final Map<Long, Started> startedByXid = new HashMap<>();
    private @Nullable Started handshake;

    private record Started(
            Operation operation,
            boolean isWrite,
            long nanos,
            String path,
            long bytes,
            @Nullable RequestSpan span) {
        Load.Entry load(SessionId session) {
            return new Load.Entry(session, operation, isWrite, path, bytes);
        }
    }

    public StreamTimes(ServerMeters meters, Ticker ticker, StreamAudit audit) {
        this.audit = audit;
        this.meters = meters;
        this.ticker = ticker;
    }

    public StreamAudit audit() {
        return audit;
    }

    /** The first frame has arrived. */
    public synchronized void handshakeStarted(Operation operation) {
        handshake = new Started(operation, false, ticker.nanos(), "", 0, null);
    }

    /** The handshake has succeeded, and the stream is open. */
    public void opened(SessionId id) {
        audit.opened(id);
        handshakeCompleted(ServerMeters.OK);
    }

    /** The stream ends for this reason, possibly before the handshake has completed. */
    public void ended(Rejection rejection) {
        Overloads.count(meters, rejection);
        audit.ended(rejection);
        handshakeCompleted(rejection.reason().label());
    }

    private void handshakeCompleted(String result) {
        Started started;
        synchronized (this) {
            started = handshake;
            handshake = null;
        }
        record(started, result);
    }

    /** A request has arrived. */
    public void started(long xid, Operation operation, CheckedRequest request) {
        started(xid, operation, request, false, null);
    }

    /**
     * A request has arrived.
     *
     * @param isApplied whether it is a resent write that was already applied
     * @param span ends with the response; null if the request is not traced
     */
    public void started(
            long xid, Operation operation, CheckedRequest request, boolean isApplied, @Nullable RequestSpan span) {
        String path = request.request().target();
        if (span != null) {
            span.about(operation.label(), path);
        }
        Started started =
                new Started(operation, operation.isWrite() && !isApplied, ticker.nanos(), path, request.weight(), span);
        synchronized (this) {
            startedByXid.put(xid, started);
        }
        meters.load().add(started.load(audit.session()), started.nanos());
    }

    /** The stream has ended, so no more responses are sent. */
    public synchronized void disconnected() {
        for (Started started : startedByXid.values()) {
            if (started.span() != null) {
                started.span().cancelled();
            }
        }
    }

    /** There is no capacity for a request now: it waits, and is not rejected. */
    public void throttled(Rejection overload) {
        Overloads.count(meters, overload);
    }

    /** Records that a request has succeeded. */
    public void done(long xid) {
        record(take(xid), ServerMeters.OK);
    }

    private @Nullable Started take(long xid) {
        Started started;
        synchronized (this) {
            started = startedByXid.remove(xid);
        }
        if (started != null) {
            // The load is attributed to tenants only now, on completion, when earlier authentications and the session's
            // tenant are known.
            meters.load().addForTenants(audit.caller(), started.load(audit.session()));
        }
        return started;
    }

    /** A request has received its response. Returns its operation; null if this stream does not know the request. */
    public @Nullable Operation responded(long xid, ServerResponse response) {
        Started started = take(xid);
        if (response.reply() instanceof Rejection rejection) {
            Overloads.count(meters, rejection);
            record(started, rejection.reason().label());
            if (started != null) {
                audit.rejected(started.operation(), started.path(), rejection, response.writeZxid() != 0);
            }
        } else {
            if (response.reply() instanceof Reply.Authenticated authenticated) {
                audit.authenticated(authenticated);
            }
            record(started, ServerMeters.OK);
        }
        return started == null ? null : started.operation();
    }

    private void record(@Nullable Started started, String result) {
        if (started != null) {
            meters.requestCompleted(started.operation(), result, ticker.nanos() - started.nanos());
            if (started.span() != null) {
                started.span().end(result);
            }
        }
    }
}
