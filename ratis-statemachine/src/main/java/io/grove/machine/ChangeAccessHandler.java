package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.Denial;
import io.grove.access.EditRejectedException;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/**
 * Changes the policy. The checks are, in this order: feature level, caller, version, edits, size, roots of tenants,
 * safeguards.
 */
final class ChangeAccessHandler implements Handler<Command.ChangeAccess> {
    static final Feature POLICY = new Feature("the policy", FeatureLevel.ACCESS);

    @Override
    public Feature feature(Command.ChangeAccess change) {
        return POLICY;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.ChangeAccess change) {
        return null; // No path grant is needed: apply() checks that the caller is an administrator or a tenant owner.
    }

    @Override
    public long growthMax(Command.ChangeAccess change, Caller caller) {
        return 0; // The policy does not count toward the state size limit, because it has its own limit.
    }

    @Override
    public Result apply(Draft draft, Command.ChangeAccess change) {
        Rejection rejection = rejectionOfChange(draft, change);
        return rejection == null ? new Result.Accepted() : rejection.at(draft, "");
    }

    private static @Nullable Rejection rejectionOfChange(Draft draft, Command.ChangeAccess change) {
        boolean isAdministrator = draft.access().hasAdminPermission(draft.tree());
        Rejection rejection = isAdministrator ? null : OwnerChanges.rejectionOfEdits(draft, change.edits());
        if (rejection != null) {
            return rejection;
        }
        AccessTable before = draft.policy();
        long expected = change.expectedVersion().orElse(before.version());
        if (expected != before.version()) {
            return new Rejection(
                    ErrorCode.BAD_VERSION,
                    Explanation.of("the policy version is " + before.version() + ", not " + expected)
                            .with("actual", before.version())
                            .with("expected", expected));
        }
        AccessTable after;
        try {
            after = before.with(change.edits(), draft.zxid());
        } catch (EditRejectedException e) {
            return new Rejection(
                    code(e.kind()),
                    Explanation.of(String.valueOf(e.getMessage())).with("edit", e.index()));
        }
        rejection = isAdministrator ? rejectionOfSize(after) : OwnerChanges.rejectionOfSize(draft, after);
        if (rejection != null) {
            return rejection;
        }
        draft.setPolicy(after);
        rejection = TenantHandler.follow(draft, before, change.edits());
        return rejection == null && isAdministrator ? Safeguards.rejection(draft) : rejection;
    }

    private static @Nullable Rejection rejectionOfSize(AccessTable after) {
        if (after.size() > AccessTable.SIZE_MAX) {
            return Rejection.limited(
                    ErrorCode.TOO_LARGE,
                    "the policy would have " + after.size() + " bytes; the limit is " + AccessTable.SIZE_MAX,
                    after.size(),
                    AccessTable.SIZE_MAX);
        }
        if (after.networks() > AccessTable.NETWORKS_MAX) {
            return Rejection.limited(
                    ErrorCode.TOO_LARGE,
                    "the roles would name " + after.networks() + " networks; the limit is " + AccessTable.NETWORKS_MAX,
                    after.networks(),
                    AccessTable.NETWORKS_MAX);
        }
        return null;
    }

    private static ErrorCode code(EditRejectedException.Kind kind) {
        return switch (kind) {
            case MISSING -> ErrorCode.NO_NODE;
            case EXISTS -> ErrorCode.NODE_EXISTS;
            case LIMIT -> ErrorCode.BAD_ARGUMENTS;
        };
    }
}
