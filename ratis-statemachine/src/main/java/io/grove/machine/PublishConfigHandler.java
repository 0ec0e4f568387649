package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes the member list to its znode if it differs, because a leader may propose the same list several times. */
final class PublishConfigHandler implements Handler<Command.PublishConfig> {
    @Override
    public Feature feature(Command.PublishConfig config) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.PublishConfig config) {
        return null;
    }

    @Override
    public long growthMax(Command.PublishConfig config, Caller caller) {
        return HeapBytes.ofData(config.data());
    }

    @Override
    public Result apply(Draft draft, Command.PublishConfig config) {
        Znode znode = draft.existing(SystemPaths.CONFIG);
        if (!Arrays.equals(znode.data(), config.data())) {
            draft.setData(SystemPaths.CONFIG, config.data());
        }
        return new Result.Done();
    }
}
