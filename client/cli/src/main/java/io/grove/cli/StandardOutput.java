package io.grove.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The standard output of a process, which remembers that something could not be written: Java's own continues silently,
 * and a script would take half of a result for all of it.
 */
public final class StandardOutput extends OutputStream {
    private final OutputStream out;
    private volatile @Nullable IOException failure;

    private StandardOutput(OutputStream out) {
        this.out = out;
    }

    /** Replaces {@link System#out} by this stream. */
    public static StandardOutput install() {
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        System.setOut(new PrintStream(output, true, UTF_8));
        return output;
    }

    /** The exit code of a command that would have ended with this one: if its output is incomplete, it has failed. */
    public int exitCode(int code) {
        System.out.flush();
        IOException why = failure;
        if (why == null || isReaderGone(why)) {
            return code;
        }
        System.err.println("grove: the output is incomplete: " + why.getMessage());
        return code == 0 || code == GroveCli.READER_GONE ? GroveCli.REFUSED : code;
    }

    /** Whether the reader has closed its end, as {@code | head} does. The message is in the language of the user. */
    private static boolean isReaderGone(IOException failure) {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException brokenPipe) {
            return Objects.equals(brokenPipe.getMessage(), failure.getMessage());
        }
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }
}
