package io.grove.machine;

import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.Result;

/**
 * Raises the feature level on behalf of an administrator. A level that is already reached stays, so that the request
 * may be repeated.
 */
final class RaiseFeatureLevelHandler {
    private RaiseFeatureLevelHandler() {}

    static Result apply(Draft draft, Command.RaiseFeatureLevel raise) {
        Denial denial = draft.access().lacking(Duty.MEMBERS, draft.tree());
        if (denial != null) {
            return Refusal.of(denial).at(draft, "");
        }
        draft.raiseFeatureLevel(raise.level());
        return new Result.Done();
    }
}
