package io.grove.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.testing.Memory;
import io.grove.testing.States;
import io.grove.tree.ZnodePath;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The records of a commit that deletes a tree, whose paths together may not fit in the heap. */
class ChangeRecordsTest {
    private static void deleteTree(int topChars, int znodes, Consumer<AuditRecord> sink) {
        String top = "/" + "x".repeat(topChars);
        MachineState state = States.after(MachineState.EMPTY, States.create(top, null));
        for (int i = 1; i < znodes; i++) {
            state = States.after(state, States.create(top + "/" + i, null));
        }
        Command commit = new Command.Multi(List.of(new Command.DeleteTree(new ZnodePath(top), Expected.ANY, znodes)));
        new ChangeRecords("m1")
                .write(state, CoordinationMachine.apply(state, 1, CommandEnvelope.ofEnsemble(commit)), sink);
    }

    @Test
    void thePathsOfARecordAreReleasedBeforeTheLastRecordIsWritten() {
        List<WeakReference<String>> firstPaths = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();

        deleteTree(4_000, 250, record -> {
            firstPaths.add(new WeakReference<>(record.paths().getFirst()));
            sizes.add(record.paths().size());
            if (sizes.size() == 3) {
                Memory.awaitCollected(firstPaths.getFirst());
            }
        });

        assertThat(sizes).containsExactly(100, 100, 50);
    }

    @Test
    void aRecordHasFewerPathsIfTheyAreVeryLong() {
        List<Integer> sizes = new ArrayList<>();

        deleteTree(100_000, 12, record -> sizes.add(record.paths().size()));

        assertThat(sizes).containsExactly(5, 5, 2);
    }
}
