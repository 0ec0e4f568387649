import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Measures how long writes pause when the leader of three members on loopback gets SIGTERM. One client at each member
 * writes every 10 ms. Arguments: launcher, empty directory, first port, rounds, and "tls" or "plain". With TLS,
 * elections have the timeouts of the Helm chart.
 */
public final class Handover {
    private static final long CALM_MS = 3_000;

    private final String launcher;
    private final Path folder;
    private final int firstPort;
    private final boolean isTls;
    private final Process[] members = new Process[3];

    private Handover(String[] arguments) {
        launcher = arguments[0];
        folder = Path.of(arguments[1]);
        firstPort = Integer.parseInt(arguments[2]);
        isTls = arguments[4].equals("tls");
    }

    public static void main(String[] arguments) throws Exception {
        Handover trial = new Handover(arguments);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
        trial.run(Integer.parseInt(arguments[3]));
        System.exit(0);
    }

    private void run(int rounds) throws Exception {
        if (isTls) {
            new ProcessBuilder(launcher, "certs", "init", "--members=" + list(), "--folder=" + folder.resolve("tls"))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start()
                    .waitFor();
        }
        for (int member = 0; member < members.length; member++) {
            start(member);
        }
        List<Long> all = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            all.add(round(round));
        }
        all.sort(null);
        System.out.printf("longest pause: median %d ms, most %d ms%n", all.get(rounds / 2), all.get(rounds - 1));
    }

    private long round(int round) throws Exception {
        while (!IntStream.range(0, members.length)
                .allMatch(member -> page(member, "readyz").startsWith("ready"))) {
            Thread.sleep(100);
        }
        int leader = IntStream.range(0, members.length)
                .filter(member -> page(member, "metrics").matches("(?s).*\ngrove_raft_leader\\S* 1.*"))
                .findFirst()
                .orElseThrow();
        List<Writer> writers = IntStream.range(0, members.length)
                .mapToObj(member -> new Writer("127.0.0.1:" + port((leader + member) % members.length)))
                .toList();
        writers.forEach(Thread::start);
        Thread.sleep(CALM_MS);
        writers.forEach(writer -> writer.longestNanos.set(0));
        members[leader].destroy();
        members[leader].waitFor();
        Thread.sleep(CALM_MS / 3);
        List<Long> pauses = new ArrayList<>();
        for (Writer writer : writers) {
            pauses.add(writer.finish());
        }
        System.out.printf("%d: %d ms at the leader, %s ms at the others%n", round, pauses.get(0), pauses.subList(1, 3));
        start(leader);
        return pauses.stream().max(Long::compare).orElseThrow();
    }

    private int port(int member) {
        return firstPort + 10 * member;
    }

    private String list() {
        return String.join(
                ",",
                IntStream.range(0, members.length)
                        .mapToObj(m -> "m%d=127.0.0.1:%d:%d:%d".formatted(m, port(m), port(m) + 1, port(m) + 2))
                        .toList());
    }

    private void start(int member) throws IOException {
        String id = "m" + member;
        List<String> command = new ArrayList<>(List.of(
                launcher,
                "server",
                "--member=" + id,
                "--members=" + list(),
                "--data=" + folder.resolve(id),
                "--bootstrap=true",
                "--admin.port=" + (port(member) + 3)));
        if (isTls) {
            Path tls = folder.resolve("tls");
            command.addAll(List.of(
                    "--peer.tls.mode=required",
                    "--peer.tls.certificate.file=" + tls.resolve(id + ".crt"),
                    "--peer.tls.key.file=" + tls.resolve(id + ".key"),
                    "--peer.tls.trust.file=" + tls.resolve("ca.crt"),
                    "--election.timeout.min=1s",
                    "--election.timeout.max=2s"));
        }
        Files.createDirectories(folder);
        members[member] = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(id + ".log").toFile()))
                .start();
    }

    private String page(int member, String path) {
        if (!members[member].isAlive()) {
            throw new IllegalStateException("member m" + member + " has ended; its log is in " + folder);
        }
        try (var in = URI.create("http://127.0.0.1:" + (port(member) + 3) + "/" + path)
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException notReady) {
            return "";
        }
    }

    /** A client that connects to one member first, and learns the other members from it. */
    private static final class Writer extends Thread {
        private final AtomicLong longestNanos = new AtomicLong();
        private final GroveClient client;
        private volatile boolean isOver;

        Writer(String member) {
            client = Grove.connect(ClientConfig.of(member));
            client.set("/", new byte[100]).join();
            setUncaughtExceptionHandler((thread, failure) -> {
                System.err.println("a write has failed: " + failure);
                System.exit(1);
            });
        }

        @Override
        public void run() {
            while (!isOver) {
                long begin = System.nanoTime();
                client.set("/", new byte[100]).join();
                longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
                LockSupport.parkNanos(10_000_000);
            }
        }

        long finish() throws InterruptedException {
            isOver = true;
            join();
            client.close();
            return longestNanos.get() / 1_000_000;
        }
    }
}
