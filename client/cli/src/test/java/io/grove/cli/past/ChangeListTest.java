package io.grove.cli.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.testing.Memory;
import io.grove.testing.States;
import io.grove.tree.ZnodePath;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A change list buffers few changes in memory, yet succeeds only if a digest verifies all listed changes. */
class ChangeListTest implements Past.Timeline {
    private static final int WRITES = 30;
    private static final int LARGE = 500_000;

    private final List<Long> zxids = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();
    private final ChangeList list = new ChangeList(ZnodePath.ROOT, 1, Moment.ofZxid(0), Moment.LATEST, this, null);
    private Consumer<Past.Entry> onChange = _ -> {};

    @Override
    public boolean changed(Past.Entry entry) {
        onChange.accept(entry);
        return zxids.add(entry.zxid());
    }

    @Override
    public void gap(String what) {
        gaps.add(what);
    }

    private MachineState replay(int writes, int bytes) {
        MachineState state = MachineState.EMPTY;
        for (int i = 0; i < writes; i++) {
            Command set = new Command.SetData(ZnodePath.ROOT, new byte[bytes], Expected.ANY);
            Applied applied = CoordinationMachine.apply(state, 1, CommandEnvelope.ofEnsemble(set));
            list.applied(state, applied);
            state = applied.next();
        }
        return state;
    }

    private void prove(MachineState state) {
        list.proven(Mark.of(1, state), state);
        list.requireZxids();
    }

    @Test
    void smallChangesWaitForTheirProof() {
        MachineState state = replay(WRITES, 1);
        assertThat(zxids).isEmpty();
        prove(state);
        assertThat(zxids).hasSize(WRITES);
    }

    @Test
    void largeChangesAreListedImmediatelyAndNotRepeatedAfterARewind() {
        replay(WRITES / 2, LARGE);
        assertThat(zxids).hasSizeGreaterThan(WRITES / 2 - 5);

        list.rewound();
        prove(replay(WRITES, LARGE));

        assertThat(zxids).isEqualTo(LongStream.rangeClosed(1, WRITES).boxed().toList());
        assertThat(gaps).isEmpty();
    }

    @Test
    void aLargeCommandIsListedInPartsAndCompletely() {
        List<WeakReference<Past.Entry>> entries = new ArrayList<>();
        onChange = entry -> {
            entries.add(new WeakReference<>(entry));
            if (entries.size() == WRITES) {
                Memory.awaitCollected(entries.getFirst());
            }
        };
        Command commit = new Command.Multi(IntStream.range(0, WRITES)
                .<Command.Operation>mapToObj(i -> States.create("/" + i, new byte[LARGE]))
                .toList());

        list.applied(
                MachineState.EMPTY,
                CoordinationMachine.apply(MachineState.EMPTY, 1, CommandEnvelope.ofEnsemble(commit)));

        assertThat(entries).hasSize(WRITES);
    }

    @Test
    void listedChangesThatAnotherSourceContradictsAreReported() {
        replay(WRITES / 2, LARGE);
        list.rewound();
        prove(replay(WRITES, LARGE + 1));

        assertThat(gaps).singleElement().asString().contains("may be wrong");
    }

    @Test
    void listedChangesWithoutAnyProofAreReported() {
        replay(WRITES, LARGE);
        list.requireZxids();

        assertThat(gaps).singleElement().asString().contains("without a digest");
    }
}
