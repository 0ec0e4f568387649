package io.grove.machine;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import java.util.Arrays;

/** Writes the member list to its znode if it differs, because a leader may propose the same list several times. */
final class PublishConfigHandler {
    private PublishConfigHandler() {}

    static Result apply(Draft draft, Command.PublishConfig config) {
        Znode znode = draft.existing(SystemPaths.CONFIG);
        if (!Arrays.equals(znode.data(), config.data())) {
            draft.setData(SystemPaths.CONFIG, config.data());
        }
        return new Result.Done();
    }
}
