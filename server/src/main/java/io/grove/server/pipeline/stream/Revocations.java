package io.grove.server.pipeline.stream;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionRegistry;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.watch.WatchSearch;
import io.grove.server.watch.WatchSink;
import io.grove.server.watch.WatchTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the streams whose callers have lost a secret, a role, or the grant of a watch. Access control does not depend on
 * this, because every request and event is checked. But a gRPC client would otherwise wait forever for events that it
 * no longer gets. Guarded by the state lock.
 */
final class Revocations implements AppliedObserver {
    static final Reply.Rejection REMOVED = Reply.Rejection.of(
            RejectionReason.AUTH_FAILED, "the user, or the secret that this client presented, was removed");

    /**
     * Ends a stream whose permissions were reduced. It uses NO_LEADER because clients of all versions reattach after
     * that error.
     */
    private static final Reply.Rejection REDUCED =
            Reply.Rejection.of(RejectionReason.NO_LEADER, "this client's permissions were reduced: attach again");

    private final LocalState state;
    private final SessionRegistry registry;
    private final Supplier<List<WatchStream>> watchStreams;
    private AccessTable known = AccessTable.EMPTY;

    /** What a policy change takes from all callers with the same roles. */
    private record Losses(boolean hasRole, WatchSearch watches) {}

    Revocations(LocalState state, SessionRegistry registry, Supplier<List<WatchStream>> watchStreams) {
        this.state = state;
        this.registry = registry;
        this.watchStreams = watchStreams;
    }

    @Override
    public void applied(Applied applied) {
        restored(applied.next());
    }

    @Override
    public void restored(MachineState current) {
        AccessTable before = known;
        known = current.access();
        if (before.version() == known.version()) {
            return;
        }
        // A tenant's owner can bind hundreds of roles to every client, so the comparison of old and new permissions is
        // cached instead of repeated for each stream.
        Map<List<?>, Losses> losses = new HashMap<>();
        for (SessionConnection connection : registry.connections()) {
            Reply.Rejection rejection = rejection(before, connection, losses);
            if (rejection != null) {
                connection.revoked(rejection);
            }
        }
        for (WatchStream stream : watchStreams.get()) {
            Reply.Rejection rejection = rejection(before, stream, losses);
            if (rejection != null) {
                stream.end(rejection);
            }
        }
    }

    private Reply.@Nullable Rejection rejection(AccessTable earlier, WatchSink sink, Map<List<?>, Losses> losses) {
        Access before = Access.of(earlier, sink.caller());
        Access after = Access.of(known, sink.caller());
        String tenant = sink.owner().tenant();
        Losses shared = losses.computeIfAbsent(
                List.of(
                        before.rolesKey(),
                        after.rolesKey(),
                        sink.caller().isSuper(),
                        before.isRevoked(),
                        after.isRevoked(),
                        tenant),
                key -> losses(before, after, tenant, state.watches()));
        return rejection(after, shared, sink);
    }

    /**
     * Why a stream ends when its permissions change; null if it continues. The roles of other tenants do not count,
     * because their owners could bind and unbind any client.
     */
    static Reply.@Nullable Rejection rejection(Access before, Access after, WatchSink sink, WatchTable watches) {
        return rejection(after, losses(before, after, sink.owner().tenant(), watches), sink);
    }

    private static Reply.@Nullable Rejection rejection(Access after, Losses losses, WatchSink sink) {
        if (after.isRevoked()) {
            return REMOVED;
        }
        return losses.hasRole() || (after.canDeny() && losses.watches().matchesIn(sink)) ? REDUCED : null;
    }

    private static Losses losses(Access before, Access after, String tenant, WatchTable watches) {
        return new Losses(
                losesRole(before, after, tenant),
                watches.search(watch -> watch.denial(after) != null && watch.denial(before) == null));
    }

    private static boolean losesRole(Access before, Access after, String tenant) {
        return !after.roleNames()
                .containsAll(before.roleNamesWithout(other -> !other.name().equals(tenant)));
    }
}
