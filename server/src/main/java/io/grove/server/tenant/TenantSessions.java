package io.grove.server.tenant;

import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.machine.MachineState;
import io.grove.machine.TenantCopy;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.write.InternalSession;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a session to the first tenant in which it writes with a grant, or to its caller's home tenant (the one that
 * contains all paths that the caller may write) when it reads there. Administrators' sessions belong to no tenant, so
 * that they can work in a full tenant. A session that already has an ephemeral in the tenant is served without a slot,
 * because it may hold a lock.
 *
 * <p>The request does not wait for the log. If two members fill the last slot at the same time, the state machine
 * rejects one of them, and that session's next request is rejected. Thread-safe.
 */
public final class TenantSessions {
    private static final long RETRY_AFTER_MS = 1_000;

    /** A tenant's session count may not exceed this multiple of the ensemble's free session slots. */
    private static final int TIMES_FREE_MAX = 4;

    /** How a command uses the znode that it names. */
    private enum Use {
        CHANGES,
        /** The session stores what the command reads. */
        READS,
        CHECKS
    }

    private final LocalState state;
    private final InternalSession internal;
    private final Throttle throttle;
    private final int sessionsMax;

    // The tenant that each session is joining, until the log has decided. Changed under the state lock.
    private final Map<SessionId, String> joining = new ConcurrentHashMap<>();
    private final Map<String, Integer> joiningCounts = new ConcurrentHashMap<>();

    /** {@code sessionsMax} is the limit of the ensemble. */
    public TenantSessions(LocalState state, InternalSession internal, Throttle throttle, int sessionsMax) {
        this.state = state;
        this.internal = internal;
        this.throttle = throttle;
        this.sessionsMax = sessionsMax;
    }

    /** The tenant that a session belongs to, or is joining; empty if there is none. */
    public String tenantOf(SessionId id) {
        if (state.current().access().tenants().isEmpty()) {
            return "";
        }
        // Read the pending joins before the state: the state gets the tenant before the pending join is removed, so one
        // of the two has it.
        String joined = joining.getOrDefault(id, "");
        String logged = state.current().sessions().tenantOf(id);
        return logged.isEmpty() ? joined : logged;
    }

    /** Whether the log has yet to decide on the tenant of a session. */
    public boolean isJoining(SessionId id) {
        return joining.containsKey(id);
    }

    /**
     * The tenant that a write assigns its session to: the first in which it changes something, or else the caller's
     * home tenant if the write reads there, because the session then stores the result. Null if there is none.
     */
    public @Nullable Tenant tenantJoinedBy(Command write, Caller caller) {
        MachineState current = state.current();
        Tenant read = null;
        for (Command part : write instanceof Command.Multi multi ? multi.operations() : List.of(write)) {
            Tenant tenant = current.access().tenantAt(part.target());
            if (tenant == null) {
                continue;
            }
            Use use = use(part);
            if (use == Use.CHANGES) {
                return tenant;
            }
            if (read == null
                    && use == Use.READS
                    && tenant.equals(current.accessOf(caller).homeTenant())) {
                read = tenant;
            }
        }
        return read;
    }

    private static Use use(Command command) {
        return switch (command) {
            case Command.Check _, Command.CheckNotExists _ -> Use.CHECKS;
            case Command.ReadStat _, Command.ReadData _, Command.ReadChildren _ -> Use.READS;
            case Command.Create _, Command.Delete _, Command.DeleteTree _, Command.SetData _ -> Use.CHANGES;
            case Command.Add _, Command.SetAcl _, Command.SetQuota _, Command.Multi _ -> Use.CHANGES;
            case Command.OpenSession _, Command.AttachSession _, Command.CloseSession _ -> Use.CHANGES;
            case Command.Linger _, Command.JoinTenant _, Command.Reap _, Command.PublishConfig _ -> Use.CHANGES;
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> Use.CHANGES;
            case Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _ -> Use.CHANGES;
            case Command.MoveTenant _, Command.Barrier _ -> Use.CHANGES;
        };
    }

    /**
     * Assigns a session to a tenant, unless it has one or the bill is free or denied; returns null, or the rejection.
     */
    public Reply.@Nullable Rejection join(SessionId id, Caller caller, Tenant tenant, Bill bill) {
        MachineState current = state.current();
        if (bill.kind() == Bill.Kind.FREE
                || bill.kind() == Bill.Kind.DENIED
                || !tenantOf(id).isEmpty()
                || current.accessOf(caller).hasAdminPermission(current.tree())) {
            return null;
        }
        // A waiting ZooKeeper client's request is retried often, so check first without the lock.
        Reply.Rejection rejection = rejection(tenant);
        rejection = rejection != null ? rejection : state.computeLocked(() -> propose(id, caller, tenant));
        return rejection == null || TenantCopy.hasEphemeralIn(current.sessions(), id, tenant) ? null : rejection;
    }

    private Reply.@Nullable Rejection rejection(Tenant tenant) {
        MachineState current = state.current();
        long used = (long) current.sessions().countOf(tenant.name()) + joiningCounts.getOrDefault(tenant.name(), 0);
        long share =
                TIMES_FREE_MAX * Math.max(1L, sessionsMax - current.sessions().clientCount());
        long limit = tenant.limits().sessions();
        if (limit > 0 && used >= limit) {
            return Reply.Rejection.ofTenant(Overload.TENANT_SESSIONS, tenant.name(), limit, "sessions", RETRY_AFTER_MS);
        }
        return used < share
                ? null
                : Reply.Rejection.ofTenant(
                        Overload.TENANT_SESSIONS,
                        tenant.name(),
                        share,
                        "sessions, as its share of sessions.max",
                        RETRY_AFTER_MS);
    }

    private Reply.@Nullable Rejection propose(SessionId id, Caller caller, Tenant tenant) {
        if (!tenantOf(id).isEmpty()) {
            return null;
        }
        Reply.Rejection rejection = rejection(tenant);
        if (rejection != null) {
            return rejection;
        }
        String name = tenant.name();
        joining.put(id, name);
        joiningCounts.merge(name, 1, Integer::sum);
        throttle.countSession(tenant);
        Runnable done = () -> {
            joining.remove(id);
            joiningCounts.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1);
        };
        internal.submit(new InternalSession.Write(
                Owner.of(caller, Owner.ANY_CONNECTION).in(name),
                Caller.ENSEMBLE,
                new Command.JoinTenant(id, name),
                applied -> done.run(),
                done));
        return null;
    }
}
