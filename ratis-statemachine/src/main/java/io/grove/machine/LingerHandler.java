package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/** Keeps a session whose client announces that it disconnects and will return, unless it has already returned. */
final class LingerHandler implements Handler<Command.Linger> {
    @Override
    public Feature feature(Command.Linger linger) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.Linger linger) {
        return null;
    }

    @Override
    public long growthMax(Command.Linger linger, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.Linger linger) {
        Session session = draft.sessions().findUsable(linger.sessionId());
        if (session == null) {
            return Result.Failure.of(ErrorCode.SESSION_EXPIRED, "");
        }
        if (linger.expectedEpoch() != session.attachEpoch()) {
            return Result.Failure.of(ErrorCode.SESSION_MOVED, "");
        }
        draft.replace(session, session.lingering(linger.lingerMs()));
        return new Result.Done();
    }
}
