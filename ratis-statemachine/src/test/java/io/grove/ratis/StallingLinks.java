package io.grove.ratis;

import io.grove.replication.Member;
import io.grove.replication.MemberId;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Connects members through this process, so that the data from one to another can be delayed. Each connection keeps its
 * order, and loses nothing unless it is reset. Thread-safe.
 */
final class StallingLinks implements AutoCloseable {
    /** The waiting connections of each stalled traffic, longest wait first. */
    private final Map<Traffic, Queue<CountDownLatch>> stalled = new HashMap<>();

    private final Map<Traffic, Integer> ports = new ConcurrentHashMap<>();
    private static final Queue<CountDownLatch> EMPTY = new ArrayDeque<>();
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "test-link");
        thread.setDaemon(true);
        return thread;
    });

    private volatile Reset reset = new Reset(null, Long.MAX_VALUE, new CompletableFuture<>());

    private final Map<Traffic, Impairment> impairments = new ConcurrentHashMap<>();
    private final Set<Traffic> dropped = ConcurrentHashMap.newKeySet();
    private final Map<Traffic, Carried> carried = new ConcurrentHashMap<>();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connectionCount = new AtomicInteger();

    private record Carried(long packets, long bytes) {
        static final Carried NOTHING = new Carried(0, 0);

        Carried plus(Carried other) {
            return new Carried(packets + other.packets, bytes + other.bytes);
        }
    }

    private record Reset(Traffic traffic, long afterBytes, CompletableFuture<Void> done) {}

    /**
     * The data from one member to another: requests, or responses to the other's requests. These have separate
     * connections, so a lost packet delays only one of the two.
     */
    record Traffic(String from, String to, boolean isResponses) {
        static Traffic requests(String from, String to) {
            return new Traffic(from, to, false);
        }

        static Traffic responses(String from, String to) {
            return new Traffic(from, to, true);
        }
    }

    synchronized void stall(Traffic traffic) {
        stalled.putIfAbsent(traffic, new ArrayDeque<>());
    }

    /** Whether any data of this traffic is being held back. */
    synchronized boolean holds(Traffic traffic) {
        return !stalled.getOrDefault(traffic, EMPTY).isEmpty();
    }

    /** Resumes only the connection that has waited longest. */
    synchronized void resumeFirst(Traffic traffic) {
        CountDownLatch first = stalled.getOrDefault(traffic, EMPTY).poll();
        if (first != null) {
            first.countDown();
        }
    }

    synchronized void resume(Traffic traffic) {
        Queue<CountDownLatch> waiting = stalled.remove(traffic);
        if (waiting != null) {
            waiting.forEach(CountDownLatch::countDown);
        }
    }

    /**
     * Resets the next connection of this traffic that carries more than the given bytes, then completes the returned
     * future.
     */
    CompletableFuture<Void> resetAfter(Traffic traffic, long bytes) {
        Reset next = new Reset(traffic, bytes, new CompletableFuture<>());
        reset = next;
        return next.done();
    }

    /** Replaces the impairment of this traffic. */
    void impair(Traffic traffic, Impairment impairment) {
        impairments.put(traffic, impairment);
    }

    /** Drops the packets of the connections that are open now, as a firewall does that has lost its state. */
    Impairment deadConnections() {
        int last = connectionCount.get();
        return packet -> packet.connection() <= last ? Impairment.DROPPED : 0;
    }

    boolean hasDropped(Traffic traffic) {
        return dropped.contains(traffic);
    }

    long carriedBytes(Traffic traffic) {
        return carried.getOrDefault(traffic, Carried.NOTHING).bytes();
    }

    long carriedPackets(Traffic traffic) {
        return carried.getOrDefault(traffic, Carried.NOTHING).packets();
    }

    /** Closes all connections. */
    void resetAll() {
        List.copyOf(connections).forEach(this::close);
    }

    synchronized void resumeAll() {
        List.copyOf(stalled.keySet()).forEach(this::resume);
    }

    private void pass(Traffic traffic) throws InterruptedException {
        CountDownLatch resumed = new CountDownLatch(1);
        synchronized (this) {
            Queue<CountDownLatch> waiting = stalled.get(traffic);
            if (waiting == null) {
                return;
            }
            waiting.add(resumed);
        }
        resumed.await();
    }

    /** Returns the members with the addresses at which {@code self} reaches them. */
    List<Member> seenBy(MemberId self, List<Member> members) {
        return members.stream()
                .map(member -> member.id().equals(self) ? member : behindLink(self, member))
                .toList();
    }

    private Member behindLink(MemberId self, Member member) {
        String to = member.id().value();
        int port = ports.computeIfAbsent(
                Traffic.requests(self.value(), to), requests -> listen(requests, member.raftPort()));
        return TestPeers.at(to, "127.0.0.1:" + port);
    }

    private int listen(Traffic requests, int port) {
        try {
            ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            sockets.add(listener);
            threads.execute(() -> accept(listener, requests, port));
            return listener.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket listener, Traffic requests, int port) {
        Traffic responses = Traffic.responses(requests.to(), requests.from());
        while (!listener.isClosed()) {
            try {
                Socket near = kept(listener.accept());
                Socket far = connect(near, port);
                int number = connectionCount.incrementAndGet();
                CompletableFuture<Void> _ = CompletableFuture.allOf(
                                CompletableFuture.runAsync(() -> forward(near, far, requests, number), threads),
                                CompletableFuture.runAsync(() -> forward(far, near, responses, number), threads))
                        .thenRun(() -> List.of(near, far).forEach(this::close));
            } catch (IOException e) {
                // The listener is closed, or the member behind the link is.
            }
        }
    }

    private Socket connect(Socket near, int port) throws IOException {
        try {
            return kept(new Socket(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            close(near);
            throw e;
        }
    }

    private Socket kept(Socket socket) throws IOException {
        connections.add(socket);
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        return socket;
    }

    /** Forwards data until the sender closes its half of the connection. Earlier data still arrives. */
    private void forward(Socket from, Socket to, Traffic traffic, int connection) {
        byte[] buffer = new byte[Impairment.PACKET_BYTES];
        long total = 0;
        try {
            for (int count = from.getInputStream().read(buffer);
                    count >= 0;
                    count = from.getInputStream().read(buffer)) {
                pass(traffic);
                total += count;
                delay(traffic, new Impairment.Packet(connection, count, total));
                if (traffic.equals(reset.traffic())
                        && total > reset.afterBytes()
                        && reset.done().complete(null)) {
                    List.of(from, to).forEach(this::close);
                }
                to.getOutputStream().write(buffer, 0, count);
            }
            pass(traffic);
            to.shutdownOutput();
        } catch (IOException | InterruptedException e) {
            // The receiver has closed the connection, or the test is over.
        }
    }

    private void delay(Traffic traffic, Impairment.Packet packet) throws InterruptedException {
        long delayMs = impairments.getOrDefault(traffic, Impairment.NONE).delayMs(packet);
        if (delayMs == Impairment.DROPPED) {
            dropped.add(traffic);
        }
        if (delayMs > 0 && threads.awaitTermination(delayMs, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException();
        }
        carried.merge(traffic, new Carried(1, packet.bytes()), Carried::plus);
    }

    private void close(Closeable socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        sockets.forEach(this::close);
    }
}
