package io.grove.comparison;

import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** How fast a Grove follower that was down receives 200 MB, from the log and as a snapshot. */
record CatchUpSpeed(DelayedNetwork network, Duration roundTrip) implements Measurement {
    /** A heap that is large enough for the data. */
    static final JvmTerms TERMS = new JvmTerms("2g", JvmTerms.DEFAULT.snapshotEntries());

    private static final int KEYS = 2_000;
    private static final int VALUE_BYTES = 100_000;
    private static final int IN_FLIGHT = 50;

    @Override
    public List<ComparedWorkload> workloads() {
        return List.of();
    }

    @Override
    public String markdown(Ensembles ensembles) throws Exception {
        MarkdownTable table = new MarkdownTable(1, List.of("transfer", "MB", "MB/s"));
        table.add(plainConnection());
        for (ComparedSystem system : ensembles.all()) {
            table.add(missed((GroveSystem) system, false));
            table.add(missed((GroveSystem) system, true));
        }
        return "%s\nRTT %d ms. The rate is that of the middle 80 %% of the bytes."
                .formatted(table, roundTrip.toMillis());
    }

    /**
     * Measures a follower's catch-up after it has missed 200 MB, which usually stay in the leader's log. With
     * {@code overwrites} they are overwritten twice, which usually makes the leader purge its log.
     */
    private List<String> missed(GroveSystem system, boolean overwrites) throws Exception {
        network.setRoundTrip(Duration.ZERO);
        String leader = system.leader();
        String follower = ComparedSystem.members().stream()
                .filter(member -> !member.equals(leader))
                .findFirst()
                .orElseThrow();
        system.kill(follower);
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);
        try (LoadClient client = system.loadClient(leader)) {
            for (int pass = 0; pass < (overwrites ? 2 : 1); pass++) {
                forEachKey(key -> overwrites ? client.set("/k" + key, value) : client.create("/k" + key, value));
            }
        }
        network.setRoundTrip(roundTrip);
        long snapshots = snapshotsSent(system, leader);
        system.restart(follower);
        List<String> row = new ArrayList<>(row(system.name(), () -> system.isReady(follower)));
        row.set(0, system.name() + (snapshotsSent(system, leader) > snapshots ? ", snapshot and log" : ", log"));
        return row;
    }

    private static void forEachKey(IntFunction<CompletableFuture<?>> write) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            writes.add(write.apply(key));
            if (key >= IN_FLIGHT) {
                writes.get(key - IN_FLIGHT).join();
            }
        }
        writes.forEach(CompletableFuture::join);
    }

    private static long snapshotsSent(GroveSystem system, String leader) throws IOException {
        long count = 0;
        try (Stream<Path> files = Files.list(system.ensemble.layout().directory(leader))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                count += Files.readAllLines(file).stream()
                        .filter(line -> line.contains("event=snapshot_transfer_completed"))
                        .count();
            }
        }
        return count;
    }

    /** Measures the link's capacity with a single TCP connection. */
    private List<String> plainConnection() throws Exception {
        network.setRoundTrip(roundTrip);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket sender = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket receiver = server.accept()) {
            Thread sending = new Thread(() -> copy(sender, true));
            Thread receiving = new Thread(() -> copy(receiver, false));
            sending.start();
            receiving.start();
            return row("one TCP connection", () -> !receiving.isAlive());
        }
    }

    private static void copy(Socket socket, boolean isSending) {
        byte[] value = new byte[VALUE_BYTES];
        try {
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            for (int key = 0; key < KEYS; key++) {
                if (isSending) {
                    out.write(value);
                } else {
                    in.readNBytes(value, 0, VALUE_BYTES);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> row(String title, BooleanSupplier isDone) throws Exception {
        Deadline deadline = Deadline.after(Ensembles.TIMEOUT);
        long before = network.bytes();
        NavigableMap<Long, Long> nanosByBytes = new ConcurrentSkipListMap<>();
        Runnable sample = () -> nanosByBytes.putIfAbsent(
                network.bytes() - before, deadline.elapsed().toNanos());
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        try {
            var _ = sampler.scheduleAtFixedRate(sample, 0, 10, TimeUnit.MILLISECONDS);
            deadline.await(title, isDone);
        } finally {
            sampler.shutdown();
        }
        long total = nanosByBytes.lastKey();
        long from = nanosByBytes.ceilingKey(total / 10);
        long to = nanosByBytes.floorKey(total * 9 / 10);
        double megabytesPerSecond = (to - from) * 1e3 / (nanosByBytes.get(to) - nanosByBytes.get(from));
        return List.of(title, MarkdownTable.figure(total / 1e6), MarkdownTable.figure(megabytesPerSecond));
    }
}
