package io.grove.api.internal.pem;

import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.api.internal.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The password of a key store or of an encrypted key. Its file is read once, because it may be a pipe. */
public final class Password {
    private final @Nullable Path file;
    private final String text;
    private final String remedy;

    private Password(@Nullable Path file, String text, String remedy) {
        this.file = file;
        this.text = text;
        this.remedy = remedy;
    }

    /** No password. {@code remedy} is the advice shown when a password turns out to be needed. */
    public static Password none(String remedy) {
        return new Password(null, "", remedy);
    }

    /** The password in the first line of a file; {@link #none} without a file. */
    public static Password read(@Nullable Path file, String remedy) throws PemException {
        if (file == null) {
            return none(remedy);
        }
        if (file.getParent() == null && Files.notExists(file)) {
            // The message omits the name, which may be the password itself.
            throw new PemException("the password file does not exist; give a file's name, not the password", null);
        }
        try {
            return new Password(file, SavedText.of(Content.bytesOf(file)), remedy);
        } catch (IOException e) {
            throw new PemException(file + " " + NotUtf8Exception.PROBLEM, e);
        }
    }

    /** A password from a settings file. Error messages name that file. */
    public static Password of(String text, Path origin) {
        return new Password(origin, text, "");
    }

    @Nullable Path file() {
        return file;
    }

    /**
     * The passwords to try. Shells and editors add spaces and line endings, which some tools treat as part of the
     * password. The empty password comes last, and opens unprotected files.
     */
    List<String> candidates() {
        String line = text.lines().findFirst().orElse("");
        return Stream.of(line, text.strip(), text, "").distinct().toList();
    }

    /**
     * The failure for a file that no candidate opens. {@code what} continues a sentence that begins with the file name.
     */
    PemException rejection(Path locked, String what) {
        return file == null
                ? new PemException(locked + " " + what + ", which needs a password: " + remedy, null, true)
                : new PemException(locked + " " + what + ", and the password in " + file + " is wrong", null);
    }
}
