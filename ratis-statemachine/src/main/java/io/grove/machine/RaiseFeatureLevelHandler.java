package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/**
 * Raises the feature level on behalf of an administrator. A level that is already reached stays, so that the request
 * may be repeated.
 */
final class RaiseFeatureLevelHandler implements Handler<Command.RaiseFeatureLevel> {
    @Override
    public Feature feature(Command.RaiseFeatureLevel raise) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.RaiseFeatureLevel raise) {
        return null; // No path grant is needed: apply() checks the caller's administrative privilege.
    }

    @Override
    public long growthMax(Command.RaiseFeatureLevel raise, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.RaiseFeatureLevel raise) {
        Denial denial = draft.access().lackingInLog(Duty.MEMBERS, draft.tree());
        if (denial != null) {
            return Rejection.of(denial).at(draft, "");
        }
        draft.raiseFeatureLevel(raise.level());
        return new Result.Done();
    }
}
