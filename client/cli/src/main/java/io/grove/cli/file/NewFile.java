package io.grove.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.api.internal.file.PartFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Optional;

/** A file that appears only when it is complete and on disk. */
public record NewFile(Path path) {

    /** Writes the content, and returns information about it. */
    public interface Content<T> {
        /** Writes the content to the stream. */
        T writeTo(OutputStream out) throws IOException;
    }

    /** Why the file cannot be created; empty when it can. */
    public Optional<String> obstacle() {
        Path parent = path.toAbsolutePath().getParent();
        if (Files.exists(path)) {
            return Optional.of(path + " exists; a backup is never overwritten");
        }
        return parent == null || !Files.isDirectory(parent)
                ? Optional.of("there is no directory for " + path)
                : Optional.empty();
    }

    /**
     * Creates the file. Fails if its name exists, even if another process has created it in the meantime.
     *
     * @param attributes attributes to set at creation, such as permissions that keep the content secret
     */
    public <T> T create(Content<T> content, FileAttribute<?>... attributes) {
        try (PartFile part = PartFile.create(path, attributes)) {
            T written = content.writeTo(part.out());
            part.complete(name());
            return written;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Creates the file with this text, in UTF-8. Fails if its name exists. */
    public void create(String text, FileAttribute<?>... attributes) {
        create(
                out -> {
                    out.write(text.getBytes(UTF_8));
                    return text;
                },
                attributes);
    }

    /** Creates the file with this text, in UTF-8, or replaces it atomically. */
    public void replace(String text, FileAttribute<?>... attributes) {
        try (PartFile part = PartFile.create(path, attributes)) {
            part.out().write(text.getBytes(UTF_8));
            part.replace(name());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private String name() {
        return String.valueOf(path.getFileName());
    }

    private UncheckedIOException failure(IOException e) {
        String why = switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException exists -> exists.getReason();
            default -> e.getMessage();
        };
        return new UncheckedIOException(path + " could not be written: " + why, e);
    }
}
