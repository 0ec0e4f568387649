package io.grove.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.GroveCli;
import io.grove.cli.Output;
import io.grove.cli.OutputFormat;
import io.grove.machine.MachineState;
import io.grove.ratis.StoppedMember;
import io.grove.snapshot.SnapshotReader;
import io.grove.testing.States;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code grove backup --data}: its output for different directories. */
class DirectoryBackupTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private final MachineState state = States.rich();

    private int backup(long committedZxid, Optional<String> damage, boolean isIncomplete) {
        StoppedMember content =
                new StoppedMember("", Optional.empty(), "m1", state, 3, 9, committedZxid, damage, List.of("it rains"));
        Output output = new Output(new PrintWriter(out), new PrintWriter(err), OutputFormat.TEXT);
        return new DirectoryBackup(directory.resolve("data"), isIncomplete, output)
                .write(new BackupDestination(directory.resolve("copy")), content);
    }

    @Test
    void reportsWhichWritesAreKnownToBeCommitted() throws IOException {
        assertThat(backup(18, Optional.empty(), false)).isZero();

        assertThat(out.toString())
                .contains("up to zxid 18", "Zxids 19 to " + state.zxid(), "may never have been", "Note: it rains.");
        try (InputStream in = Files.newInputStream(directory.resolve("copy"))) {
            States.assertSame(state, SnapshotReader.read(in));
        }
    }

    @Test
    void writesWhatIsLeftOfADamagedDirectoryOnlyOnRequest() {
        Optional<String> damage = Optional.of("a file is missing");

        assertThat(backup(state.zxid(), damage, false)).isEqualTo(GroveCli.REFUSED);
        assertThat(err.toString()).contains("DAMAGED", damage.get(), "up to zxid " + state.zxid(), "--incomplete");
        assertThat(directory.resolve("copy")).doesNotExist();

        assertThat(backup(state.zxid(), damage, true)).isZero();
        assertThat(out.toString())
                .contains(
                        "All writes in the backup were committed", "The data after it is missing: a file is missing.");
    }

    @Test
    void needsNoEnsemble() {
        int exitCode = GroveCli.commandLine()
                .setErr(new PrintWriter(err))
                .execute(
                        "backup", directory.resolve("copy").toString(), "--data=" + directory, "--servers=127.0.0.1:1");

        assertThat(exitCode).isEqualTo(GroveCli.USAGE);
        assertThat(err.toString()).contains("--servers cannot be combined with it");
    }
}
