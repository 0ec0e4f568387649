package io.grove.server.pipeline;

import io.grove.access.Tenant;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.shares.Usage;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Throttle;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchSink;
import io.grove.server.watch.WatchTable;
import org.jspecify.annotations.Nullable;

/**
 * The limits on all watches of this member. Guarded by the state lock.
 *
 * @param bytesMax their memory, of which a client may use four times as much as is free
 */
record WatchLimits(LocalState state, Throttle throttle, int bytesMax) {
    private static final long RETRY_AFTER_MS = 1_000;

    /** Checks whether a client may have another watch; returns null, or the refusal. */
    Reply.@Nullable Refusal check(WatchSink sink, Watch watch) {
        WatchTable watches = state.watches();
        Tenant tenant = state.current().access().tenants().get(sink.owner().tenant());
        long limit = tenant == null ? 0 : tenant.limits().watches();
        if (tenant != null && limit > 0 && watches.countOf(tenant.name()) >= limit) {
            throttle.countRefusal(tenant);
            return Reply.Refusal.ofTenant(
                    Overload.TENANT_WATCHES, tenant.name(), limit, "watches on this member", RETRY_AFTER_MS);
        }
        return checkMemory(sink, watch);
    }

    /** The same without the limit of its tenant. */
    Reply.@Nullable Refusal checkMemory(WatchSink sink, Watch watch) {
        WatchTable watches = state.watches();
        long wanted = watches.bytes(sink) + WatchTable.bytes(watch.path());
        return watches.hasRoom(sink, watch.path(), bytesMax)
                ? null
                : Reply.Refusal.overloaded(
                        Overload.WATCHES_BYTES,
                        "this member has " + (bytesMax - watches.bytes()) + " of " + bytesMax
                                + " bytes for watches free, and keeps a reserve for small clients: this client needs "
                                + wanted + Usage.neighboursOf(sink.owner()),
                        RETRY_AFTER_MS);
    }
}
