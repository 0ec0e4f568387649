package io.grove.cli.past;

import io.grove.cli.program.Terminals;
import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.FileFault;
import io.grove.snapshot.BackupInput;
import io.grove.snapshot.SnapshotOrigin;
import io.grove.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A backup as a history of one state. It is read once, because it may be a pipe. */
final class BackupHistory implements History {
    /** An upper bound on the size of the first chunks of a snapshot, which hold its header. */
    private static final int FIRST_CHUNK_BYTES_MAX = 1 << 20;

    private final Path file;
    private final Consumer<String> remarks;
    private @Nullable MachineState state;
    private Optional<UUID> ensemble = Optional.empty();

    BackupHistory(Path file, Consumer<String> remarks) {
        this.file = file;
        this.remarks = remarks;
    }

    @Override
    public void read(Moment from, Replay replay) throws IOException {
        if (state == null) {
            state = load();
            remarks.accept("The backup has the state at " + Mark.of(-1, state) + ".");
        }
        Mark mark = Mark.of(-1, state);
        if (!mark.isWithin(from)) {
            throw new HistoryException("the backup has only the state at " + mark + ", which is after " + from, mark);
        }
        replay.only(state);
    }

    private MachineState load() throws IOException {
        if (BackupInput.isStandardInput(file) && Terminals.isInput()) {
            throw new IOException("a backup is not read from a terminal: name a file, or redirect the input");
        }
        try (InputStream in = BackupInput.open(file)) {
            in.mark(FIRST_CHUNK_BYTES_MAX);
            ensemble = SnapshotOrigin.read(in).ensemble();
            in.reset();
            return SnapshotReader.read(in);
        } catch (NewerVersionException e) {
            throw e;
        } catch (FormatException e) {
            throw new FormatException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + FileFault.text(e), e);
        }
    }

    @Override
    public Optional<UUID> ensemble() {
        return ensemble;
    }
}
