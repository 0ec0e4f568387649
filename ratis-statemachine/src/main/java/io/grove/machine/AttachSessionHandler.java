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

/** Attaches to an open session under its next epoch, which fences every older connection. */
final class AttachSessionHandler implements Handler<Command.AttachSession> {
    @Override
    public Feature feature(Command.AttachSession attach) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.AttachSession attach) {
        return null;
    }

    @Override
    public long growthMax(Command.AttachSession attach, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.AttachSession attach) {
        Session session = draft.sessions().findUsable(attach.sessionId());
        if (session == null) {
            return Result.Failure.of(ErrorCode.SESSION_EXPIRED, "");
        }
        if (!session.hasSecretHash(attach.secretHash())) {
            return Result.Failure.of(ErrorCode.WRONG_SECRET, "");
        }
        Session attached = session.attached();
        draft.replace(session, attached);
        return Sessions.attachedTo(attached);
    }
}
