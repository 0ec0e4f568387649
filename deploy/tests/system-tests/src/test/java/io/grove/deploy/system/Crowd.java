package io.grove.deploy.system;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.ListOptions;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import io.grove.client.SetOptions;
import io.grove.client.WatchMode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Clients that behave like real applications: slow or failing callbacks, large child listings, abandoned scans, and
 * clients that vanish. Each client makes one call at a time until the crowd is stopped. The total request rate does not
 * grow with the crowd, because that would only measure the machine's capacity.
 */
final class Crowd {
    static final String LISTED = "/listed";

    private static final String WRITTEN = "/written";
    private static final long SLOW_MS = 200;
    private static final int CREATED_AT_A_TIME = 1_000;

    private final List<GroveClient> clients = new ArrayList<>();
    private final VanishingClients vanishing;
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();
    private volatile boolean isOver;

    /** One of five client behaviors, and the total calls per second of the clients that have it. */
    private record Habit(int perSecond, Function<GroveClient, CompletableFuture<?>> work) {}

    private static final List<Habit> HABITS = List.of(
            new Habit(50, Crowd::slowCallback),
            new Habit(2, Crowd::failingCallback),
            new Habit(10, client -> client.children(LISTED, ListOptions.names(), ReadOptions.linearizable())),
            new Habit(5, Crowd::abandonedScan),
            new Habit(20, client -> client.set(WRITTEN, new byte[100], SetOptions.any())));

    /** Connects {@code size} clients. The vanishing clients use the given ZooKeeper protocol addresses. */
    Crowd(ClientConfig config, int size, String zookeeperAddresses) {
        for (int i = 0; i < size; i++) {
            clients.add(Grove.connect(config));
        }
        vanishing = new VanishingClients(zookeeperAddresses, LISTED);
    }

    /** Starts all clients, staggered over time. */
    void start() {
        for (int i = 0; i < clients.size(); i++) {
            GroveClient client = clients.get(i);
            Habit habit = HABITS.get(i % HABITS.size());
            long pauseMs = 1_000L * clients.size() / HABITS.size() / habit.perSecond;
            later(pauseMs * i / clients.size(), pauseMs, () -> habit.work.apply(client));
        }
        vanishing.start();
    }

    private void later(long delayMs, long pauseMs, Supplier<CompletableFuture<?>> work) {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(() -> goOn(pauseMs, work));
    }

    private void goOn(long pauseMs, Supplier<CompletableFuture<?>> work) {
        if (isOver) {
            return;
        }
        begun.incrementAndGet();
        var _ = work.get().whenComplete((done, failure) -> {
            ended.incrementAndGet();
            later(pauseMs, pauseMs, work);
        });
    }

    private static CompletableFuture<?> slowCallback(GroveClient client) {
        return client.get(WRITTEN, ReadOptions.session()).thenApply(znode -> {
            var slept = new CompletableFuture<Void>().completeOnTimeout(null, SLOW_MS, TimeUnit.MILLISECONDS);
            return slept.join();
        });
    }

    private static CompletableFuture<?> abandonedScan(GroveClient client) {
        return client.scan(LISTED, ScanOptions.all(), ReadOptions.session()).next();
    }

    /** Adds another watch on each call. The member sees these watches as identical. */
    private static CompletableFuture<?> failingCallback(GroveClient client) {
        return client.addWatch(WRITTEN, WatchMode.ONE_SHOT_DATA, event -> {
            throw new IllegalStateException("as a listener with a bug does");
        });
    }

    static void prepare(GroveClient client, int listed) throws Exception {
        client.blocking().create(WRITTEN, null, CreateOptions.persistent());
        client.blocking().create(LISTED, null, CreateOptions.persistent());
        for (int i = 0; i < listed; i += CREATED_AT_A_TIME) {
            CompletableFuture.allOf(IntStream.range(i, i + CREATED_AT_A_TIME)
                            .mapToObj(number ->
                                    client.create(LISTED + "/number-" + number, null, CreateOptions.persistent()))
                            .toArray(CompletableFuture[]::new))
                    .get(5, TimeUnit.MINUTES);
        }
    }

    /** Stops making calls, and closes all clients. */
    void end() {
        isOver = true;
        vanishing.end();
        clients.forEach(GroveClient::close);
    }

    /** The number of calls in flight. */
    long openCalls() {
        return begun.get() - ended.get();
    }

    long endedCalls() {
        return ended.get();
    }

    /** The number of clients that have vanished. */
    int vanished() {
        return vanishing.count();
    }
}
