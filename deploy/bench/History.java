import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.MemberStatus;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Measures what the history costs and how fast it is read. Arguments: launcher, directory, and one of "rates ROUNDS",
 * "fill MINUTES" and "show COUNT". docs/operate/history.md has the method.
 */
public final class History {
    private static final int ZNODES = 1_000_000;
    private static final int OUTSTANDING = 256;
    private static final int WARMUP_ROUNDS = 30;
    private static final long TURN_NANOS = 1_000_000_000;

    private History() {}

    public static void main(String[] arguments) throws Exception {
        Launcher launcher = new Launcher(Path.of(arguments[0]));
        Path folder = Path.of(arguments[1]).toAbsolutePath();
        int number = Integer.parseInt(arguments[3]);
        if (arguments[2].equals("rates")) {
            try (LocalEnsemble on = start(launcher, folder.resolve("on"), 3, "--history.age.max=24h");
                    LocalEnsemble off = start(launcher, folder.resolve("off"), 3, "--history.age.max=0")) {
                rates(List.of(on, off), number);
            }
        } else {
            try (LocalEnsemble member = start(launcher, folder, 1, "--history.disk.bytes.max=4GiB")) {
                if (arguments[2].equals("fill")) {
                    fill(member, number);
                } else {
                    show(member, launcher, number);
                }
            }
        }
        System.exit(0);
    }

    private static LocalEnsemble start(Launcher launcher, Path folder, int size, String flag) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(Files.createDirectories(folder), size);
        LocalEnsemble ensemble = LocalEnsemble.at(layout, launcher, List.of(flag));
        ensemble.startAll();
        ensemble.awaitStart(System.err::println);
        return ensemble;
    }

    private static GroveClient connect(LocalEnsemble ensemble, String id) {
        return Grove.connect(ClientConfig.of(List.of(ensemble.layout().clientAddress(id)))
                .withLearnMembers(false)
                .withSessionTimeout(Duration.ofSeconds(30)));
    }

    /** Random bytes, which no snapshot compresses. */
    private static byte[] value() {
        byte[] value = new byte[100];
        ThreadLocalRandom.current().nextBytes(value);
        return value;
    }

    private static String path(int znode) {
        return "/" + znode % 1_000 + (znode < 1_000 ? "" : "/" + znode);
    }

    /** Sends numbered requests while the condition holds, and returns their count when all have completed. */
    private static int send(IntPredicate continues, IntFunction<CompletableFuture<?>> request) {
        Semaphore room = new Semaphore(OUTSTANDING);
        int sent = 0;
        while (continues.test(sent)) {
            room.acquireUninterruptibly();
            var _ = request.apply(sent++).whenComplete((answer, failure) -> {
                if (failure != null) {
                    System.err.println("a request has failed: " + failure);
                    System.exit(1);
                }
                room.release();
            });
        }
        room.acquireUninterruptibly(OUTSTANDING);
        return sent;
    }

    private static void rates(List<LocalEnsemble> sides, int rounds) {
        List<GroveClient> clients = sides.stream()
                .map(side -> connect(side, side.leader().orElseThrow()))
                .toList();
        clients.forEach(client -> send(i -> i < 1_000, i -> client.create(path(i), value())));
        double[][] rates = new double[2][rounds];
        double[] cpuMicros = new double[2];
        for (int round = -WARMUP_ROUNDS; round < rounds; round++) {
            // Measures with history on, off, off, on, so that drift in the machine's speed favours neither setting.
            for (int side : round % 2 == 0 ? new int[] {0, 1} : new int[] {1, 0}) {
                long cpuBefore = cpuNanos(sides.get(side));
                long begin = System.nanoTime();
                int done = send(
                        i -> System.nanoTime() - begin < TURN_NANOS,
                        i -> clients.get(side).set(path(i % 1_000), value()));
                if (round >= 0) {
                    rates[side][round] = done * 1e9 / (System.nanoTime() - begin);
                    cpuMicros[side] += (cpuNanos(sides.get(side)) - cpuBefore) / 1e3 / done / rounds;
                }
            }
        }
        double[] ratios = IntStream.range(0, rounds)
                .mapToDouble(i -> rates[0][i] / rates[1][i])
                .sorted()
                .toArray();
        double on = Arrays.stream(rates[0]).average().orElseThrow();
        double off = Arrays.stream(rates[1]).average().orElseThrow();
        System.out.printf(
                "set: %.3f of the mean rate (pairs: quartiles %.2f, %.2f, %.2f); on %,.0f/s with %.1f"
                        + " us of the members'" + " CPU each; off %,.0f/s with %.1f us%n",
                on / off,
                ratios[rounds / 4],
                ratios[rounds / 2],
                ratios[3 * rounds / 4],
                on,
                cpuMicros[0],
                off,
                cpuMicros[1]);
        sides.forEach(side -> System.out.println(status(side).history()));
    }

    private static long cpuNanos(LocalEnsemble ensemble) {
        return ensemble.statuses().values().stream()
                .mapToLong(status -> status.usage().cpuTime().toNanos())
                .sum();
    }

    private static MemberStatus status(LocalEnsemble ensemble) {
        return ensemble.statuses().values().iterator().next();
    }

    private static void fill(LocalEnsemble member, int minutes) {
        try (GroveClient client = connect(member, member.layout().ids().get(0))) {
            send(i -> i < ZNODES, i -> client.create(path(i), value()));
            long begin = System.nanoTime();
            send(i -> i < minutes * 60_000, i -> {
                LockSupport.parkNanos(begin + i * 1_000_000L - System.nanoTime());
                return client.set(path(ThreadLocalRandom.current().nextInt(ZNODES)), value());
            });
        }
        System.out.println(status(member).history());
    }

    private static void show(LocalEnsemble member, Launcher launcher, int count) throws Exception {
        long last = status(member).state().zxid();
        List<Double> seconds = new ArrayList<>();
        for (long zxid : new Random(1).longs(count, ZNODES + 100, last).toArray()) {
            String servers = "--servers=" + member.layout().clientAddresses();
            long begin = System.nanoTime();
            Process show = launcher.command(List.of("history", "show", "/7", "--at=" + zxid, servers))
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            if (show.waitFor() != 0) {
                throw new IllegalStateException("zxid " + zxid + " was not shown");
            }
            seconds.add((System.nanoTime() - begin) / 1e9);
        }
        seconds.sort(null);
        System.out.printf(
                "show: median %.1f s, longest %.1f s; %s%n",
                seconds.get(count / 2), seconds.get(count - 1), status(member).history());
    }
}
