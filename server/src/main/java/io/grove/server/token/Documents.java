package io.grove.server.token;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.grove.api.internal.text.NotUtf8Exception;
import io.grove.api.internal.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Map;
import java.util.Objects;

/** Reads the small files and JSON documents of issuers. Failures have messages of one line that quote no content. */
final class Documents {
    private static final int SHOWN_CHARS_MAX = 200;

    private Documents() {}

    static String read(Path file) throws IOException {
        // Accept only regular files, because reading a pipe would block.
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(KeySource.BYTES_MAX + 1);
            if (bytes.length > KeySource.BYTES_MAX) {
                throw new IOException(file + " has more than " + KeySource.BYTES_MAX + " bytes");
            }
            return SavedText.of(bytes);
        } catch (NotUtf8Exception e) {
            throw new IOException(file + " " + NotUtf8Exception.PROBLEM, e);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new IOException(file + " is not readable by this user", e);
        }
    }

    static Map<String, Object> object(String json, String what) throws IOException {
        try {
            return Objects.requireNonNull(JSONObjectUtils.parse(json));
        } catch (ParseException | RuntimeException e) {
            throw new IOException(what + " is not a JSON object");
        }
    }

    static String text(Map<String, Object> object, String field, String what) throws IOException {
        if (object.get(field) instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw new IOException(what + " has no " + field);
    }

    /** Makes untrusted text safe for a message: truncated, and in printable ASCII. */
    static String shown(String text) {
        String start = text.length() > SHOWN_CHARS_MAX ? text.substring(0, SHOWN_CHARS_MAX) + "..." : text;
        return start.replaceAll("[^ -~]", "?");
    }
}
