package io.grove.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.grove.codec.FormatException;
import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.snapshot.ChunkOutputStream;
import io.grove.snapshot.SnapshotWriter;
import io.grove.tree.SessionId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads arbitrary bytes as a history stream, as a command file, and as the payload of a command file's intact chunks.
 */
class HistoryFuzzTest {
    private static final UUID ENSEMBLE = new UUID(1, 2);
    private static final Mark BEFORE = Mark.of(4, MachineState.EMPTY);
    private static final Batch BATCH = new Batch(
            1_000,
            List.of(CommandEnvelope.ofEnsemble(
                    new Command.CloseSession(new SessionId(7), Command.CloseReason.CLIENT, 0))));
    private static final Mark AFTER = Mark.of(
            6,
            CoordinationMachine.apply(
                            MachineState.EMPTY,
                            BATCH.timeMs(),
                            BATCH.envelopes().get(0))
                    .next());

    private static byte[] file(int featureLevel) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (CommandFile file = new CommandFile(out, ENSEMBLE, BEFORE, featureLevel)) {
            file.entry(5, ByteBuffer.wrap(LogCodec.encode(BATCH)));
            file.end(AFTER);
        }
        return out.toByteArray();
    }

    private static byte[] history(boolean hasSnapshot) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        HistoryWriter writer = new HistoryWriter(out);
        if (hasSnapshot) {
            ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
            SnapshotWriter.write(MachineState.EMPTY, snapshot);
            writer.begin(BEFORE, new ByteArrayInputStream(snapshot.toByteArray()));
        }
        writer.mark(BEFORE);
        writer.entry(5, ByteBuffer.wrap(LogCodec.encode(BATCH)));
        writer.mark(AFTER);
        if (hasSnapshot) {
            writer.gap(new HistoryException("a gap", AFTER));
        }
        writer.end();
        return out.toByteArray();
    }

    static List<byte[]> seeds() throws IOException {
        return List.of(file(FeatureLevel.BASELINE), file(FeatureLevel.KNOWN), history(true), history(false));
    }

    @MethodSource("seeds")
    @FuzzTest
    void areRejectedOrProven(byte[] bytes) throws IOException {
        try {
            HistoryReader.read(new ByteArrayInputStream(bytes), replay());
        } catch (FormatException | HistoryException rejected) {
            assertThat(rejected.getMessage()).isNotNull();
        }
        ByteArrayOutputStream wrapped = new ByteArrayOutputStream();
        wrapped.write(file(FeatureLevel.BASELINE), 0, 12);
        try (ChunkOutputStream chunks = new ChunkOutputStream(wrapped, Optional.of(ENSEMBLE))) {
            chunks.write(bytes);
        }
        boolean isFile =
                Arrays.equals(bytes, file(FeatureLevel.BASELINE)) || Arrays.equals(bytes, file(FeatureLevel.KNOWN));
        assertThat(isRead(bytes) || !isFile).isTrue();
        assertThat(isRead(wrapped.toByteArray()) || !Arrays.equals(bytes, history(false)))
                .isTrue();
    }

    private static boolean isRead(byte[] file) throws IOException {
        Replay replay = replay();
        try {
            CommandFile.read(new ByteArrayInputStream(file), ENSEMBLE, BEFORE.index(), AFTER.index(), replay);
        } catch (FormatException rejected) {
            assertThat(rejected).message().isNotBlank();
            return false;
        }
        assertThat(replay.proven().map(Mark::index)).contains(AFTER.index());
        return true;
    }

    private static Replay replay() {
        return new Replay((mark, state) -> true, Replay.Progress.NONE);
    }
}
