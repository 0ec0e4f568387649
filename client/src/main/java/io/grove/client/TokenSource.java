package io.grove.client;

import io.grove.api.internal.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Supplies the token (a JWT) with which a client authenticates. A client with a session calls the source for each
 * connection, well before the token expires, and at least every minute. A client without a session calls it for each
 * request. A source that gets tokens from an issuer should therefore cache each token for part of its lifetime.
 *
 * <p>The source runs on its own virtual thread, and may block; the thread is interrupted shortly before the request
 * timeout. Calls can overlap if several clients share the source, or if it ignores the interrupt.
 */
@FunctionalInterface
public interface TokenSource {
    /**
     * The current token; whitespace around it is ignored.
     *
     * @throws Exception if no token is available. Its message becomes the message of a TOKEN_UNAVAILABLE failure, and
     *     may be logged
     */
    String token() throws Exception;

    /** A source that rereads this file, of at most 64 KiB, for each use. */
    static TokenSource ofFile(Path file) {
        MisplacedSecrets.rejectInFileName(Objects.requireNonNull(file, "file"));
        return () -> read(file);
    }

    private static String read(Path file) throws IOException {
        int bytesMax = 64 << 10;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new IOException("it has more than 64 KiB");
            }
            String text = SavedText.of(bytes);
            if (text.isBlank()) {
                throw new IOException("it is empty");
            }
            return text;
        } catch (NoSuchFileException e) {
            throw new IOException("can't read " + file + ": there is no such file", e);
        } catch (AccessDeniedException e) {
            throw new IOException("can't read " + file + ": permission denied", e);
        } catch (IOException e) {
            throw new IOException("can't read " + file + ": " + e.getMessage(), e);
        }
    }
}
