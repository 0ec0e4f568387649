package io.grove.api.internal.pem;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the password of a key store or of an encrypted key is.
 *
 * @param file has the password in its first line; null for none
 * @param remedy tells users what to do when a password is needed and there is no file
 */
public record Password(@Nullable Path file, String remedy) {
    /**
     * What the password may be. Shells and editors add spaces and the end of a line, and some tools take these as part
     * of the password. The empty one is last: it opens what has no password.
     */
    List<String> candidates() throws PemException {
        String text = file == null ? "" : Content.read(file).text();
        String line = text.lines().findFirst().orElse("");
        return Stream.of(line, text.strip(), text, "").distinct().toList();
    }

    /** No candidate opens a file. {@code what} continues the sentence that begins with that file. */
    PemException refusal(Path locked, String what) {
        return file == null
                ? new PemException(locked + " " + what + ", which needs a password: " + remedy, null, true)
                : new PemException(locked + " " + what + ", and the password in " + file + " is wrong for it", null);
    }
}
