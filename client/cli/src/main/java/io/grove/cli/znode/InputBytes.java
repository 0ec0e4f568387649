package io.grove.cli.znode;

import io.grove.cli.ClientSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The content of a file that an argument names. */
public final class InputBytes {
    /** Larger inputs are refused: no ensemble accepts them. */
    private static final int BYTES_MAX = 64 << 20;

    private InputBytes() {}

    /** Reads a file, or the standard input if its name is {@code -}. What is wrong with it is a usage error. */
    public static byte[] read(Path file, CommandSpec command) {
        boolean isInput = file.toString().equals("-");
        if (isInput && ((ClientSource) command.root().userObject()).isSessionShared()) {
            throw new ParameterException(command.commandLine(), "the shell itself reads the standard input");
        }
        try (InputStream in = isInput ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new ParameterException(
                        command.commandLine(), file + " has more than " + (BYTES_MAX >> 20) + " MiB, too much to send");
            }
            return bytes;
        } catch (IOException e) {
            String why = e instanceof NoSuchFileException ? "there is no such file" : String.valueOf(e.getMessage());
            throw new ParameterException(command.commandLine(), "can't read " + file + ": " + why, e);
        }
    }
}
