package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.session.Session;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/** Replaces a session's secret, unless another secret has replaced it first. The command may be repeated. */
final class ReplaceSessionSecretHandler implements Handler<Command.ReplaceSessionSecret> {
    private static final Feature REPLACEMENT =
            new Feature("replacing a session's secret", FeatureLevel.SESSION_SECRETS);

    @Override
    public Feature feature(Command.ReplaceSessionSecret replace) {
        return REPLACEMENT;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.ReplaceSessionSecret replace) {
        return null;
    }

    @Override
    public long growthMax(Command.ReplaceSessionSecret replace, Caller caller) {
        return 0; // Both hashes have the same length.
    }

    @Override
    public Result apply(Draft draft, Command.ReplaceSessionSecret replace) {
        Session session = draft.sessions().find(replace.sessionId());
        if (session == null) {
            return Result.Failure.of(ErrorCode.SESSION_EXPIRED, "");
        }
        if (!session.hasSecretHash(replace.oldHash()) && !session.hasSecretHash(replace.newHash())) {
            return Result.Failure.of(ErrorCode.WRONG_SECRET, "");
        }
        if (replace.newHash().length != replace.oldHash().length) {
            return Result.Failure.of(ErrorCode.BAD_ARGUMENTS, "");
        }
        draft.replace(session, session.withSecretHash(replace.newHash()));
        return new Result.Done();
    }
}
