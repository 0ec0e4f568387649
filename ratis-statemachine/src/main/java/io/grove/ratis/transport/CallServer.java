package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.Entrance;
import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Handshake;
import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.Probe;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.ratis.transport.connection.SocketStream;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.MemberStreams;
import io.grove.thread.Daemons;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections from other members, with one thread per connection. Thread-safe. */
final class CallServer {
    private static final Logger LOG = LoggerFactory.getLogger(CallServer.class);

    /**
     * The connection limit, which allows several for each member of the largest ensemble, and some that are about to
     * close.
     */
    private static final int CONNECTIONS_MAX = 200;

    /** The limit on connections whose peer has not yet shown that it is a member. */
    private static final int UNVERIFIED_MAX = 100;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final long RETRY_NS = 10_000_000;

    private final RequestHandler handler;
    private final TransportSettings settings;
    private final Entrance entrance;
    private final Handshake handshake;
    private final Semaphore handling = new Semaphore(Integer.MAX_VALUE);

    /** Unverified connections, with the time when each was opened. They never evict a member's connection. */
    private final Map<Closeable, Timestamp> unverified = new ConcurrentHashMap<>();

    /** Members' connections, with the time of the last data on each. */
    private final Map<Closeable, Timestamp> open = new ConcurrentHashMap<>();

    private volatile MemberStreams.Acceptor acceptor = MemberStreams.Acceptor.NONE;
    private volatile boolean isClosed;
    private @Nullable ServerSocketChannel listener;

    /** Handles the requests of other members. */
    interface RequestHandler {
        /** Returns the response to a request, now or later. An exception is also reported to the other member. */
        CompletableFuture<? extends MessageLite> reply(Frame request) throws IOException;
    }

    CallServer(RequestHandler handler, TransportSettings settings) {
        this.handler = handler;
        this.settings = settings;
        this.entrance = new Entrance(settings.security());
        this.handshake = new Handshake(settings.recognition());
    }

    void acceptStreams(MemberStreams.Acceptor newAcceptor) {
        acceptor = newAcceptor;
    }

