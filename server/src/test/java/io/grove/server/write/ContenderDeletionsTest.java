package io.grove.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.tree.Acl;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import org.junit.jupiter.api.Test;

class ContenderDeletionsTest {
    private static final ZnodePath LOCK = new ZnodePath("/lock");

    private final ContenderDeletions deletions = new ContenderDeletions();
    private MachineState state = MachineState.EMPTY;
    private final SessionId quiet = open();
    private final SessionId busy = open();

    @Test
    void aFullTableForgetsNoDeletionAndInventsNoneForOtherSessions() {
        SessionId idle = open();
        long releasedZxid = createAndDelete(quiet, "/lock/lock-");
        long firstOfBusy = createAndDelete(busy, "/lock/lock-");

        for (int i = 0; i < ContenderDeletions.REMEMBERED_MAX + 10; i++) {
            createAndDelete(busy, "/other-" + i + "/lock-");
        }

        assertThat(deletions.latest(quiet, LOCK)).isEqualTo(releasedZxid);
        assertThat(deletions.latest(busy, LOCK)).isGreaterThanOrEqualTo(firstOfBusy);
        assertThat(deletions.latest(idle, LOCK)).isZero();
    }

    @Test
    void otherEphemeralsAreNotContenders() {
        createAndDelete(quiet, "/lock/worker-");

        assertThat(deletions.latest(quiet, LOCK)).isZero();
    }

    @Test
    void aSnapshotMayHideAnyDeletion() {
        deletions.restored(state);
        long restoredZxid = state.zxid();
        createAndDelete(busy, "/lock/lock-");

        assertThat(deletions.latest(quiet, LOCK)).isEqualTo(restoredZxid);
    }

    private SessionId open() {
        return ((Result.SessionAttached) apply(new Command.OpenSession(1_000, new byte[32], "client", false)))
                .sessionId();
    }

    /** Returns the zxid of the deletion. */
    private long createAndDelete(SessionId owner, String prefix) {
        Result.Created created = (Result.Created) apply(new Command.Create(
                prefix,
                null,
                CreateMode.EPHEMERAL_SEQUENTIAL,
                owner,
                0,
                Acl.OPEN,
                Command.IfExists.FAIL,
                Command.CreateParents.CONTAINER));
        apply(new Command.Delete(new ZnodePath(created.path()), Expected.ANY));
        return state.zxid();
    }

    private Result apply(Command command) {
        Applied applied = CoordinationMachine.apply(state, 1, CommandEnvelope.ofEnsemble(command));
        state = applied.next();
        deletions.applied(applied);
        return applied.result();
    }
}
