package io.grove.api.internal.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates loopback ports for servers that bind them later, or again after a restart. The ports are below the
 * ephemeral range, so outgoing connections do not take them. A process reserves a block of ports by listening on its
 * first port, and other processes that use this class skip the block. A process keeps its latest blocks until it exits.
 */
public final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int BLOCK_SIZE = 40;
    private static final int BLOCKS = 450;
    private static final int RESERVATIONS_MAX = 16;
    private static final Queue<ServerSocket> RESERVATIONS = new ArrayDeque<>();

    private static int offset = ThreadLocalRandom.current().nextInt(BLOCKS) * BLOCK_SIZE;

    private FreePorts() {}

    /** Returns the next free port, or throws {@link IllegalStateException} if there is none. */
    public static synchronized int next() {
        for (int attempt = 0; attempt < BLOCKS * BLOCK_SIZE; attempt++) {
            int port = FIRST + offset;
            boolean startsBlock = offset % BLOCK_SIZE == 0;
            int step = startsBlock && !reserve(port) ? BLOCK_SIZE : 1;
            offset = (offset + step) % (BLOCKS * BLOCK_SIZE);
            if (!startsBlock && isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("cannot find a free port");
    }

    /** Whether a server can bind this port now. */
    public static boolean isFree(int port) {
        Optional<ServerSocket> probe = listen(port);
        probe.ifPresent(FreePorts::close);
        return probe.isPresent();
    }

    private static boolean reserve(int port) {
        if (RESERVATIONS.size() == RESERVATIONS_MAX) {
            close(RESERVATIONS.remove());
        }
        return listen(port).map(RESERVATIONS::add).isPresent();
    }

    private static Optional<ServerSocket> listen(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException inUse) {
            return Optional.empty();
        }
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