    synchronized void start() throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(new InetSocketAddress(settings.host(), settings.port()));
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
        listener = channel;
        Daemons.create("grove-raft-accept", () -> accept(channel)).start();
    }

    synchronized InetSocketAddress address() {
        try {
            return listener == null
                    ? new InetSocketAddress(settings.host(), settings.port())
                    : (InetSocketAddress) listener.getLocalAddress();
        } catch (IOException closed) {
            return new InetSocketAddress(settings.host(), settings.port());
        }
    }

    private void accept(ServerSocketChannel channel) {
        while (channel.isOpen()) {
            try {
                accept(channel.accept());
            } catch (IOException e) {
                // The server is closed, or the process has no free file descriptors, and must wait for some.
                LOG.debug("event=no_connection_accepted reason=\"{}\"", e.toString());
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        closeAll();
    }

    private void closeAll() {
        unverified.keySet().forEach(CallServer::close);
        open.keySet().forEach(CallServer::close);
    }

    private void accept(SocketChannel connection) {
        if (unverified.size() >= UNVERIFIED_MAX) {
            closeOldest(unverified);
        }
        unverified.put(connection, Timestamp.currentTime());
        try {
            Daemons.create("grove-raft-in", () -> serve(connection)).start();
        } catch (OutOfMemoryError noThread) {
            LOG.warn("event=connection_refused reason=\"{}\"", noThread.getMessage());
            unverified.remove(connection);
            close(connection);
        }
    }

    /**
     * Closes the connection that has been silent longest. A vanished host leaves its connections open until TCP drops
     * them, hours later. A running member sends heartbeats, and reconnects if this closes its connection.
     */
    private void closeSilent() {
        long silentMs = closeOldest(open);
        LOG.warn("event=silent_connection_closed connections={} silent_ms={}", CONNECTIONS_MAX, silentMs);
    }

    private static long closeOldest(Map<Closeable, Timestamp> connections) {
        Optional<Map.Entry<Closeable, Timestamp>> oldest =
                connections.entrySet().stream().min(Map.Entry.comparingByValue());
        oldest.ifPresent(found -> {
            connections.remove(found.getKey());
            close(found.getKey());
        });
        return oldest.map(found -> found.getValue().elapsedTimeMs()).orElse(0L);
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            connection.setOption(StandardSocketOptions.TCP_NODELAY, true);
            connection.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            Link link = entrance.admit(connection);
            if (link != null) {
                if (open.size() >= CONNECTIONS_MAX) {
                    closeSilent();
                }
                open.put(connection, Timestamp.currentTime());
                unverified.remove(connection);
                connection.socket().setSoTimeout(0);
                try (Receipts receipts = new Receipts(link, this::receive)) {
                    serve(link, receipts);
                }
            }
        } catch (IOException e) {
            LOG.debug("event=connection_ended reason=\"{}\"", e.toString());
        } catch (RuntimeException bug) {
            // Anyone may connect, and Java's TLS lets unchecked exceptions through: they must not crash the member.
            LOG.error("event=defect thread={}", Thread.currentThread().getName(), bug);
        } finally {
            unverified.remove(connection);
            open.remove(connection);
        }
    }

    private void serve(Link link, Receipts receipts) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(link.in(), BUFFER_BYTES));
        IdentityHandshake caller = handshake.admit(Frame.read(in, settings.messageBytesMax()), link);
        while (true) {
            Frame request = Frame.read(in, settings.messageBytesMax());
            handshake.requireSupported(caller, link);
            open.replace(link.channel(), Timestamp.currentTime());
            receipts.handling();
            if (request.code() == SocketStream.OPEN) {
                serveStream(request.body(), link, receipts);
                return;
            } else if (request.code() == Probe.CODE) {
                receipts.probed(request.body());
            } else if (request.code() == RaftPortProbe.CODE) {
                link.out().write(Frame.encode(Frame.RESPONSE, new byte[0]));
            } else if (request.code() == RaftCall.TELL_COMMIT.code() || request.code() == RaftCall.TELL_SYNCED.code()) {
                receive(request);
            } else if (request.code() == RaftCall.REQUEST_VOTE.code()) {
                // A vote waits for the disk. Meanwhile this thread answers the candidate's probes.
                Frame vote = request;
                Daemons.create("grove-raft-vote", () -> reply(vote, link, receipts))
                        .start();
            } else {
                reply(request, link, receipts);
            }
            receipts.handled();
        }
    }

    private void serveStream(byte[] handshake, Link link, Receipts receipts) throws IOException {
        MemberStreams.Service service;
        try {
            service = acceptor.serviceFor(handshake);
        } catch (IOException rejection) {
            send(null, rejection, link);
            return;
        }
        link.out().write(Frame.encode(Frame.RESPONSE, new byte[0]));
        Thread.currentThread().setName("grove-peer-in");
        EntryStream connection = receipts.stream(link, settings.messageBytesMax());
        Runnable received = () -> open.replace(connection, Timestamp.currentTime());
        try (SocketStream stream = new SocketStream(connection, received, CallServer::close)) {
            // The stream replaces the channel in the map, because closing only the channel would not end a wait for
            // messages.
            open.put(connection, Timestamp.currentTime());
            if (open.remove(link.channel()) != null && !isClosed) {
                service.serve(stream);
            }
        } finally {
            open.remove(connection);
        }
    }

    private void receive(Frame request) {
        try {
            var _ = handle(request);
        } catch (IOException | RuntimeException e) {
            // This request needs no response, and the next heartbeat carries the same information.
            LOG.debug("event=peer_request_unreadable reason=\"{}\"", e.toString());
        }
    }

    private void reply(Frame request, Link link, Receipts receipts) {
        try {
            CompletableFuture<?> _ = handle(request).whenComplete((reply, failure) -> {
                receipts.sent();
                send(reply, failure, link);
            });
        } catch (IOException | RuntimeException e) {
            send(null, e, link);
        }
    }

    private CompletableFuture<? extends MessageLite> handle(Frame request) throws IOException {
        handling.acquireUninterruptibly();
        try {
            if (isClosed) {
                throw new IOException("this member has stopped");
            }
            return handler.reply(request);
        } finally {
            handling.release();
        }
    }

    /** After {@link #close}, waits for the running requests, which may still write to the data directory. */
    void awaitRequests() {
        handling.acquireUninterruptibly(Integer.MAX_VALUE);
        handling.release(Integer.MAX_VALUE);
    }

    private static void send(@Nullable MessageLite reply, @Nullable Throwable failure, Link link) {
        try {
            if (reply != null) {
                link.out().write(Frame.encode(Frame.RESPONSE, reply));
            } else {
                link.out()
                        .write(Frame.encode(
                                Frame.FAILURE, String.valueOf(failure).getBytes(StandardCharsets.UTF_8)));
            }
        } catch (IOException e) {
            // Closing the connection ends the other member's wait for the response.
            LOG.debug("event=answer_not_sent reason=\"{}\"", e.toString());
            close(link);
        }
    }

    static void close(Closeable channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("event=connection_not_closed reason=\"{}\"", e.toString());
        }
    }

    synchronized void close() {
        isClosed = true;
        if (listener != null) {
            close(listener);
        }
        closeAll();
    }
}
