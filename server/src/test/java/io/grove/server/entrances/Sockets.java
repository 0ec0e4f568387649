package io.grove.server.entrances;

import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The open connections of a client that uses one for each call. */
final class Sockets {
    private final int port;
    private final List<Socket> opened = new CopyOnWriteArrayList<>();

    Sockets(int port) {
        this.port = port;
    }

    Socket open() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) TestEnsemble.LONG.toMillis());
        opened.add(socket);
        return socket;
    }

    void halfClose() {
        try {
            for (Socket socket : opened) {
                if (!socket.isClosed()) {
                    socket.shutdownOutput();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void close() {
        try {
            for (Socket socket : opened) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
