package io.grove.deploy.system;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that open a session, request a large child listing, and disconnect before the response arrives, like killed
 * processes. They use the ZooKeeper protocol, in which this takes two frames.
 */
final class VanishingClients {
    private static final long PERIOD_MS = 500;
    private static final int SESSION_TIMEOUT_MS = 4_000;
    private static final int PASSWORD_BYTES = 16;
    private static final int GET_CHILDREN = 8;
    private static final int LIMIT_MS = 10_000;

    private final String[] addresses;
    private final String listed;
    private final AtomicInteger count = new AtomicInteger();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

    /** The clients connect to {@code addresses}, and list the children of {@code listed}. */
    VanishingClients(String addresses, String listed) {
        this.addresses = addresses.split(",");
        this.listed = listed;
    }

    private interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    void start() {
        var _ = executor.scheduleWithFixedDelay(this::next, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private void next() {
        String[] address = addresses[count.get() % addresses.length].split(":", -1);
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout(LIMIT_MS);
            send(socket, out -> {
                out.writeInt(0); // version
                out.writeLong(0); // last zxid seen
                out.writeInt(SESSION_TIMEOUT_MS);
                out.writeLong(0); // a new session
                out.writeInt(PASSWORD_BYTES);
                out.write(new byte[PASSWORD_BYTES]);
            });
            new DataInputStream(socket.getInputStream()).readInt(); // The session is open.
            send(socket, out -> {
                out.writeInt(1); // xid
                out.writeInt(GET_CHILDREN);
                byte[] path = listed.getBytes(StandardCharsets.UTF_8);
                out.writeInt(path.length);
                out.write(path);
                out.writeBoolean(false); // no watch
            });
            count.incrementAndGet();
        } catch (IOException rejected) {
            // The test detects failures through the count of vanished clients.
        }
    }

    private static void send(Socket socket, Content content) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        content.write(new DataOutputStream(frame));
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(frame.size());
        frame.writeTo(out);
    }

    void end() {
        executor.shutdownNow();
    }

    int count() {
        return count.get();
    }
}
