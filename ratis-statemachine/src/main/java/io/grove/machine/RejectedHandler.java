package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/** Changes nothing, and returns the error with which a write was rejected before the log. */
final class RejectedHandler implements Handler<Command.Rejected> {
    @Override
    public Feature feature(Command.Rejected rejected) {
        return Feature.BASIC; // It has a form at every level.
    }

    @Override
    public @Nullable Denial denial(Access access, Command.Rejected rejected) {
        return null;
    }

    @Override
    public long growthMax(Command.Rejected rejected, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.Rejected rejected) {
        draft.explain(rejected.explanationWithPath());
        return rejected.failure();
    }
}
