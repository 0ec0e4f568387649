package io.grove.machine;

import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Result;

/** Sets or removes a quota. A new quota may be below the current use. */
final class SetQuotaHandler {
    private SetQuotaHandler() {}

    static Result apply(Draft draft, Command.SetQuota setQuota) {
        Denial denial = draft.access().quotaDenial(setQuota.path(), draft.tree());
        if (denial != null) {
            return Refusal.of(denial).at(draft, setQuota.path());
        }
        draft.setQuota(setQuota.path(), setQuota.quota());
        return new Result.Accepted();
    }
}
