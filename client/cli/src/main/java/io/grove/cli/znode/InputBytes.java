package io.grove.cli.znode;

import io.grove.api.internal.text.SavedText;
import io.grove.cli.ClientSource;
import io.grove.cli.Output;
import io.grove.cli.program.Terminals;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The content of a file that an argument names. */
public final class InputBytes {
    /** Larger inputs are rejected: no ensemble accepts them. */
    private static final int BYTES_MAX = 64 << 20;

    private static final Path INPUT = Path.of("/dev/stdin");
    private static final int FILE_TYPE = 0xf000;
    private static final int FIFO = 0x1000;

    private InputBytes() {}

    /**
     * Fails if standard input has data for this command, which will not read it. Input that the parent process may
     * share, as in a {@code while read} loop or under ssh, may be meant for another command, so it causes at most a
     * warning.
     */
    static void requireNoInput(CommandSpec command, Output output) {
        String message = "this command does not read standard input; use '--file -' to store it";
        try {
            if (!hasInput(command) || Terminals.isInput()) {
                return;
            }
            long parent =
                    ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L);
            Path parentInput = Path.of("/proc/" + parent + "/fd/0");
            boolean isOwn = Files.exists(parentInput) && !Files.isSameFile(INPUT, parentInput);
            boolean isWaiting = System.in.available() > 0;
            if (isOwn && (isWaiting || (isPipe(command) && hasWriterBeside(parent)))) {
                throw new ParameterException(command.commandLine(), message);
            }
            // Without /proc, as on macOS, it is unknown whether the parent shares the input, so a file or an empty pipe
            // also causes the warning.
            boolean mayBeIgnored = Files.exists(Path.of("/proc/self"))
                    ? isWaiting && !Files.isRegularFile(INPUT)
                    : isWaiting || isPipe(command);
            if (mayBeIgnored) {
                output.remark("grove: warning: " + message + ", or '<" + ProcessBuilder.Redirect.DISCARD.file()
                        + "' to silence this warning");
            }
        } catch (IOException e) {
            // Input that cannot be examined cannot be read either, so nothing is lost.
        }
    }

    /** Whether another child of the parent writes to this process's input, as in a shell's pipeline. */
    private static boolean hasWriterBeside(long parent) {
        return ProcessHandle.of(parent).stream()
                .flatMap(ProcessHandle::children)
                .anyMatch(sibling -> isInput(Path.of("/proc/" + sibling.pid() + "/fd/1")));
    }

    /** Whether standard input is a pipe, however slow its writer is. */
    private static boolean isPipe(CommandSpec command) {
        try {
            return hasInput(command) && ((Integer) Files.getAttribute(INPUT, "unix:mode") & FILE_TYPE) == FIFO;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static boolean isInput(Path file) {
        try {
            return Files.isSameFile(INPUT, file);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Whether standard input is available: it is neither in use by {@code grove shell} nor closed. If it was closed,
     * its descriptor goes to the first file that the JVM opens, {@code lib/modules}.
     */
    private static boolean hasInput(CommandSpec command) {
        return !((ClientSource) command.root().userObject()).isSessionShared()
                && !isInput(Path.of(System.getProperty("java.home"), "lib", "modules"));
    }

    /** Reads a file, or the standard input if its name is {@code -}. Any failure is a usage error. */
    public static byte[] read(Path file, CommandSpec command) {
        boolean isInput = file.toString().equals("-");
        if (isInput && !hasInput(command)) {
            throw new ParameterException(command.commandLine(), "standard input is closed, or in use by 'grove shell'");
        }
        try (InputStream in = isInput ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new ParameterException(
                        command.commandLine(), file + " has more than " + (BYTES_MAX >> 20) + " MiB, too much to send");
            }
            return bytes;
        } catch (IOException e) {
            throw new ParameterException(command.commandLine(), "cannot read " + file + ": " + SavedText.fault(e), e);
        }
    }
}
