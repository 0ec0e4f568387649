package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import org.jspecify.annotations.Nullable;

/** Opens a session. Its id is the zxid, so that no two sessions ever have the same id. */
final class OpenSessionHandler implements Handler<Command.OpenSession> {
    @Override
    public Feature feature(Command.OpenSession terms) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.OpenSession terms) {
        return null;
    }

    @Override
    public long growthMax(Command.OpenSession terms, Caller caller) {
        return HeapBytes.ofSession(terms);
    }

    @Override
    public Result apply(Draft draft, Command.OpenSession terms) {
        Session session = Session.opened(new SessionId(draft.zxid()), terms);
        draft.open(session);
        return Sessions.attachedTo(session);
    }
}
