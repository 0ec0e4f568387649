package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.level2.LevelTwo;
import io.grove.session.ContenderChanges;
import io.grove.session.Session;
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
        boolean wasLevelTwo = LevelTwo.appliesAt(draft.featureLevel());
        draft.raiseFeatureLevel(raise.level());
        if (wasLevelTwo && !LevelTwo.appliesAt(raise.level())) {
            alignChecksums(draft);
            alignContenders(draft);
        }
        return new Result.Done();
    }

    /** A member that has loaded a snapshot lacks the checksums of the results in it, so all members drop theirs. */
    private static void alignChecksums(Draft draft) {
        for (Session session : draft.sessions()) {
            draft.replace(session, session.withWindow(session.window().map(LevelTwo::write)));
        }
    }

    /**
     * Until now, each member had its own record of the sessions' contenders. All of them continue from the same one.
     */
    private static void alignContenders(Draft draft) {
        for (Session session : draft.sessions()) {
            // A running move compares the digest of its sessions, none of which can have called Lock yet.
            if (session.isInternal() || draft.isMoving()) {
                draft.replace(session, session.withContenders(ContenderChanges.NONE));
            } else {
                draft.changeContenders(session.id(), _ -> ContenderChanges.unknownUpTo(draft.zxid()));
            }
        }
    }
}
