package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the owner can read backups and data directories, so commands must give other users a clear error. */
class ClosedFilesIT {
    @TempDir
    private Path directory;

    @Test
    void commandsReportMissingFilePermission() throws Exception {
        Path backup = Files.createFile(directory.resolve("backup"), PosixFilePermissions.asFileAttribute(Set.of()));
        Path data = Files.createDirectory(directory.resolve("data"), PosixFilePermissions.asFileAttribute(Set.of()));
        String target = directory.resolve("new").toString();

        assertRejected("snapshot", "verify", backup.toString());
        assertRejected("backup", target, "--data=" + data);
        assertRejected("import", data.toString(), target);
    }

    private void assertRejected(String... arguments) throws Exception {
        ProcessBuilder command = Distribution.launcher().command(List.of(arguments));
        if (System.getProperty("user.name").equals("root")) {
            // Without these capabilities, permissions also apply to root.
            String dropped = "=-dac_override,-dac_read_search";
            command.command().addAll(0, List.of("setpriv", "--bounding-set" + dropped, "--inh-caps" + dropped));
        }

        Distribution.Outcome outcome = Distribution.run(command);

        assertThat(outcome.err()).contains("permission denied", directory.toString());
        assertThat(outcome.exitCode()).isOne();
    }
}
