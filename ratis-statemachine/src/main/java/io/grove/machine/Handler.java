package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/** The rules of one kind of command. No method has a default, so none can be forgotten. Handlers are stateless. */
interface Handler<C extends Command> {
    /** The feature, and so the feature level, that the command needs. */
    Feature feature(C command);

    /**
     * Why the caller lacks the grant at the command's path; null if it has the grant or needs none. This is checked
     * before the tree is read, so that no error reveals which znodes exist (CLOSED_IS_CLOSED). Permissions that depend
     * on the tree, which are ACLs and duties, are checked in {@link #apply}.
     */
    @Nullable Denial denial(Access access, C command);

    /** The most bytes that the command can add to any state, without its result and without the access policy. */
    long growthMax(C command, Caller caller);

    /** Runs the remaining checks, then changes the draft. The draft is discarded after a failure. */
    Result apply(Draft draft, C command);
}
