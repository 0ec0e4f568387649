package io.grove.api.internal.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartFileTest {
    @TempDir
    private Path directory;

    private PartFile begun(String text) throws IOException {
        PartFile part = PartFile.create(directory.resolve("backup"));
        part.out().write(text.getBytes(UTF_8));
        return part;
    }

    private String[] names() {
        return directory.toFile().list();
    }

    @Test
    void onlyTheFirstOfTwoWritersGetsTheName() throws IOException {
        try (PartFile first = begun("first");
                PartFile second = begun("the second")) {
            assertThat(first.complete("backup")).isEqualTo(5);
            assertThatThrownBy(() -> second.complete("backup")).isInstanceOf(FileAlreadyExistsException.class);
        }

        assertThat(directory.resolve("backup")).hasContent("first");
        assertThat(names()).containsExactly("backup");
    }

    @Test
    void eachReplacementHasItsOwnWritersContent() throws IOException {
        try (PartFile first = begun("first");
                PartFile second = begun("second")) {
            first.replace("backup");
            assertThat(directory.resolve("backup")).hasContent("first");
            second.replace("backup");
        }

        assertThat(directory.resolve("backup")).hasContent("second");
    }

    @Test
    void aWriterThatHasLostItsFileFails() throws IOException {
        try (PartFile part = begun("lost")) {
            Files.delete(part.path());

            assertThatThrownBy(() -> part.complete("backup")).hasMessageContaining("has deleted");
        }
        assertThat(names()).isEmpty();
    }

    @Test
    void onlyLeftoversOfTheSameNameAreDeleted() throws IOException {
        for (String name : new String[] {"backup.part", "backup.0123abcd.part", "backup.gz.0123abcd.part"}) {
            Files.writeString(directory.resolve(name), "killed");
        }

        begun("abandoned").close();

        assertThat(names()).containsExactlyInAnyOrder("backup.part", "backup.gz.0123abcd.part");
    }
}
