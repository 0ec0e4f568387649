package io.grove.deploy.migration;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether one server of an ensemble runs. It keeps a connection to the server's port for elections, which the
 * server accepts from a stranger, and so learns at once when the process ends. Silence proves nothing: only a port that
 * refuses connections shows that the server has stopped.
 */
final class ServerWatch implements AutoCloseable {
    private static final int ANSWER_MS = 5_000;
    private static final int LOOK_EVERY_MS = 50;
    /** The server logs each question, so it is rarely asked whether it is still there. */
    private static final int LOOKS_BETWEEN_QUESTIONS = 600;

    private static final int OBSERVING = 3;
    /** The size of a vote without a configuration. Servers from 3.5 on send theirs behind it. */
    private static final int VOTE_BYTES = 40;

    private static final int VOTE_BYTES_MAX = 512 << 10;

    private final Voters.Server server;
    private final QuorumAccess access;
    private final Listener listener;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final long stranger = LeaderLink.stranger();
    private volatile @Nullable Socket socket;
    private volatile InetSocketAddress address;

    /** What is known of a server. */
    enum State {
        /** It does not answer, and may run. */
        SILENT,
        /** It runs ZooKeeper 3.4. */
        RUNS_OLD_VERSION,
        RUNS,
        /** Its port refuses connections. */
        STOPPED
    }

    /** Is called on the thread of the watch. */
    interface Listener {
        void is(Voters.Server server, State state);

        /** The server runs, and it is time to look whether it has begun to lead. */
        void look(ServerWatch watch);

        /** The server does not accept the certificate or the identity. */
        void refused(IOException why);
    }

    ServerWatch(Voters.Server server, QuorumAccess access, Listener listener) {
        this.server = server;
        this.access = access;
        this.listener = listener;
        address = new InetSocketAddress(server.host(), server.electionPort());
    }

    void start() {
        Thread thread = new Thread(this::run, "grove-watch-" + server.number());
        thread.setDaemon(true);
        thread.start();
    }

    Voters.Server server() {
        return server;
    }

    /** Where it listens while it leads. */
    InetSocketAddress quorumAddress() {
        InetSocketAddress known = address;
        return known.isUnresolved()
                ? InetSocketAddress.createUnresolved(server.host(), server.quorumPort())
                : new InetSocketAddress(known.getAddress(), server.quorumPort());
    }

    /** Whether that port is open. A closed one costs the server nothing. */
    boolean leads() {
        try {
            QuorumAccess.PLAIN.connect(quorumAddress(), ANSWER_MS).close();
            return true;
        } catch (IOException closedPort) {
            return false;
        }
    }

    private void run() {
        try {
            boolean hasRun = false;
            // The address of a pod vanishes soon after its process, so the end of a connection is examined at once.
            while (!closed.await(hasRun ? 0 : LOOK_EVERY_MS, TimeUnit.MILLISECONDS)) {
                if (!hasRun) {
                    InetSocketAddress now = new InetSocketAddress(server.host(), server.electionPort());
                    address = now.isUnresolved() ? address : now;
                }
                hasRun = watch();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Watches one connection to its end. Returns whether the server has answered on it. */
    private boolean watch() {
        boolean hasAnswered = false;
        try (Socket opened = access.connect(address, ANSWER_MS)) {
            socket = opened;
            opened.getOutputStream()
                    .write(ByteBuffer.allocate(Long.BYTES).putLong(stranger).array());
            access.authenticate(opened, server.host());
            while (closed.getCount() > 0) {
                State state = ask(opened);
                hasAnswered = true;
                listener.is(server, state);
                hold(opened);
            }
        } catch (ConnectException closedPort) {
            listener.is(server, State.STOPPED);
        } catch (AccessRefused e) {
            listener.refused(e);
        } catch (IOException silent) {
            // A server that was seen to stop stays so when its host goes, too.
            if (hasAnswered) {
                listener.is(server, State.SILENT);
            }
        }
        return hasAnswered;
    }

    /** Sends a vote, which a server answers with its own, and otherwise ignores if it comes from a stranger. */
    private static State ask(Socket socket) throws IOException {
        socket.setSoTimeout(ANSWER_MS);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + VOTE_BYTES)
                        .putInt(VOTE_BYTES)
                        .putInt(OBSERVING)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length <= 0 || length > VOTE_BYTES_MAX) {
            throw new IOException("it sent no vote");
        }
        in.skipNBytes(length);
        return length > VOTE_BYTES ? State.RUNS : State.RUNS_OLD_VERSION;
    }

    private void hold(Socket held) throws IOException {
        held.setSoTimeout(LOOK_EVERY_MS);
        for (int look = 0; look < LOOKS_BETWEEN_QUESTIONS; look++) {
            listener.look(this);
            try {
                if (held.getInputStream().read() < 0) {
                    throw new EOFException();
                }
            } catch (SocketTimeoutException stillThere) {
                // The server sends nothing unasked.
            }
        }
    }

    @Override
    public void close() {
        closed.countDown();
        Socket open = socket;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException gone) {
            // Nothing waits to be sent.
        }
    }
}
