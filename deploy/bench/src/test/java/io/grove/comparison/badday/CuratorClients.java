package io.grove.comparison.badday;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.curator.framework.state.ConnectionState;

/**
 * The ZooKeeper clients of one case. Each running member starts with two: a writer, and a holder of
 * {@link CuratorRecipes}. They have separate sessions, because a slow write delays the replies to its session's pings.
 */
public final class CuratorClients implements AutoCloseable {
    /** A link of 1 Mbit/s needs one second for a value of this size. */
    private static final int LARGE_VALUE_BYTES = 125_000;

    private static final int SMALL_VALUE_BYTES = 100;

    private static final byte[] LAST_VALUE = "last".getBytes(UTF_8);
    private static final Duration POLL = Duration.ofMillis(20);

    private final String root;
    private final Random random;
    private final List<CuratorSession> writers = new ArrayList<>();
    private final List<CuratorSession> holders = new ArrayList<>();
    private final List<CuratorRecipes> recipes = new ArrayList<>();

    /** The clients use znodes below {@code root}, which must not exist. */
    public CuratorClients(String root, Random random) {
        this.root = root;
        this.random = random;
    }

    /** Connects to the first {@code running} of these addresses, and returns when all locks are held. */
    public void start(List<String> addresses, int running, Deadline deadline) throws Exception {
        for (int i = 0; i < running; i++) {
            writers.add(new CuratorSession(addresses, i, random));
            holders.add(new CuratorSession(addresses, i, random));
        }
        for (int i = 0; i < running; i++) {
            writers.get(i).client().create().creatingParentsIfNeeded().forPath(key(i));
        }
        writers.get(0).client().create().forPath(root + "/large");
        writers.get(0).client().create().forPath(root + "/load");
        for (int i = 0; i < running; i++) {
            recipes.add(new CuratorRecipes(holders.get(i).client(), root + "/holder" + i, root + "/keys"));
            recipes.get(i).start(deadline);
        }
    }

    private String key(int writer) {
        return root + "/keys/" + writer;
    }

    /** Writes to a writer's key until that is acknowledged; returns false if the deadline passes first. */
    public boolean write(int writer, long value, Deadline deadline) throws InterruptedException {
        return writers.get(writer).setUntil(key(writer), Long.toString(value).getBytes(UTF_8), deadline);
    }

    /** Lets the first writer send this much incompressible data at once. The result completes with the last reply. */
    public CompletableFuture<Void> writeLarge(int megabits) throws Exception {
        List<CompletableFuture<Boolean>> replies = new ArrayList<>();
        for (int i = 0; i < megabits; i++) {
            byte[] value = new byte[LARGE_VALUE_BYTES];
            random.nextBytes(value);
            replies.add(writers.get(0).set(root + "/large", value));
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new));
    }

    /** Lets the first writer send one small write, without waiting for its reply. */
    public void writeSmall() throws Exception {
        CompletableFuture<Boolean> _ = writers.getFirst().set(root + "/load", new byte[SMALL_VALUE_BYTES]);
    }

    /**
     * Writes each key once more, waits until the caches show that, and counts the losses. A client learns of an expired
     * session only when it reconnects, which this wait includes.
     */
    public Map<Loss, Integer> finish(Deadline deadline) throws InterruptedException {
        List<String> written = new ArrayList<>();
        for (int i = 0; i < writers.size(); i++) {
            if (writers.get(i).setUntil(key(i), LAST_VALUE, deadline)) {
                written.add(key(i));
            }
        }
        Predicate<CuratorRecipes> isStale =
                one -> written.isEmpty() || !written.stream().allMatch(key -> one.caches(key, LAST_VALUE));
        while (recipes.stream().anyMatch(isStale) && !deadline.isOver()) {
            deadline.pause(POLL);
        }
        return Map.of(
                Loss.CURATOR_LOCK, count(holders, session -> session.hasBeen(ConnectionState.LOST)),
                Loss.LATCH, count(recipes, CuratorRecipes::hasLostLeadership),
                Loss.SESSION, count(sessions(), session -> session.hasBeen(ConnectionState.LOST)),
                Loss.CONNECTION, count(sessions(), session -> session.hasBeen(ConnectionState.SUSPENDED)),
                Loss.CACHE, count(recipes, isStale));
    }

    private List<CuratorSession> sessions() {
        return Stream.concat(writers.stream(), holders.stream()).toList();
    }

    private static <T> int count(List<T> all, Predicate<T> condition) {
        return Math.toIntExact(all.stream().filter(condition).count());
    }

    @Override
    public void close() throws IOException {
        for (CuratorRecipes one : recipes) {
            one.close();
        }
        // ZooKeeper's client takes at least 100 ms to close, which would add up to a minute in a sweep.
        sessions().stream()
                .map(session -> CompletableFuture.runAsync(session::close, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
