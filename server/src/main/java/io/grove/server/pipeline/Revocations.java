package io.grove.server.pipeline;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.request.RefusalReason;
import io.grove.server.request.Reply;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionRegistry;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchSink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the streams whose callers have lost a secret, a role, or the grant of a watch. No right depends on that, because
 * every request and event is checked. But a client would otherwise wait forever for events that it no longer gets.
 * Guarded by the state lock.
 */
final class Revocations implements AppliedObserver {
    static final Reply.Refusal REMOVED = Reply.Refusal.of(
            RefusalReason.AUTH_FAILED, "the user, or the secret that this client presented, was removed");

    /** Clients of all versions attach again for this reason. */
    private static final Reply.Refusal REDUCED =
            Reply.Refusal.of(RefusalReason.NO_LEADER, "this client's permissions were reduced: attach again");

    private final LocalState state;
    private final SessionRegistry registry;
    private final Supplier<List<WatchStream>> watchStreams;
    private AccessTable known = AccessTable.EMPTY;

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
        // An owner can bind hundreds of roles to every client, so they are not compared for each stream.
        Map<List<?>, Boolean> losses = new HashMap<>();
        for (SessionConnection connection : registry.connections()) {
            Reply.Refusal refusal = refusal(before, connection, losses);
            if (refusal != null) {
                connection.revoked(refusal);
            }
        }
        for (WatchStream stream : watchStreams.get()) {
            Reply.Refusal refusal = refusal(before, stream, losses);
            if (refusal != null) {
                stream.end(refusal);
            }
        }
    }

    private Reply.@Nullable Refusal refusal(AccessTable earlier, WatchSink sink, Map<List<?>, Boolean> losses) {
        Access before = Access.of(earlier, sink.caller());
        Access after = Access.of(known, sink.caller());
        String tenant = sink.owner().tenant();
        boolean losesRole = losses.computeIfAbsent(
                List.of(before.rolesKey(), after.rolesKey(), tenant), key -> losesRole(before, after, tenant));
        return refusal(before, after, losesRole, () -> state.watches().of(sink));
    }

    /**
     * Why a stream of a tenant with these watches ends when its rights change; null if it continues. The roles of other
     * tenants do not count, because their owners could bind and unbind any client.
     */
    static Reply.@Nullable Refusal refusal(Access before, Access after, String tenant, Supplier<List<Watch>> watches) {
        return refusal(before, after, losesRole(before, after, tenant), watches);
    }

    private static Reply.@Nullable Refusal refusal(
            Access before, Access after, boolean losesRole, Supplier<List<Watch>> watches) {
        if (after.isRevoked()) {
            return REMOVED;
        }
        if (losesRole) {
            return REDUCED;
        }
        boolean losesWatch = after.canRefuse()
                && watches.get().stream()
                        .anyMatch(watch -> watch.denial(after) != null && watch.denial(before) == null);
        return losesWatch ? REDUCED : null;
    }

    private static boolean losesRole(Access before, Access after, String tenant) {
        return !after.roleNames()
                .containsAll(before.roleNamesWithout(other -> !other.name().equals(tenant)));
    }
}
