package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Denial;
import io.grove.access.EditRejectedException;
import io.grove.access.MoveState;
import io.grove.access.MoveState.Phase;
import io.grove.access.Tenant;
import io.grove.access.TenantPolicy;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Feature;
import io.grove.command.MoveEdit;
import io.grove.command.Result;
import io.grove.command.TenantStep;
import io.grove.session.Session;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.FirstNumbers;
import io.grove.tree.NodeKind;
import io.grove.tree.Quota;
import io.grove.tree.Stat;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies the steps of a tenant move. Unlike the steps of {@link MoveHandler}, they are ordinary commands with events,
 * so other clients notice nothing but a gap in the zxids.
 */
final class TenantMoveHandler implements Handler<Command.MoveTenant> {
    /**
     * The highest zxid accepted from the source ensemble. It leaves another 2^52 zxids below 2^53, up to which they are
     * exact as floating-point numbers.
     */
    private static final long SOURCE_ZXID_MAX = 1L << 52;

    private static final MoveState INCOMPLETE = new MoveState(Phase.ARRIVING, 0, "", 0);
    private static final int DISCARDED_MAX = 500;
    private static final int NAMED_CONFLICTS_MAX = 10;

    @Override
    public Feature feature(Command.MoveTenant move) {
        return MoveHandler.MOVES;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.MoveTenant move) {
        return null; // No path grant is needed: apply() checks that the caller is an administrator.
    }

    @Override
    public long growthMax(Command.MoveTenant move, Caller caller) {
        return HeapBytes.editsMax(move.edits());
    }

    @Override
    public Result apply(Draft draft, Command.MoveTenant move) {
        if (!draft.access().hasAdminPermission(draft.tree())) {
            return rejected(draft, ErrorCode.NO_AUTH, "moving a tenant needs ADMIN on " + SystemPaths.ZOOKEEPER);
        }
        Tenant tenant = draft.policy().tenants().get(move.tenant());
        if (move.step() == TenantStep.CHECK || move.step() == TenantStep.BEGIN) {
            return begin(draft, move, tenant);
        }
        if (move.step() == TenantStep.ASK || (tenant == null && move.step() == TenantStep.DISCARD)) {
            return new Result.Accepted();
        }
        if (tenant == null) {
            return rejected(draft, ErrorCode.NO_NODE, "there is no tenant " + move.tenant());
        }
        MoveState moveState = tenant.moveState();
        boolean isOfMove = moveState.mark() == move.mark();
        if (move.step() == TenantStep.DISCARD && moveState.isAway() && (isOfMove || moveState.equals(INCOMPLETE))) {
            return discard(draft, tenant);
        }
        if (moveState.phase() == Phase.ARRIVING) {
            return isOfMove ? arrive(draft, tenant, move) : unfit(draft, tenant);
        }
        if (move.step() == TenantStep.CONFIRM && moveState.hasLeft() && isOfMove) {
            return set(
                    draft,
                    tenant.in(new MoveState(Phase.MOVED, move.mark(), moveState.destination(), moveState.leaseMs())));
        }
        if (moveState.phase() == Phase.MOVED) {
            return unfit(draft, tenant);
        }
        return switch (move.step()) {
            case LEAVE -> leave(draft, tenant, move.destination());
            case STAY -> stay(draft, tenant);
            case FINISH ->
                moveState.equals(MoveState.settled(move.mark())) ? new Result.Accepted() : unfit(draft, tenant);
            default -> unfit(draft, tenant);
        };
    }

    private static Result stay(Draft draft, Tenant tenant) {
        MoveState moveState = tenant.moveState();
        return set(draft, tenant.in(moveState.isAway() ? MoveState.settled(0) : moveState));
    }

