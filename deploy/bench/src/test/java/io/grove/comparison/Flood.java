package io.grove.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The noisy team of {@link TenantComparison}, as a separate process. Arguments: system, addresses, sessions. Each line
 * of the input names a flood: the process opens its sessions, floods, and prints a line. At the next line it prints how
 * many operations have succeeded since, closes the sessions, and prints another line. A session has one operation in
 * flight, and retries a failed operation immediately.
 */
final class Flood {
    static final List<String> KINDS = List.of("writes", "values", "lists", "watches", "reconnects");

    private static final String KEYS = "/" + Teams.NOISY + "/keys";
    private static final String KEY = "/" + Teams.NOISY + "/key";
    private static final int LISTED = 10_000;
    private static final int PER_COMMIT = 100;
    private static final int WRITERS_OF_WATCHED = 8;
    private static final int OPENING = 32;
    private static final byte[] SMALL = new byte[100];
    private static final byte[] LARGE = new byte[100_000];

    private final Teams teams;
    private final LoadClient[] clients;
    private final ExecutorService threads = Executors.newFixedThreadPool(OPENING);
    private final LongAdder done = new LongAdder();
    private final Semaphore ended = new Semaphore(0);
    private volatile boolean isOver;

    private Flood(Teams teams, int sessions) {
        this.teams = teams;
        this.clients = new LoadClient[sessions];
    }

    public static void main(String[] arguments) throws Exception {
        Teams teams = new Teams(arguments[0], List.of(arguments[1].split(",")));
        new Random(1).nextBytes(LARGE);
        fill(teams);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String kind = in.readLine(); kind != null; kind = in.readLine()) {
            Flood flood = new Flood(teams, Integer.parseInt(arguments[2]));
            int loops = flood.begin(kind);
            System.out.println("flooding");
            flood.done.reset();
            in.readLine();
            System.out.println(flood.done.sum());
            flood.end(loops);
            System.out.println("closed");
        }
        System.exit(0);
    }

    private static void fill(Teams teams) throws IOException {
        try (LoadClient client = teams.client(Teams.NOISY, 0)) {
            client.createAll(List.of(KEY, KEYS), () -> SMALL).join();
            for (int from = 0; from < LISTED; from += PER_COMMIT) {
                client.createAll(
                                IntStream.range(from, from + PER_COMMIT)
                                        .mapToObj(Flood::key)
                                        .toList(),
                                () -> SMALL)
                        .join();
            }
        }
    }

    private static String key(int number) {
        return KEYS + "/key-" + number;
    }

    /** Starts the flood, and returns the number of running loops. */
    private int begin(String kind) {
        IntStream.range(0, clients.length).mapToObj(this::open).toList().forEach(CompletableFuture::join);
        if (kind.equals("watches")) {
            Arrays.stream(clients)
                    .map(client -> client.watch(KEY, done::increment))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        IntFunction<CompletableFuture<?>> operation = switch (kind) {
            case "writes" -> i -> clients[i].set(key(i % LISTED), SMALL);
            case "values" -> i -> clients[i].set(KEY, LARGE);
            case "lists" -> i -> clients[i].list(KEYS);
            case "watches" -> i -> clients[i].set(KEY, SMALL);
            default ->
                i -> CompletableFuture.runAsync(clients[i]::close, threads)
                        .handle((closed, failure) -> i)
                        .thenCompose(this::open);
        };
        int loops = kind.equals("watches") ? Math.min(WRITERS_OF_WATCHED, clients.length) : clients.length;
        IntStream.range(0, loops).forEach(i -> repeat(i, operation));
        return loops;
    }

    /** Opens a session, which reads one key. */
    private CompletableFuture<?> open(int number) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        clients[number] = isOver ? null : teams.client(Teams.NOISY, number);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    if (clients[number] != null) {
                        clients[number].get(key(0)).join();
                    }
                },
                threads);
    }

    private void repeat(int number, IntFunction<CompletableFuture<?>> operation) {
        if (isOver) {
            ended.release();
            return;
        }
        CompletableFuture<?> _ = operation
                .apply(number)
                .whenCompleteAsync(
                        (response, failure) -> {
                            done.add(failure == null ? 1 : 0);
                            repeat(number, operation);
                        },
                        ForkJoinPool.commonPool());
    }

    private void end(int loops) throws InterruptedException {
        isOver = true;
        if (!ended.tryAcquire(loops, 2, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the flood does not end");
        }
        threads.shutdown();
        LoadClient.closeAll(Arrays.stream(clients).filter(Objects::nonNull).toList());
    }
}
