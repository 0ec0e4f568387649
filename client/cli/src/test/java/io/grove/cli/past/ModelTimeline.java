package io.grove.cli.past;

import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.history.CommandFile;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.snapshot.SnapshotWriter;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/** A log with one command in each entry, so that index and zxid are equal, and the state after each entry. */
record ModelTimeline(List<MachineState> states, List<Batch> batches) {
    static final UUID ENSEMBLE = new UUID(1, 2);
    static final long START_MS = 1_700_000_000_000L;
    static final ModelTimeline EMPTY = new ModelTimeline(List.of(MachineState.EMPTY), List.of());

    /** Rolls back to {@code index}, starts a member, and writes up to {@code last}. The clock is not rolled back. */
    ModelTimeline restartedAt(int index, int last, Random random) {
        List<MachineState> after = new ArrayList<>(states.subList(0, index + 1));
        List<Batch> log = new ArrayList<>(batches.subList(0, index));
        long timeMs = Math.max(START_MS, mark(last()).timeMs());
        while (log.size() < last) {
            byte[] bytes = new byte[32];
            random.nextBytes(bytes);
            CommandEnvelope envelope = CommandEnvelope.ofEnsemble(
                    log.size() == index
                            ? new Command.OpenSession(10_000, bytes, "m1", true)
                            : new Command.SetData(ZnodePath.ROOT, bytes, Expected.ANY));
            timeMs += 1_000;
            after.add(CoordinationMachine.apply(after.get(log.size()), timeMs, envelope)
                    .next());
            log.add(new Batch(timeMs, List.of(envelope)));
        }
        return new ModelTimeline(after, log);
    }

    /** Appends a command a second later. */
    ModelTimeline with(Command command) {
        List<MachineState> after = new ArrayList<>(states);
        List<Batch> log = new ArrayList<>(batches);
        long timeMs = mark(last()).timeMs() + 1_000;
        CommandEnvelope envelope = CommandEnvelope.ofEnsemble(command);
        after.add(
                CoordinationMachine.apply(states.get(last()), timeMs, envelope).next());
        log.add(new Batch(timeMs, List.of(envelope)));
        return new ModelTimeline(after, log);
    }

    int last() {
        return batches.size();
    }

    Mark mark(int index) {
        return Mark.of(index, states.get(index));
    }

    /** Returns the index of the last entry at or before the moment. */
    int indexAt(Moment moment) {
        int index = last();
        while (index > 0 && !mark(index).isWithin(moment)) {
            index--;
        }
        return index;
    }

    ByteBuffer entry(int index) {
        return ByteBuffer.wrap(LogCodec.encode(batches.get(index - 1)));
    }

    byte[] full(int index) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotWriter.write(states.get(index), Optional.of(ENSEMBLE), out);
        return out.toByteArray();
    }

    byte[] commands(int after, int last) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (CommandFile file = new CommandFile(out, ENSEMBLE, mark(after), FeatureLevel.KNOWN)) {
            for (int index = after + 1; index <= last; index++) {
                file.entry(index, entry(index));
            }
            file.end(mark(last));
        }
        return out.toByteArray();
    }
}
