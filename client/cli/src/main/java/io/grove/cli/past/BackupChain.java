package io.grove.cli.past;

import io.grove.codec.FormatException;
import io.grove.history.CommandFile;
import io.grove.history.Mark;
import io.grove.snapshot.SnapshotOrigin;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The files of one timeline in a continuous backup, each list in the order of the log. Names begin with a log index.
 *
 * @param unrecognized files with a backup extension but an unrecognized name
 */
record BackupChain(Path directory, List<Full> fulls, List<Commands> commands, List<Path> unrecognized) {
    private static final Pattern FULL = Pattern.compile("([0-9]{12,18})-[0-9]{8}T[0-9]{6}Z-[0-9a-f]{8}\\.grove");
    private static final Pattern COMMANDS = Pattern.compile("([0-9]{12,18})-([0-9]{12,18})\\.commands");
    private static final Pattern TIMELINE = Pattern.compile(
            "(?<ensemble>[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})(\\.(?<number>[0-9]{1,9})-[0-9a-f]{8})?");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A file with the log entries after one index, up to another. */
    record Commands(Path path, long after, long last) {
        boolean isOf(UUID ensemble) {
            try (InputStream in = open(path)) {
                return CommandFile.ensemble(in).equals(ensemble);
            } catch (IOException unreadable) {
                return false;
            }
        }
    }

    /** A full backup of the state after a log entry. */
    record Full(Path path, long index) {
        UUID ensemble() throws IOException {
            try (InputStream in = open(path)) {
                return SnapshotOrigin.read(in)
                        .ensemble()
                        .orElseThrow(() -> new FormatException("it names no ensemble"));
            }
        }

        /**
         * Reads the backup's {@link Mark} (log position and digest). Fails if the backup belongs to another ensemble or
         * was renamed.
         */
        Mark mark(UUID expected) throws IOException {
            UUID found = ensemble();
            if (!found.equals(expected)) {
                throw new FormatException("it belongs to another ensemble, " + found);
            }
            try (InputStream in = open(path)) {
                var header = SnapshotOrigin.header(in);
                Mark mark = new Mark(index, header.zxid(), header.timeMs(), header.digest());
                if (!path.endsWith(name(mark))) {
                    throw new FormatException("it was renamed or swapped: its content does not match its name");
                }
                return mark;
            }
        }

        Optional<Mark> markIfOf(UUID ensemble) {
            try {
                return Optional.of(mark(ensemble));
            } catch (IOException unusable) {
                return Optional.empty();
            }
        }
    }

    static BackupChain list(Path directory) throws IOException {
        List<Full> fulls = new ArrayList<>();
        List<Commands> commands = new ArrayList<>();
        List<Path> unrecognized = new ArrayList<>();
        for (Path path : entries(directory)) {
            String name = path.getFileName().toString();
            Matcher full = FULL.matcher(name);
            Matcher part = COMMANDS.matcher(name);
            if (full.matches()) {
                fulls.add(new Full(path, Long.parseLong(full.group(1))));
            } else if (part.matches() && Long.parseLong(part.group(1)) < Long.parseLong(part.group(2))) {
                commands.add(new Commands(path, Long.parseLong(part.group(1)), Long.parseLong(part.group(2))));
            } else if (name.endsWith(".grove") || name.endsWith(".commands")) {
                unrecognized.add(path);
            }
        }
        fulls.sort(Comparator.comparingLong(Full::index));
        commands.sort(Comparator.comparingLong(Commands::last));
        return new BackupChain(directory, fulls, commands, unrecognized);
    }

    static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The ensemble after which a directory is named. */
    static Optional<UUID> ensembleOf(Path directory) {
        Matcher name = TIMELINE.matcher(String.valueOf(directory.getFileName()));
        return name.matches() ? Optional.of(UUID.fromString(name.group("ensemble"))) : Optional.empty();
    }

    /** The number of a directory's timeline within its ensemble. The first has none in its name. */
    static int timelineOf(Path directory) {
        Matcher name = TIMELINE.matcher(String.valueOf(directory.getFileName()));
        return name.matches() && name.group("number") != null ? Integer.parseInt(name.group("number")) : 1;
    }

    /** The directory of an ensemble's newest timeline, which may not exist yet. */
    static Path newestTimeline(Path root, UUID ensemble) throws IOException {
        return entries(root).stream()
                .filter(directory -> ensembleOf(directory).equals(Optional.of(ensemble)))
                .max(Comparator.comparingInt(BackupChain::timelineOf))
                .orElse(root.resolve(ensemble.toString()));
    }

    /**
     * The directory of the next timeline. Its name includes a digest, because a copy of the backup may outlive the
     * original, and then collect two timelines with the same number.
     */
    Path nextTimeline(UUID ensemble, Mark first) {
        return directory.resolveSibling(
                String.format(Locale.ROOT, "%s.%d-%08x", ensemble, timelineOf(directory) + 1, (int) first.digest()));
    }

    /**
     * The name of a full backup. The file format has no field for the log index, so a checksum in the name ties the
     * index to the content.
     */
    static String name(Mark mark) {
        CRC32C check = new CRC32C();
        check.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(mark.index())
                .putLong(mark.digest())
                .flip());
        String time = TIME.format(Instant.ofEpochMilli(mark.timeMs()));
        return String.format(Locale.ROOT, "%012d-%s-%08x.grove", mark.index(), time, check.getValue());
    }

    /** The name of a file of commands. */
    static String name(long after, long last) {
        return String.format(Locale.ROOT, "%012d-%012d.commands", after, last);
    }

    static InputStream open(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new FormatException("it is not a regular file");
        }
        return new BufferedInputStream(Files.newInputStream(file));
    }

    boolean isEmpty() {
        return fulls.isEmpty() && commands.isEmpty();
    }

    /** The first file with entries after this index, even if it is unusable or was renamed. */
    Optional<Path> firstAfter(long index) {
        return Stream.of(
                        fulls.stream().filter(full -> full.index() > index).map(Full::path),
                        commands.stream().filter(file -> file.last() > index).map(Commands::path),
                        unrecognized.stream().filter(file -> beginning(file) >= index))
                .flatMap(paths -> paths)
                .min(Comparator.naturalOrder());
    }

    private static long beginning(Path file) {
        try (InputStream in = open(file)) {
            return CommandFile.after(in);
        } catch (IOException notCommands) {
            return Long.MIN_VALUE;
        }
    }

    /**
     * Keeps the newest {@code count} full backups, and deletes the files before them. Files that are foreign, or
     * damaged at their beginning, are kept.
     */
    void keep(int count, UUID ensemble) throws IOException {
        List<Full> own = fulls.stream()
                .filter(full -> full.markIfOf(ensemble).isPresent())
                .toList();
        if (own.size() < count) {
            return;
        }
        // Delete the full backups first, so that an interruption never leaves a full backup without its commands.
        for (Full old : own.subList(0, own.size() - count)) {
            Files.deleteIfExists(old.path());
        }
        for (Commands old : commands) {
            if (old.last() <= own.get(own.size() - count).index() && old.isOf(ensemble)) {
                Files.deleteIfExists(old.path());
            }
        }
    }
}
