package io.grove.deploy.snapshot;

import io.grove.cli.GroveCli;
import io.grove.cli.Output;
import io.grove.cli.OutputOptions;
import io.grove.codec.FormatException;
import io.grove.machine.MachineState;
import io.grove.snapshot.SnapshotOrigin;
import io.grove.snapshot.SnapshotReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that reads a whole snapshot file first. */
public abstract class SnapshotFileCommand implements Callable<Integer> {
    private static final int BUFFER_BYTES = 256 << 10;

    @Parameters(index = "0", paramLabel = "FILE", description = "A backup, or a snapshot of a member.")
    private Path file = Path.of("");

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    /** The id of the ensemble that the file names; null if it names none. */
    final @Nullable String ensemble() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return SnapshotOrigin.read(in).ensemble().map(UUID::toString).orElse(null);
        }
    }

    /** Prints the content, and returns the exit code. */
    protected abstract int run(MachineState state, long bytes) throws IOException;

    @Override
    public final Integer call() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new ParameterException(spec.commandLine(), "there is no file " + file);
        }
        MachineState state;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            state = SnapshotReader.read(in);
        } catch (FormatException e) {
            return refused("BAD_SNAPSHOT", file + ": " + e.getMessage());
        }
        return run(state, Files.size(file));
    }

    /** Prints why the command failed, and returns its exit code. */
    protected final int refused(String reason, String message) {
        output().failure(reason, message, Optional.empty());
        return GroveCli.REFUSED;
    }

    /** Where results are printed. */
    protected final Output output() {
        return output.output();
    }

    /** The file. */
    protected final Path file() {
        return file;
    }

    /** The exception for an error in the arguments. */
    protected final ParameterException wrongUsage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
