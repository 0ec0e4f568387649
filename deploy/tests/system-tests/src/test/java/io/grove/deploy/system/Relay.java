package io.grove.deploy.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP proxy from one address to another, like a router that forwards a single port. */
public final class Relay implements AutoCloseable {
    private final InetSocketAddress to;
    private final ServerSocket from;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** Listens at the first address. */
    public Relay(InetSocketAddress from, InetSocketAddress to) throws IOException {
        this.to = to;
        this.from = new ServerSocket(from.getPort(), 0, from.getAddress());
        run("accept", this::accept);
    }

    /** Relays a port of 127.0.0.2 to the same port of 127.0.0.1. */
    static Relay fromSecondHost(int port) throws IOException {
        return new Relay(loopback(2, port), loopback(1, port));
    }

    private static InetSocketAddress loopback(int host, int port) throws IOException {
        return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}), port);
    }

    /** The listen address. */
    String address() {
        return from.getInetAddress().getHostAddress() + ":" + from.getLocalPort();
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void run(String name, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException | UncheckedIOException ended) {
                        // One end is closed, so the other is, too.
                    }
                },
                "relay-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() throws IOException {
        while (true) {
            Socket client = from.accept();
            sockets.add(client);
            Socket server = new Socket();
            sockets.add(server);
            run("connection", () -> connect(client, server));
        }
    }

    private void connect(Socket client, Socket server) throws IOException {
        try {
            server.connect(to);
            run("up", () -> copy(client, server));
            copy(server, client);
        } finally {
            client.close();
            server.close();
        }
    }

    private static void copy(Socket source, Socket target) throws IOException {
        try (InputStream in = source.getInputStream();
                OutputStream out = target.getOutputStream()) {
            in.transferTo(out);
        }
    }

    @Override
    public void close() throws IOException {
        from.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
