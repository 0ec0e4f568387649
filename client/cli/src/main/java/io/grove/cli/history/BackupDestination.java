package io.grove.cli.history;

import io.grove.cli.Output;
import io.grove.cli.file.NewFile;
import io.grove.cli.file.OwnerOnly;
import io.grove.cli.program.Terminals;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Where a backup is written: a new file, the standard output, or a pipe. A name that ends with .gz means gzip. */
public record BackupDestination(Path path) {
    private static final Set<String> STANDARD_OUTPUT = Set.of("-", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");
    private static final Pattern DESCRIPTOR = Pattern.compile("/(dev|proc/self)/fd/[0-9]+");
    private static final Pattern TERMINAL = Pattern.compile("/dev/(tty.*|pts/.*|console)");
    private static final Pattern OTHER_COMPRESSION = Pattern.compile(".*\\.(zst|zstd|xz|bz2|lz4|zip|tar|tgz)");
    private static final int TYPE_BITS = 0xf000;
    private static final Set<Integer> PIPE_AND_CHARACTER_DEVICE = Set.of(0x1000, 0x2000);
    private static final int BUFFER_BYTES = 64 << 10;

    /** Writes a backup, and returns information about it. */
    interface Content<T> {
        T writeTo(OutputStream out) throws IOException;
    }

    private boolean isStandardOutput() {
        return STANDARD_OUTPUT.contains(path.toString());
    }

    /** Whether the destination is standard output, a pipe or a device rather than a new file. */
    boolean isStream() {
        try {
            return isStandardOutput()
                    || DESCRIPTOR.matcher(path.toString()).matches()
                    || PIPE_AND_CHARACTER_DEVICE.contains((int) Files.getAttribute(path, "unix:mode") & TYPE_BITS);
        } catch (IOException | UnsupportedOperationException noSuchThing) {
            return false;
        }
    }

    /** Why no backup can be written there; empty when it can. */
    public Optional<String> obstacle() {
        if (!isStream()) {
            return new NewFile(path).obstacle();
        }
        if (isTerminal()) {
            return Optional.of("a backup is not written to a terminal: name a file, or redirect the output");
        }
        Path target = isStandardOutput() ? Path.of("/dev/fd/1") : path;
        if (!isStandardOutput() && DESCRIPTOR.matcher(path.toString()).matches() && !isOpenForWriting(path)) {
            return Optional.of(
                    path + " is not open for writing (sudo, for example, closes file descriptors): use - and a pipe");
        }
        return isAlsoForErrors(target)
                ? Optional.of("standard error goes to the same destination and would corrupt the backup: remove 2>&1")
                : Optional.empty();
    }

    /**
     * Whether the descriptor behind a path such as {@code /dev/fd/3} is open for writing. A descriptor that the caller
     * did not pass may belong to the JVM, and its path would then reopen one of the JVM's jars.
     */
    private static boolean isOpenForWriting(Path descriptor) {
        try {
            return Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                    .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException notOpen) {
            return false;
        }
    }

    private static boolean isAlsoForErrors(Path target) {
        try {
            return Files.isSameFile(target, Path.of("/dev/fd/2")) && !Files.isSameFile(target, Path.of("/dev/null"));
        } catch (IOException unknown) {
            return false;
        }
    }

    private boolean isTerminal() {
        try {
            return isStandardOutput()
                    ? Terminals.isOutput()
                    : TERMINAL.matcher(path.toRealPath().toString()).matches();
        } catch (IOException aPipeHasNoPath) {
            return false;
        }
    }

    /** Where the command prints its result. A stream may be standard output, which is then reserved for the backup. */
    public Output resultOutput(Output output) {
        return isStream() ? new Output(output.err(), output.err(), output.format()) : output;
    }

    /** A warning if the file extension implies a compression that is not applied. */
    public Optional<String> remark() {
        return OTHER_COMPRESSION.matcher(path.toString()).matches()
                ? Optional.of("grove: " + path + " is not compressed; only a name ending in .gz selects compression")
                : Optional.empty();
    }

    /** Writes the backup. Throws {@link UncheckedIOException} unless all of it was written. */
    <T> T write(Content<T> content) {
        if (!isStream()) {
            return new NewFile(path).create(out -> packed(content, out), OwnerOnly.file());
        }
        try {
            if (isStandardOutput()) {
                return streamed(content, new FileOutputStream(FileDescriptor.out), Path.of("/dev/stdout"));
            }
            try (FileOutputStream out = new FileOutputStream(path.toFile(), true)) {
                return streamed(content, out, path);
            }
        } catch (IOException e) {
            String name = isStandardOutput() ? "standard output" : path.toString();
            throw new UncheckedIOException("the backup to " + name + " is incomplete: " + e.getMessage(), e);
        }
    }

    private <T> T streamed(Content<T> content, FileOutputStream out, Path name) throws IOException {
        T written = packed(content, out);
        if (Files.isRegularFile(name)) {
            out.getFD().sync();
        }
        return written;
    }

    private <T> T packed(Content<T> content, OutputStream out) throws IOException {
        if (!path.toString().endsWith(".gz")) {
            return content.writeTo(out);
        }
        GZIPOutputStream gzip = new GZIPOutputStream(out, BUFFER_BYTES);
        T written = content.writeTo(gzip);
        gzip.finish();
        return written;
    }
}
