package io.grove.server.audit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The audit files in a directory. A file is never renamed, so that a reader can resume at its last position. The name
 * contains the file's creation time, which is always later than the previous file's.
 */
record AuditFiles(Path directory) {
    /**
     * The name of the file in which {@link AuditThinning} keeps some of the oldest records. It is rewritten, so log
     * shippers' patterns must not match it.
     */
    static final String THINNED = "thinned-records";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("audit-(\\d{8}T\\d{6}Z)\\.jsonl");

    /**
     * One file.
     *
     * @param begin when it was created, seconds since 1970
     * @param bytes its size
     * @param lastMs when it was last written to, milliseconds since 1970
     */
    record AuditFile(Path path, long begin, long bytes, long lastMs) {}

    /** All files, the newest first; none if there is no directory. */
    List<AuditFile> list() throws IOException {
        List<AuditFile> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : (Iterable<Path>) entries::iterator) {
                AuditFile file = file(entry);
                if (file != null) {
                    files.add(file);
                }
            }
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) { // Thrown during the directory listing.
            throw e.getCause();
        }
        files.sort(Comparator.comparingLong(AuditFile::begin).reversed());
        return Collections.unmodifiableList(files);
    }

    private static @Nullable AuditFile file(Path path) throws IOException {
        Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
        boolean isThinned = path.endsWith(THINNED);
        if (!name.matches() && !isThinned) {
            return null;
        }
        try {
            long begin =
                    isThinned ? 0 : TIME.parse(name.group(1), Instant::from).getEpochSecond();
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return new AuditFile(
                    path,
                    begin,
                    attributes.size(),
                    attributes.lastModifiedTime().toMillis());
        } catch (DateTimeException | NoSuchFileException e) {
            return null; // Not an audit file, or just deleted.
        }
    }

    Path path(long begin) {
        return directory.resolve("audit-" + TIME.format(Instant.ofEpochSecond(begin)) + ".jsonl");
    }
}
