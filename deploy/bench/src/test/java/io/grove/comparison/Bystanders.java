package io.grove.comparison;

import static io.grove.comparison.WriteClock.CLOCK;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * Clients without watches that read and write at a fixed rate. They have their own thread, so that other simulated
 * clients do not delay them. As in {@link OpenLoop}, a latency starts when its request is due.
 */
final class Bystanders implements AutoCloseable {
    /** Reads per second, and also writes per second. */
    static final int RATE = 200;

    private final LightClients clients = new LightClients();
    private final List<LightConnection> readers;
    private final List<LightConnection> writers;

    record Latencies(double readP99Ms, double writeP99Ms) {}

    /** Connects a reader and a writer to each of these members. */
    Bystanders(ComparedSystem system, List<String> members) throws Exception {
        readers = clients.open(system, members, members.size(), event -> {});
        writers = clients.open(system, members, members.size(), event -> {});
    }

    /** Sends requests until the condition holds; throws if one of them fails. */
    Latencies runUntil(BooleanSupplier isDone) throws Exception {
        Histogram reads = new ConcurrentHistogram(3);
        Histogram writes = new ConcurrentHistogram(3);
        List<GetDataRequest> get = List.of(new GetDataRequest(WatchLayout.PARENT, false));
        List<SetDataRequest> set = List.of(new SetDataRequest(WatchLayout.PARENT, new byte[1], -1));
        List<CompletableFuture<?>> sent = new ArrayList<>();
        long start = CLOCK.nanos();
        for (int i = 0; !isDone.getAsBoolean(); i++) {
            long due = start + TimeUnit.SECONDS.toNanos(i) / RATE;
            while (due - CLOCK.nanos() > 0) {
                LockSupport.parkNanos(due - CLOCK.nanos());
            }
            int member = i % readers.size();
            sent.add(readers.get(member)
                    .send(OpCode.getData, get)
                    .thenRun(() -> reads.recordValue(CLOCK.nanos() - due)));
            sent.add(writers.get(member)
                    .send(OpCode.setData, set)
                    .thenRun(() -> writes.recordValue(CLOCK.nanos() - due)));
        }
        CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new))
                .get(Ensembles.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return new Latencies(reads.getValueAtPercentile(99) / 1e6, writes.getValueAtPercentile(99) / 1e6);
    }

    @Override
    public void close() {
        clients.close();
    }
}
