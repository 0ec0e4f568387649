package io.grove.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Forwards the data for a port with a delay, as if the process there was slow. */
final class LateRelay implements AutoCloseable {
    private final int target;
    private final ServerSocket listener;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final long delayMs;

    LateRelay(int target, long delayMs) throws IOException {
        this.target = target;
        this.delayMs = delayMs;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "late-relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException e) {
                // The listening socket was closed.
            }
        }
    }

    private void connect(Socket from) throws IOException {
        open.add(from);
        try {
            Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
            open.add(to);
            start(() -> pass(from, to));
            start(() -> pass(to, from));
        } catch (IOException e) {
            // Nothing listens on the target port yet.
            from.close();
        }
    }

    private void pass(Socket from, Socket to) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                byte[] part = Arrays.copyOf(buffer, count);
                Future<?> _ = timer.schedule(() -> write(out, part), delayMs, TimeUnit.MILLISECONDS);
            }
        } catch (IOException | RuntimeException e) {
            // One of the sockets was closed.
        }
    }

    private static void write(OutputStream out, byte[] part) {
        try {
            out.write(part);
        } catch (IOException e) {
            // The socket was closed; the thread that reads from it notices that too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Closeable socket : open) {
            socket.close();
        }
        timer.shutdownNow();
    }
}
