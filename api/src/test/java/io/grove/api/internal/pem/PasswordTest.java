package io.grove.api.internal.pem;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordTest {
    @Test
    void aPasswordInPlaceOfItsFileIsNotRepeated() {
        assertThatThrownBy(() -> Password.read(Path.of("hunter2"), ""))
                .hasMessage("the password file does not exist; give a file's name, not the password")
                .hasNoCause();
    }

    @Test
    void aMissingFileInADirectoryIsNamed(@TempDir Path directory) {
        Path file = directory.resolve("key.password");

        assertThatThrownBy(() -> Password.read(file, "")).hasMessage(file + " does not exist");
    }
}
