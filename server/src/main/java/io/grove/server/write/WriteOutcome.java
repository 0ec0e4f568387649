package io.grove.server.write;

import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.level2.LevelTwo;
import io.grove.level2.ResultKinds;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the outcome of a write whose number is used, whichever copy of it was applied, and wherever. */
final class WriteOutcome {
    private WriteOutcome() {}

    /**
     * The outcome of a write: that of the first command with its number, or DUPLICATE_WRITE if that was a different
     * request, or if its result is not kept.
     *
     * @param root a state in which the write's session has used the number
     * @param present the command that has led to this state, if it is being applied. It has the whole explanation of a
     *     failure, and a result even if the session keeps none
     */
    static Applied of(CommandEnvelope write, MachineState root, Session session, @Nullable Applied present) {
        RecordedWrite first = first(write, session, present);
        if (first == null) {
            return failed(write, root, ErrorCode.DUPLICATE_WRITE, Explanation.NONE);
        }
        if (isOfAnotherRequest(first, write)) {
            String text = "write_number " + write.writeNumber() + " was used for another operation; nothing was done";
            return failed(write, root, ErrorCode.DUPLICATE_WRITE, Explanation.of(text));
        }
        return new Applied(root, write, first.zxid(), first.result(), List.of(), first.explanation(), 0);
    }

    /** The outcome of a write that was not applied, and never will be. */
    static Applied failed(CommandEnvelope write, MachineState root, ErrorCode code, Explanation explanation) {
        return new Applied(root, write, root.zxid(), Result.Failure.of(code, ""), List.of(), explanation, 0);
    }

    private static @Nullable RecordedWrite first(CommandEnvelope write, Session session, @Nullable Applied present) {
        if (present != null && present.envelope().writeNumber() == write.writeNumber() && present.isFirstExecution()) {
            int checksum = present.envelope().origin().checksum();
            return new RecordedWrite(present.writeZxid(), present.result(), present.explanation(), checksum);
        }
        RecordedWrite recorded = session.window().find(write.writeNumber());
        return recorded == null ? null : LevelTwo.read(recorded);
    }

    private static boolean isOfAnotherRequest(RecordedWrite first, CommandEnvelope write) {
        int checksum = write.origin().checksum();
        if (checksum == 0 || first.result() instanceof Result.Done) {
            return false; // The client has not chosen the number, or a barrier has used it.
        }
        return first.checksum() == 0 ? !ResultKinds.fit(write.command(), first.result()) : first.checksum() != checksum;
    }
}
