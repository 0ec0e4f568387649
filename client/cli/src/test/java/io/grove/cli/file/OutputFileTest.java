package io.grove.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {
    @TempDir
    private Path directory;

    @Test
    void aReaderKeepsTheOldContentAndTheFileItsLinkAndMode() throws IOException {
        Path file = Files.writeString(directory.resolve("hosts"), "old and long");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);

        try (InputStream reader = Files.newInputStream(file)) {
            new OutputFile(link).write("new".getBytes(UTF_8));

            assertThat(reader).hasContent("old and long");
        }
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-rw----"));
    }

    @Test
    void hardLinksStayOneFile() throws IOException {
        Path file = Files.writeString(directory.resolve("hosts"), "old");
        Path link = Files.createLink(directory.resolve("link"), file);

        new OutputFile(file).write("new".getBytes(UTF_8));

        assertThat(link).hasContent("new");
    }
}
