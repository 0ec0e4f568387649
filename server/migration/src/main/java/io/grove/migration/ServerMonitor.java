package io.grove.migration;

import io.grove.thread.Daemons;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether one server of an ensemble runs. It keeps a connection to the server's port for elections, which the
 * server accepts from a stranger, and so learns at once when the process ends. Silence proves nothing: only a port that
 * refuses connections, at the address at which the server has answered, shows that the server has stopped.
 */
final class ServerMonitor implements AutoCloseable {
    static final int ANSWER_MS = 5_000;
    private static final int LOOK_EVERY_MS = 50;
    /** The server logs each question, so it is rarely asked whether it is still there. */
    private static final int LOOKS_BETWEEN_QUESTIONS = 600;

    /** A proxy hangs up within this time if the port behind it is closed. */
    private static final int PROXY_MS = 200;

    private static final int OBSERVING = 3;
    /** The size of a vote without a configuration. Servers from 3.5 on send theirs behind it, after its length. */
    private static final int VOTE_BYTES = 40;

    private static final int VOTE_BYTES_MAX = 512 << 10;

    private final Voters.Server server;
    private final QuorumAccess access;
    private final Listener listener;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final long stranger = LeaderLink.stranger();
    private volatile @Nullable Socket socket;
    private volatile InetSocketAddress address;
    private @Nullable InetSocketAddress answeredAt;
    private boolean isStopped;

    /** What is known of a server. */
    enum State {
        /** It does not answer, and may run. */
        SILENT,
        /** It has closed the connection on which it answered. */
        HUNG_UP,
        RUNS,
        /** Its port refuses connections. */
        STOPPED
    }

    /** Is called on the thread of the monitor. */
    interface Listener {
        void is(Voters.Server server, State state);

        /** The server runs with these voters; none before 3.5. Comes before its state. */
        void names(Voters.Server server, Voters named);

        /**
         * The server runs, and it is time to look whether it has begun to lead. Returns whether to ask it now: the
         * ports of a leader that is paused stay open.
         */
        boolean look(ServerMonitor monitor);

        /** The server does not accept the certificate or the identity. */
        void refused(IOException why);
    }

    ServerMonitor(Voters.Server server, QuorumAccess access, Listener listener) {
        this.server = server;
        this.access = access;
        this.listener = listener;
        address = new InetSocketAddress(server.host(), server.electionPort());
    }

    void start() {
        Daemons.create("grove-watch-" + server.number(), this::run).start();
    }

    Voters.Server server() {
        return server;
    }

    /** Where it listens while it leads. Only for a server that has answered, whose name is thus resolved. */
    InetSocketAddress quorumAddress() {
        return new InetSocketAddress(address.getAddress(), server.quorumPort());
    }

    /** Whether that port is open, and stays so. A closed one costs the server nothing. */
    boolean leads() {
        try (Socket opened = QuorumAccess.PLAIN.connect(quorumAddress(), ANSWER_MS)) {
            opened.setSoTimeout(PROXY_MS);
            return !hasEnded(opened);
        } catch (IOException closedPort) {
            return false;
        }
    }

    /** The voters with which a server runs now; empty if it does not answer. */
    static Optional<Voters> votersOf(Voters.Server server, QuorumAccess access) {
        try (Socket opened = access.connect(new InetSocketAddress(server.host(), server.electionPort()), ANSWER_MS)) {
            introduce(opened, server, access, LeaderLink.stranger());
            return Optional.of(ask(opened));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    private static void introduce(Socket socket, Voters.Server server, QuorumAccess access, long number)
            throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        access.authenticate(socket, server.host());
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
                hasRun = monitor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Watches one connection to its end. Returns whether the server has answered on it. */
    private boolean monitor() {
        boolean hasAnswered = false;
        try (Socket opened = access.connect(address, ANSWER_MS)) {
            socket = opened;
            if (isStopped) {
                report(State.SILENT);
            }
            introduce(opened, server, access, stranger);
            while (closed.getCount() > 0) {
                Voters named = ask(opened);
                hasAnswered = true;
                answeredAt = address;
                listener.names(server, named);
                report(State.RUNS);
                hold(opened);
            }
        } catch (ConnectException closedPort) {
            // The name may lead to another host by now, such as a member after a handover by DNS.
            report(isStopped || answeredAt == null || answeredAt.equals(address) ? State.STOPPED : State.SILENT);
        } catch (AccessRefused e) {
            listener.refused(e);
            report(State.SILENT);
        } catch (IOException silent) {
            // A server that was seen to stop stays so when its host goes, too.
            if (!isStopped) {
                report(hasAnswered && !(silent instanceof SocketTimeoutException) ? State.HUNG_UP : State.SILENT);
            }
        }
        return hasAnswered;
    }

    private void report(State state) {
        isStopped = state == State.STOPPED;
        listener.is(server, state);
    }

    /** Sends a vote, which a server answers with its own, and otherwise ignores if it comes from a stranger. */
    private static Voters ask(Socket socket) throws IOException {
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
        byte[] vote = new byte[length];
        in.readFully(vote);
        return Voters.in(Arrays.copyOfRange(vote, Math.min(length, VOTE_BYTES + Integer.BYTES), length));
    }

    private void hold(Socket held) throws IOException {
        held.setSoTimeout(LOOK_EVERY_MS);
        for (int look = 0; look < LOOKS_BETWEEN_QUESTIONS && !listener.look(this); look++) {
            if (hasEnded(held)) {
                throw new EOFException();
            }
        }
    }

    /** Waits for the socket's timeout. A server repeats its last vote on a new connection; that is passed over. */
    private static boolean hasEnded(Socket socket) throws IOException {
        try {
            InputStream in = socket.getInputStream();
            boolean hasEnded = in.read() < 0;
            in.skipNBytes(hasEnded ? 0 : in.available());
            return hasEnded;
        } catch (SocketTimeoutException stillThere) {
            return false;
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