    private static Result leave(Draft draft, Tenant tenant, String destination) {
        MoveState moveState = tenant.moveState();
        if (moveState.phase() != Phase.LEFT) {
            long leaseMs = 0;
            for (Session session : draft.sessions()) {
                if (TenantCopy.hasEphemeralIn(draft.sessions(), session.id(), tenant)) {
                    leaseMs = Math.max(leaseMs, session.terms().timeoutMs());
                }
            }
            return set(draft, tenant.in(new MoveState(Phase.LEFT, draft.zxid(), destination, leaseMs)));
        }
        if (moveState.destination().isEmpty()) {
            return set(draft, tenant.in(new MoveState(Phase.LEFT, moveState.mark(), destination, moveState.leaseMs())));
        }
        return destination.isEmpty() || destination.equals(moveState.destination())
                ? new Result.Accepted()
                : rejected(
                        draft,
                        ErrorCode.BAD_VERSION,
                        "the tenant " + tenant.name() + " has left for another ensemble: " + moveState.destination());
    }

    private static Result begin(Draft draft, Command.MoveTenant move, @Nullable Tenant present) {
        MoveState arriving = new MoveState(Phase.ARRIVING, move.mark(), "", 0);
        if (present != null) {
            return present.moveState().equals(arriving)
                    ? new Result.Accepted()
                    : rejected(
                            draft,
                            ErrorCode.NODE_EXISTS,
                            "the destination has a tenant " + present.name()
                                    + (present.moveState().isAway() ? ", which `grove tenant discard` removes" : ""));
        }
        AccessTable part;
        try {
            part = AccessTable.EMPTY.with(move.policy(), 1);
        } catch (EditRejectedException e) {
            return rejected(draft, ErrorCode.BAD_ARGUMENTS, String.valueOf(e.getMessage()));
        }
        Tenant tenant = part.tenants().get(move.tenant());
        if (tenant == null || part.tenants().size() > 1) {
            return rejected(
                    draft, ErrorCode.BAD_ARGUMENTS, "the policy does not belong to the tenant " + move.tenant());
        }
        if (move.number() > Math.max(SOURCE_ZXID_MAX, draft.zxid() - 1)) {
            return rejected(draft, ErrorCode.BAD_ARGUMENTS, "the zxid of the source is above " + SOURCE_ZXID_MAX);
        }
        TenantPolicy policy = new TenantPolicy(draft.policy(), tenant);
        List<String> conflicts = new ArrayList<>(policy.conflicts(part));
        TenantCopy.quotasIn(draft.quotas(), tenant).forEach(path -> conflicts.add("a quota at " + path));
        if (draft.find(tenant.root()) != null) {
            conflicts.add(0, "the znode " + tenant.root());
        }
        if (!conflicts.isEmpty()) {
            int named = Math.min(conflicts.size(), NAMED_CONFLICTS_MAX);
            Explanation why = Explanation.of("the destination has " + String.join(", ", conflicts.subList(0, named))
                    + (named < conflicts.size() ? ", and more" : ""));
            List<String> users = policy.conflictingUsers(part);
            return new Rejection(ErrorCode.NODE_EXISTS, users.isEmpty() ? why : why.with("user", users.getFirst()))
                    .at(draft, "");
        }
        draft.skipBeyond(move.number());
        List<AccessEdit> edits = new ArrayList<>(policy.arrival(part));
        // The 0 is ignored: the tenant keeps the sinceZxid (the zxid at which it was added) from the step's policy, so
        // the sender must predict the zxid of this command.
        edits.add(new AccessEdit.SetTenant(tenant.in(arriving).since(0)));
        Result result = change(draft, edits);
        if (move.step() == TenantStep.CHECK) {
            draft.discard();
        }
        return result;
    }

    private static Result arrive(Draft draft, Tenant tenant, Command.MoveTenant move) {
        if (move.step() == TenantStep.FINISH) {
            return tenant.znodesIn(draft.tree()) == move.number()
                    ? set(draft, tenant.in(MoveState.settled(move.mark())))
                    : rejected(draft, ErrorCode.BAD_VERSION, "the copy of " + tenant.name() + " is incomplete");
        }
        if (move.step() != TenantStep.PUT) {
            return unfit(draft, tenant);
        }
        try {
            for (MoveEdit edit : move.edits()) {
                switch (edit) {
                    case MoveEdit.PutZnode put when put.path().isWithin(tenant.root()) -> put(draft, tenant, put);
                    case MoveEdit.PutQuota put
                    when put.path().isWithin(tenant.root()) -> draft.setQuota(put.path(), put.quota());
                    case MoveEdit.PutZnode _,
                            MoveEdit.RemoveZnode _,
                            MoveEdit.PutSession _,
                            MoveEdit.RemoveSession _,
                            MoveEdit.PutQuota _ ->
                        throw new IllegalArgumentException("an edit is not a znode or quota within " + tenant.root());
                }
            }
            return new Result.Accepted();
        } catch (IllegalArgumentException | IllegalStateException unfit) {
            return rejected(draft, ErrorCode.BAD_ARGUMENTS, String.valueOf(unfit.getMessage()));
        }
    }

