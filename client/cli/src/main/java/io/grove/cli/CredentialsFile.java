package io.grove.cli;

import io.grove.client.Credential;
import io.grove.client.internal.CredentialLines;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** A file with one credential per line; blank lines and comments are ignored. Messages never quote its content. */
public final class CredentialsFile {
    private CredentialsFile() {}

    /**
     * Reads at least one credential.
     *
     * @throws IllegalArgumentException with a message that names the file and, if applicable, the line
     */
    public static List<Credential> read(Path file, Consumer<String> warnings) {
        return CredentialLines.read(file, warnings);
    }
}
