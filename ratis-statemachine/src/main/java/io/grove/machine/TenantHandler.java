package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Denial;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.FirstNumbers;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maintains tenants' roots and sessions, and enforces their limits. */
final class TenantHandler implements Handler<Command.JoinTenant> {
    @Override
    public Feature feature(Command.JoinTenant join) {
        return ChangeAccessHandler.POLICY;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.JoinTenant join) {
        return null;
    }

    @Override
    public long growthMax(Command.JoinTenant join, Caller caller) {
        return 0;
    }

    /** Assigns a session to a tenant, unless the session already has a tenant. */
    @Override
    public Result apply(Draft draft, Command.JoinTenant join) {
        Session session = draft.sessions().find(join.sessionId());
        if (session == null || session.isInternal()) {
            return Result.Failure.of(ErrorCode.SESSION_EXPIRED, "");
        }
        Tenant tenant = draft.policy().tenants().get(join.tenant());
        if (tenant == null || !session.tenant().isEmpty()) {
            return new Result.Done();
        }
        long used = draft.sessions().countOf(tenant.name());
        Rejection rejection =
                exceeded(tenant, "sessions", used, used + 1, tenant.limits().sessions());
        if (rejection != null) {
            return rejection.at(draft, "");
        }
        draft.replace(session, session.withTenant(tenant.name()));
        return new Result.Done();
    }

    /**
     * Applies a write, and rejects it if it takes its tenant beyond a limit; the caller then discards the draft. A
     * write that adds nothing is never rejected.
     */
    static <C extends Command> Result withinLimits(Draft draft, C write, Handler<C> handler) {
        Tenant tenant = draft.policy().tenantAt(write.target());
        ZnodeTree before = draft.tree();
        Result result = handler.apply(draft, write);
        if (tenant == null && result instanceof Result.Created created) {
            // With its sequence number appended, the new znode's path may be a tenant's root.
            tenant = draft.policy().tenantAt(created.path());
        }
        if (tenant == null || result instanceof Result.Failure) {
            return result;
        }
        Tenant.Limits limits = tenant.limits();
        Rejection rejection = limits.znodes() == 0
                ? null
                : exceeded(tenant, "znodes", tenant.znodesIn(before), tenant.znodesIn(draft.tree()), limits.znodes());
        if (rejection == null && limits.bytes() > 0) {
            rejection = exceeded(tenant, "bytes", tenant.bytesIn(before), tenant.bytesIn(draft.tree()), limits.bytes());
        }
        return rejection == null ? result : rejection.at(draft, write.target());
    }

    private static @Nullable Rejection exceeded(Tenant tenant, String unit, long used, long after, long limit) {
        if (limit == 0 || after <= Math.max(used, limit)) {
            return null;
        }
        Rejection rejection = Rejection.limited(
                ErrorCode.QUOTA_EXCEEDED,
                "the tenant " + tenant.name() + " may have " + limit + " " + unit + ", of which " + used
                        + " are used, and this needs " + (after - used)
                        + " more: try again when usage has dropped or the limit is raised",
                used,
                limit);
        return new Rejection(
                rejection.code(),
                rejection.explanation().with("tenant", tenant.name()).with("limited_by", "tenant_" + unit));
    }

    /**
     * Applies the side effects of policy edits: creates the missing roots of new tenants, and unassigns the sessions of
     * removed tenants. Returns null, or the rejection.
     *
     * @param earlier the policy before the edits
     */
    static @Nullable Rejection follow(Draft draft, AccessTable earlier, List<AccessEdit> edits) {
        if (edits.stream().anyMatch(AccessEdit.RemoveTenant.class::isInstance)) {
            for (Session session : draft.sessions()) {
                if (!session.tenant().isEmpty() && !draft.policy().tenants().containsKey(session.tenant())) {
                    draft.replace(session, session.withTenant(""));
                }
            }
        }
        for (AccessEdit edit : edits) {
            if (edit instanceof AccessEdit.SetTenant set
                    && !earlier.tenants().containsKey(set.tenant().name())
                    && !draft.isMoving()
                    && !createsIfMissing(draft, set.tenant().root())) {
                return Rejection.of(
                        ErrorCode.NO_CHILDREN_FOR_EPHEMERALS,
                        set.tenant().root() + " is an ephemeral or below one, and can't be the root of a tenant");
            }
        }
        return null;
    }

    /** Creates the znode and its ancestors if they are missing. Returns whether the znode can have children. */
    private static boolean createsIfMissing(Draft draft, ZnodePath path) {
        Znode znode = draft.find(path);
        if (znode != null) {
            return znode.kind() != NodeKind.EPHEMERAL;
        }
        if (!createsIfMissing(draft, path.parent())) {
            return false;
        }
        Znode parent = draft.existing(path.parent());
        draft.create(path, parent, NodeKind.PERSISTENT, SessionId.NONE, 0, Acl.OPEN, null, FirstNumbers.NONE);
        return true;
    }
}