    /**
     * Adds a znode of the arriving tenant. It comes from outside the ensemble, so all that could break an invariant is
     * checked.
     */
    private static void put(Draft draft, Tenant tenant, MoveEdit.PutZnode put) {
        ZnodePath path = put.path();
        Stat stat = put.stat();
        boolean isRoot = path.equals(tenant.root());
        if (isRoot != (draft.find(path) != null)) {
            // The znode exists because the step is a retry, so it is skipped. The tenant's root is the exception: it
            // exists from the beginning, and is replaced.
            draft.existing(path);
            return;
        }
        long counter = Math.max(put.createCount(), Math.max(stat.version(), stat.aversion()));
        if (stat.kind() == NodeKind.EPHEMERAL
                || counter > 2 * FirstNumbers.MAX
                || stat.czxid() < 0
                || stat.ctimeMs() < 0) {
            throw new IllegalArgumentException(path + " is ephemeral, or has invalid version or sequence numbers");
        }
        if (stat.mtimeMs() > draft.timeMs()) {
            // The log's time must not advance to this timestamp: other clients' TTL znodes would expire early.
            throw new IllegalArgumentException(path + " has a timestamp " + (stat.mtimeMs() - draft.timeMs())
                    + " ms ahead of the destination's clock: correct the clocks, or repeat the command after"
                    + " that time");
        }
        Acl above = draft.existing(path.parent()).acl();
        draft.put(
                path, Znode.restored(stat, put.createCount(), put.acl().equals(above) ? above : put.acl(), put.data()));
        ContentCheck.check(path, draft.existing(path), draft.zxid(), draft.timeMs());
        ContentCheck.check(path.parent(), draft.existing(path.parent()), draft.zxid(), draft.timeMs());
    }

    private static Result discard(Draft draft, Tenant tenant) {
        ZnodePath path = tenant.root();
        for (int deleted = 0; draft.find(tenant.root()) != null; deleted++) {
            if (deleted == DISCARDED_MAX) {
                // Stops at the limit for one step. The partly deleted tenant is marked incomplete, so that it can never
                // be served again.
                return tenant.moveState().equals(INCOMPLETE)
                        ? new Result.Accepted()
                        : set(draft, tenant.in(INCOMPLETE));
            }
            for (Znode znode = draft.existing(path); !znode.children().isEmpty(); ) {
                var first = znode.children().iterator().next();
                path = path.child(first.getKey());
                znode = first.getValue();
            }
            draft.delete(path);
            path = path.parent();
        }
        TenantCopy.quotasIn(draft.quotas(), tenant).forEach(limited -> draft.setQuota(limited, Quota.NONE));
        return change(draft, new TenantPolicy(draft.policy(), tenant).removal());
    }

    private static Result set(Draft draft, Tenant tenant) {
        return change(draft, List.of(new AccessEdit.SetTenant(tenant)));
    }

    private static Result change(Draft draft, List<AccessEdit> edits) {
        return new ChangeAccessHandler().apply(draft, new Command.ChangeAccess(edits, OptionalLong.empty()));
    }

    private static Result unfit(Draft draft, Tenant tenant) {
        String why =
                tenant.moveState().isAway() ? tenant.whyFrozen() : "the tenant " + tenant.name() + " is served here";
        return rejected(draft, ErrorCode.BAD_VERSION, why);
    }

    private static Result rejected(Draft draft, ErrorCode code, String why) {
        return Rejection.of(code, why).at(draft, "");
    }
}
