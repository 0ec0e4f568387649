package io.grove.server.pipeline.stream;

import io.grove.access.Tenant;
import io.grove.api.internal.text.Escapes;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.security.RejectionLog;
import io.grove.server.session.SessionConnection;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.Usage;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Throttle;
import io.grove.server.time.Ticker;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchSink;
import io.grove.server.watch.WatchTable;
import io.grove.tree.SessionId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The limits on the watches of this member. Logs the watches that they reject. Guarded by the state lock. */
final class WatchLimits {
    private static final Logger LOG = LoggerFactory.getLogger(WatchLimits.class);
    private static final long RETRY_AFTER_MS = 1_000;

    /** Names no limit, so that this delay is not counted as an overload. */
    private static final Reply.Rejection GROWING =
            Reply.Rejection.of(RejectionReason.OVERLOADED, "watch memory is filling quickly");

    private final LocalState state;
    private final Throttle throttle;
    private final int perStreamMax;
    private final FailoverReserve memory;
    private final RejectionLog rejections;

    WatchLimits(LocalState state, Throttle throttle, GroveConfig config, Ticker ticker) {
        this.state = state;
        this.throttle = throttle;
        this.perStreamMax = config.get(Settings.WATCHES_MAX);
        WatchTable watches = state.computeLocked(state::watches);
        long bytesMax = config.get(Settings.WATCHES_BYTES_MAX);
        this.memory = new FailoverReserve(bytesMax, bytesMax, watches::bytes, watches::sketch);
        this.rejections = new RejectionLog(ticker);
    }

    Throttle throttle() {
        return throttle;
    }

    FailoverReserve memory() {
        return memory;
    }

    /**
     * Checks a watch of a session; returns null, or the rejection.
     *
     * @param isNew false if the client restores or replaces a watch that was admitted earlier. Such a watch
     *     may use the failover reserve and exceed the limit of its tenant, because the client cannot work without it
     */
    Reply.@Nullable Rejection check(SessionConnection connection, Watch watch, boolean isNew) {
        Reply.Rejection rejection = connection.kind().hasCountLimits() ? checkCount(connection) : null;
        rejection = rejection == null && isNew ? checkTenant(connection) : rejection;
        // A ZooKeeper client has passed delayOf, but the watches of its earlier requests may have been added since.
        long newBytesMax = connection.kind().repeatsRequests() ? memory.admissionLimit() : memory.nextAdmissionLimit();
        rejection = rejection == null ? checkMemory(connection, watch, isNew, newBytesMax) : rejection;
        return logged(connection, connection.sessionId(), watch, rejection);
    }

    /**
     * Checks the watch of a watch stream; returns null, or the rejection. Any client can claim to resume from a zxid,
     * so the tenant's limit always applies.
     */
    Reply.@Nullable Rejection check(WatchStream stream, boolean isNew) {
        Reply.Rejection rejection = checkTenant(stream);
        rejection = rejection == null ? checkMemory(stream, stream.watch(), isNew, memory.admissionLimit()) : rejection;
        return logged(stream, SessionId.NONE, stream.watch(), rejection);
    }

    /**
     * Why a new watch should wait for the members' next load reports, which may admit it; null if it can be decided
     * now.
     */
    Reply.@Nullable Rejection delayOf(WatchSink sink, Watch watch) {
        WatchTable watches = state.watches();
        boolean isUndecided = !watches.hasCapacity(sink, watch, memory.admissionLimit(), true)
                && watches.hasCapacity(sink, watch, memory.nextAdmissionLimit(), true);
        return isUndecided ? GROWING : null;
    }

    private Reply.@Nullable Rejection checkCount(WatchSink sink) {
        return state.watches().count(sink) < perStreamMax
                ? null
                : Reply.Rejection.overloaded(
                        Overload.WATCHES,
                        "the stream has " + perStreamMax + " watches, which is the limit",
                        RETRY_AFTER_MS);
    }

    private Reply.@Nullable Rejection checkTenant(WatchSink sink) {
        Tenant tenant = state.current().access().tenants().get(sink.owner().tenant());
        long limit = tenant == null ? 0 : tenant.limits().watches();
        if (tenant == null || limit == 0 || state.watches().countOf(tenant.name()) < limit) {
            return null;
        }
        throttle.countRejection(tenant);
        return Reply.Rejection.ofTenant(
                Overload.TENANT_WATCHES, tenant.name(), limit, "watches on this member", RETRY_AFTER_MS);
    }

    private Reply.@Nullable Rejection checkMemory(WatchSink sink, Watch watch, boolean isNew, long newBytesMax) {
        WatchTable watches = state.watches();
        long bytesMax = isNew ? newBytesMax : memory.limit();
        if (watches.hasCapacity(sink, watch, bytesMax, isNew)) {
            return null;
        }
        String reserve = bytesMax < memory.limit() ? " without its failover reserve" : "";
        return Reply.Rejection.overloaded(
                Overload.WATCHES_BYTES,
                "watches use " + watches.bytes() + " of this member's " + bytesMax + " bytes (watches.bytes.max"
                        + reserve + "), and the rest is reserved for small clients: this client has "
                        + watches.bytes(sink) + Usage.neighboursOf(sink.owner()),
                RETRY_AFTER_MS);
    }

    /** Logs a rejection, with decreasing frequency for each address and limit; returns it. */
    Reply.@Nullable Rejection logged(
            WatchSink sink, SessionId session, Watch watch, Reply.@Nullable Rejection rejection) {
        if (rejection == null) {
            return null;
        }
        String address = sink.owner().address();
        String limit = rejection.metadata().getOrDefault(Reply.Rejection.LIMITED_BY, "");
        int before = rejections.suppressedCount(address + limit);
        if (before >= 0) {
            LOG.warn(
                    "event=watch_rejected client={} session={} path={} limit={} reason={} not_logged_before={}",
                    address,
                    session,
                    Escapes.LOG.quoted(watch.path().value()),
                    limit,
                    Escapes.LOG.quoted(rejection.message()),
                    before);
        }
        return rejection;
    }
}
