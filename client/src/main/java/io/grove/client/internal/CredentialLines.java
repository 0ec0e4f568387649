package io.grove.client.internal;

import io.grove.api.internal.text.SavedText;
import io.grove.api.internal.text.Secrets;
import io.grove.client.Credential;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A file with one credential per line; blank lines and comments are ignored. Messages never quote its content. */
public final class CredentialLines {
    private static final int BYTES_MAX = 1 << 20;

    private CredentialLines() {}

    /**
     * Reads at least one credential.
     *
     * @throws IllegalArgumentException with a message that names the file and, if applicable, the line
     */
    public static List<Credential> read(Path file, Consumer<String> warnings) {
        List<String> lines = text(file).lines().toList();
        List<Credential> credentials = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String bare = lines.get(i).strip();
            if (bare.isEmpty() || bare.startsWith("#")) {
                continue;
            }
            String where = file + ", line " + (i + 1) + ": ";
            String text = SavedText.withoutQuotes(bare);
            try {
                credentials.add(Credential.parse(text));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(where + e.getMessage(), e);
            }
            if (text.equals(bare) && !lines.get(i).endsWith(bare)) {
                warnings.accept(where + "the trailing space is ignored; if it is part of the password, put the line in"
                        + " quotes");
            }
        }
        if (credentials.isEmpty()) {
            throw new IllegalArgumentException(file + " has no credentials; add a line such as digest:user:password");
        }
        return List.copyOf(credentials);
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException("it is larger than 1 MiB");
            }
            return SavedText.of(bytes);
        } catch (IOException e) {
            // A colon after a drive letter's position separates a user from a password.
            if (!Files.exists(file) && (file.toString().lastIndexOf(':') > 1 || Secrets.mayBeIn(file.toString()))) {
                throw new IllegalArgumentException(
                        "the credentials file does not exist; give the name of a file, not a credential");
            }
            throw new IllegalArgumentException("cannot read credentials from " + file + ": " + SavedText.fault(e), e);
        }
    }
}
