package io.grove.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.CommandEnvelope;
import io.grove.machine.MachineState;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.testing.Memory;
import io.grove.testing.States;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A replay inside a running member uses no more memory than the current state leaves free. */
class ReplayMemoryTest {
    private final AtomicLong memoryBudget = new AtomicLong(1 << 20);
    private final List<WeakReference<MachineState>> proven = new ArrayList<>();
    private final Replay replay = new Replay(
            (mark, state) -> proven.add(new WeakReference<>(state)), Replay.Progress.NONE, memoryBudget::get);

    private void create(long index) throws IOException {
        CommandEnvelope create = CommandEnvelope.ofEnsemble(States.create("/a" + index, new byte[1_000]));
        replay.entry(index, ByteBuffer.wrap(LogCodec.encode(new Batch(1, List.of(create)))));
    }

    @Test
    void replayFailsWhenItsMemoryBudgetShrinks() throws IOException {
        create(1);

        memoryBudget.set(0);

        assertThatThrownBy(() -> create(2)).isInstanceOf(HeapTooSmallException.class);
    }

    @Test
    void replayRetainsNoEarlierState() throws IOException {
        create(1);
        replay.trust(1);

        create(2);

        Memory.awaitCollected(proven.getFirst());
    }
}
