package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/** Changes nothing: a barrier only takes a zxid. */
final class BarrierHandler implements Handler<Command.Barrier> {
    @Override
    public Feature feature(Command.Barrier barrier) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.Barrier barrier) {
        return null;
    }

    @Override
    public long growthMax(Command.Barrier barrier, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.Barrier barrier) {
        return new Result.Done();
    }
}
