package io.grove.cli.znode;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.nio.Channels;

/** Finds out, without writing, whether the standard output is a pipe that no process reads. That needs Linux. */
public final class OutputPipe {
    private static final Path OUTPUT = Path.of("/proc/self/fd/1");

    private OutputPipe() {}

    /** False if the system does not say. The next write shows it then. */
    public static boolean hasNoReader() {
        try {
            // To open a pipe with a name would block.
            return Files.readSymbolicLink(OUTPUT).toString().startsWith("pipe:") && isInError();
        } catch (IOException | NoClassDefFoundError e) {
            // A Java that jlink has made may lack the module jdk.net.
            return false;
        }
    }

    /** Opens the pipe again, because the non-blocking mode would otherwise reach all processes that share it. */
    private static boolean isInError() throws IOException {
        try (FileOutputStream pipe = new FileOutputStream(OUTPUT.toFile(), true);
                Selector selector = Selector.open()) {
            SelectableChannel channel = NoCloser.channelOf(pipe.getFD());
            // The end for writing never has data, so only an error makes it ready.
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            return selector.selectNow() > 0;
        }
    }

    /** The stream owns the descriptor. */
    private static final class NoCloser implements Channels.SelectableChannelCloser {
        /** Within this class, so that the outer one can be loaded without the module. */
        static SelectableChannel channelOf(FileDescriptor descriptor) {
            return Channels.readWriteSelectableChannel(descriptor, new NoCloser());
        }

        @Override
        public void implCloseChannel(SelectableChannel channel) {}

        @Override
        public void implReleaseChannel(SelectableChannel channel) {}
    }
}
