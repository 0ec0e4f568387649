package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.access.Tenant;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Closes a session and deletes its ephemerals at the same zxid, in the order of their paths. An expiry that comes too
 * late, because the client has reattached since the leader proposed it, is rejected with SESSION_MOVED.
 *
 * <p>A kill that respects the client's lease only revokes a session whose ephemerals others could take over.
 */
final class CloseSessionHandler implements Handler<Command.CloseSession> {
    private static final Feature REVOCATION = new Feature("revoking a session", FeatureLevel.ONE_HOLDER);

    @Override
    public Feature feature(Command.CloseSession close) {
        return close.reason() == Command.CloseReason.REVOKED ? REVOCATION : Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.CloseSession close) {
        return null;
    }

    @Override
    public long growthMax(Command.CloseSession close, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.CloseSession close) {
        Session session = draft.sessions().find(close.sessionId());
        ErrorCode rejection = rejection(draft, close, session);
        if (session == null || rejection != null) {
            return Result.Failure.of(rejection == null ? ErrorCode.SESSION_EXPIRED : rejection, "");
        }
        if (close.reason() == Command.CloseReason.REVOKED && mayHoldLock(draft, session)) {
            draft.replace(session, session.revoked());
            return new Result.Done();
        }
        for (ZnodePath ephemeral : draft.sessions().ephemerals(session.id())) {
            draft.delete(ephemeral);
        }
        draft.close(session.id());
        return new Result.Done();
    }

    /** Ephemerals in a frozen tenant do not count: it is served again, here or elsewhere, only after their leases. */
    private static boolean mayHoldLock(Draft draft, Session session) {
        for (ZnodePath ephemeral : draft.sessions().ephemerals(session.id())) {
            Tenant tenant = draft.policy().tenantAt(ephemeral.value());
            if (tenant == null || !tenant.moveState().hasLeft()) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable ErrorCode rejection(Draft draft, Command.CloseSession close, @Nullable Session session) {
        return switch (close.reason()) {
            case CLIENT -> null;
            case EXPIRED ->
                session != null && session.attachEpoch() != close.expectedEpoch() ? ErrorCode.SESSION_MOVED : null;
            case KILLED, REVOKED -> rejectionOfKill(draft, session);
            case EVICTED ->
                session == null || draft.sessions().isEvictable(session)
                        ? rejectionOfKill(draft, session)
                        : ErrorCode.NOT_EMPTY;
        };
    }

    /** The members' internal sessions cannot be killed: they are reported to an administrator as nonexistent. */
    private static @Nullable ErrorCode rejectionOfKill(Draft draft, @Nullable Session session) {
        Denial denial = draft.access().lackingInLog(Duty.SESSIONS, draft.tree());
        if (denial != null) {
            draft.explain(Rejection.of(denial).explanation());
            return ErrorCode.NO_AUTH;
        }
        return session != null && session.isInternal() ? ErrorCode.SESSION_EXPIRED : null;
    }
}
