import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.api.internal.net.FreePorts;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * The test that {@code check-move} runs. The arguments are this file's directory, a data directory, and the number of
 * znodes.
 */
public final class MoveCheck {
    private static final List<Integer> SERVERS = List.of(1, 2, 3);
    private static final int SESSION_MS = 30_000;
    private static final int WRITE_EVERY_MS = 10;
    private static final int CONNECT_REQUEST_BYTES = 28;
    private static final int TOPIC_EVERY_MS = 1_000;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Path here;
    private final Path folder;
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, Process> processes = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> load = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong longestGapNanos = new AtomicLong();
    private final AtomicLong longestPauseNanos = new AtomicLong();
    private final AtomicLong topics = new AtomicLong();
    private volatile boolean isStopping;
    /** The time that the servers needed to stop while clients had no service. */
    private long stopsNanos;

    private MoveCheck(Path here, Path folder) {
        this.here = here;
        this.folder = folder;
    }

    public static void main(String[] arguments) throws Exception {
        MoveCheck check = new MoveCheck(Path.of(arguments[0]), Path.of(arguments[1]));
        Runtime.getRuntime().addShutdownHook(new Thread(check::killAll));
        // The threads of the clients would keep the process alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        check.run(Integer.parseInt(arguments[2]));
        System.exit(0);
    }

    private void run(int znodes) throws Exception {
        startZooKeeper();
        startGrove(znodes);
        CuratorFramework holder = curator();
        CuratorFramework rival = curator();
        fill(holder, znodes);
        new InterProcessMutex(holder, "/lock").acquire();
        LeaderLatch leader = new LeaderLatch(holder, "/leader");
        leader.start();
        leader.await();
        LeaderLatch second = new LeaderLatch(rival, "/leader");
        second.start();
        Process kazoo =
                start("kazoo", "/usr/bin/python3", here.resolve("kazoo_move.py").toString(), servers());
        startKafka(holder);
        await("kazoo", () -> holder.checkExists().forPath("/kazoo") != null);
        for (int i = 0; i < SERVERS.size(); i++) {
            load.add(threads.submit(this::write));
        }
        load.add(threads.submit(this::probe));
        String lock = "/lock/" + holder.getChildren().forPath("/lock").get(0);
        List<String> held = List.of(
                lock,
                leader.getOurPath(),
                "/kazoo",
                "/kafka/brokers/ids/1",
                "/kafka/controller",
                "/kafka/controller_epoch");
        List<Stat> before = stats(holder, held);

        move();

        long topicsBefore = topics.get();
        await(
                "new topics",
                () -> topics.get() > topicsBefore + 2 || load.stream().anyMatch(Future::isDone));
        ended.countDown();
        for (Future<?> worker : load) {
            worker.get(PATIENCE_NANOS, TimeUnit.NANOSECONDS);
        }
        require(stats(holder, held).equals(before), "the ephemerals of Curator, kazoo and Kafka are as before");
        require(leader.await(1, TimeUnit.MINUTES) && !second.hasLeadership(), "the leader is the same");
        require(!new InterProcessMutex(rival, "/lock").acquire(100, TimeUnit.MILLISECONDS), "the lock is held");
        holder.setData().forPath("/watched", "moved".getBytes(UTF_8));
        require(kazoo.waitFor(1, TimeUnit.MINUTES) && kazoo.exitValue() == 0, "kazoo has its session and its watch");
        Set<String> missing = new HashSet<>(acknowledged);
        for (String parent : List.of("/load", "/kafka/brokers/topics")) {
            holder.getChildren().forPath(parent).forEach(name -> missing.remove(parent + "/" + name));
        }
        require(missing.isEmpty(), "none of " + acknowledged.size() + " acknowledged writes is missing " + missing);
        System.out.printf(
                "check: with %,d znodes, there was no service for %.2f s, of which the servers needed %.2f s to stop;"
                        + " a Java client waited for %.1f s%n",
                znodes, longestPauseNanos.get() / 1e9, stopsNanos / 1e9, longestGapNanos.get() / 1e9);
    }

    /** Runs {@code grove move}, which stops each server with SIGTERM, as systemd does. */
    private void move() throws Exception {
        String members = SERVERS.stream().map(n -> address("client" + n)).collect(Collectors.joining(","));
        ProcessBuilder builder = new ProcessBuilder(
                grove(),
                "move",
                config(1).toString(),
                "--servers",
                members,
                "--timeout=2m",
                "--stop-command",
                "kill $(printenv PID_$ZOOKEEPER_ID)",
                "--fence-command",
                "\"$LAUNCHER\" move-fence \"$(printenv CONFIG_$ZOOKEEPER_ID)\"");
        builder.environment().put("LAUNCHER", grove());
        for (int n : SERVERS) {
            builder.environment()
                    .put("PID_" + n, "" + processes.get("zookeeper" + n).pid());
            builder.environment().put("CONFIG_" + n, config(n).toString());
        }
        Process command = builder.redirectErrorStream(true).start();
        processes.put("move", command);
        BufferedReader lines = command.inputReader();
        boolean hasSteppedDown = false;
        long stoppingNanos = 0;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            System.out.println("move: " + line);
            isStopping |= line.startsWith("stopping ");
            if (line.startsWith("the switch begins")) {
                stopsNanos = 0;
            } else if (line.startsWith("stopping ")) {
                stoppingNanos = Time.SYSTEM.nanoseconds();
            } else if (line.endsWith(" is not running")) {
                stopsNanos += Time.SYSTEM.nanoseconds() - stoppingNanos;
            }
            hasSteppedDown |= line.contains("the leader stepped down before it answered");
        }
        // The leader checks its quorum once per tick. The check can fall between the stop and the command's marker.
        if (command.waitFor() != 0 && hasSteppedDown) {
            startServers();
            move();
        } else {
            require(command.exitValue() == 0, "the command has let Grove serve");
        }
    }

    private void startZooKeeper() throws IOException {
        String servers = SERVERS.stream()
                .map(n -> "server.%d=%s:%d;%s%n"
                        .formatted(n, address("quorum" + n), port("election" + n), address("zookeeper" + n)))
                .collect(Collectors.joining());
        for (int n : SERVERS) {
            Path data = Files.createDirectory(folder.resolve("zookeeper" + n));
            Files.writeString(data.resolve("myid"), n + "\n");
            Files.writeString(config(n), """
                    dataDir=%s
                    admin.enableServer=false
                    tickTime=2000
                    initLimit=30
                    syncLimit=5
                    %s""".formatted(data, servers));
        }
        startServers();
    }

    private void startServers() throws IOException {
        for (int n : SERVERS) {
            Process old = processes.get("zookeeper" + n);
            if (old == null || !old.isAlive()) {
                java(
                        "zookeeper" + n,
                        System.getProperty("java.class.path"),
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        config(n));
            }
        }
    }

    private void startGrove(int znodes) throws IOException {
        String members = SERVERS.stream()
                .map(n -> "m%d=%s:%d:%d".formatted(n, address("client" + n), port("peer" + n), port("raft" + n)))
                .collect(Collectors.joining(","));
        for (int n : SERVERS) {
            start(
                    "member" + n,
                    "env",
                    "GROVE_HEAP=" + (512 + znodes / 600) + "m",
                    grove(),
                    "server",
                    "--member=m" + n,
                    "--members=" + members,
                    "--bootstrap=true",
                    "--listen.host=127.0.0.1",
                    "--data=" + folder.resolve("member" + n),
                    "--admin.port=" + port("admin" + n),
                    "--zookeeper.port=" + port("zookeeper" + n),
                    "--zookeeper.ports.after.move=true");
        }
    }

    /** Starts one broker with its default session timeout of 18 s, a producer, and a client that creates topics. */
    private void startKafka(CuratorFramework client) throws Exception {
        Path settings = Files.writeString(folder.resolve("kafka.properties"), """
                broker.id=1
                listeners=PLAINTEXT://%s
                log.dirs=%s
                zookeeper.connect=%s/kafka
                """.formatted(
                        address("kafka"), folder.resolve("broker"), servers()));
        java("kafka", Files.readString(folder.resolve("kafka")), "kafka.Kafka", settings);
        await("Kafka", () -> client.checkExists().forPath("/kafka/controller") != null);
        Map<String, Object> broker = Map.of("bootstrap.servers", address("kafka"));
        load.add(threads.submit(() -> {
            try (Admin admin = Admin.create(broker)) {
                while (!ended.await(TOPIC_EVERY_MS, TimeUnit.MILLISECONDS)) {
                    createTopic(admin, "topic" + Time.SYSTEM.nanoseconds());
                }
            }
            return null;
        }));
        load.add(threads.submit(() -> {
            try (var producer = new KafkaProducer<>(broker, new StringSerializer(), new StringSerializer())) {
                for (long offset = 0; !ended.await(WRITE_EVERY_MS, TimeUnit.MILLISECONDS); offset++) {
                    if (producer.send(new ProducerRecord<>("load", "message"))
                                    .get()
                                    .offset()
                            != offset) {
                        throw new IllegalStateException("Kafka has lost or doubled a message");
                    }
                }
            }
            return null;
        }));
        await("a topic", () -> topics.get() > 0);
    }

    private void createTopic(Admin admin, String name) throws InterruptedException {
        try {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            acknowledged.add("/kafka/brokers/topics/" + name);
            topics.incrementAndGet();
        } catch (ExecutionException unknown) {
            // The broker retries a create whose response was lost, and then finds that the topic exists.
        }
    }

    /**
     * Writes continuously with a plain ZooKeeper client, and records the longest wait once ZooKeeper's shutdown has
     * begun.
     */
    @SuppressWarnings("try") // ZooKeeper.close() may throw InterruptedException.
    private Void write() throws Exception {
        try (ZooKeeper client = new ZooKeeper(servers(), SESSION_MS, event -> {})) {
            long lastNanos = Time.SYSTEM.nanoseconds();
            while (!ended.await(WRITE_EVERY_MS, TimeUnit.MILLISECONDS) || Time.SYSTEM.nanoseconds() - lastNanos > 1e9) {
                try {
                    acknowledged.add(
                            client.create("/load/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));
                    longestGapNanos.accumulateAndGet(isStopping ? Time.SYSTEM.nanoseconds() - lastNanos : 0, Math::max);
                    lastNanos = Time.SYSTEM.nanoseconds();
                } catch (KeeperException.ConnectionLossException unknown) {
                    // The znode may or may not have been created.
                }
            }
        }
        return null;
    }

    /**
     * Records the longest time in which no server committed a write. It opens sessions, which are writes, at each port
     * in turn. Unlike ZooKeeper's client, it does not back off after a failure.
     */
    private Void probe() throws InterruptedException {
        long lastNanos = Time.SYSTEM.nanoseconds();
        for (int turn = 0; !ended.await(WRITE_EVERY_MS, TimeUnit.MILLISECONDS); turn++) {
            if (opensSession(SERVERS.get(turn % SERVERS.size()))) {
                longestPauseNanos.accumulateAndGet(isStopping ? Time.SYSTEM.nanoseconds() - lastNanos : 0, Math::max);
                lastNanos = Time.SYSTEM.nanoseconds();
            }
        }
        return null;
    }

    private boolean opensSession(int server) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port("zookeeper" + server))) {
            socket.setSoTimeout(SESSION_MS);
            // Zeros ask for a new session with the shortest timeout.
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + CONNECT_REQUEST_BYTES)
                            .putInt(CONNECT_REQUEST_BYTES)
                            .array());
            DataInputStream response = new DataInputStream(socket.getInputStream());
            response.skipNBytes(3 * Integer.BYTES); // The length, the protocol version and the timeout.
            return response.readLong() != 0;
        } catch (IOException noService) {
            return false;
        }
    }

    private static void fill(CuratorFramework client, int znodes) throws Exception {
        for (String path : List.of("/load", "/watched", "/fill")) {
            client.create().forPath(path);
        }
        for (int done = 0; done < znodes; done += 1_000) {
            Op create = Op.create(
                    client.create().forPath("/fill/" + done) + "/n-",
                    new byte[100],
                    Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT_SEQUENTIAL);
            client.getZookeeperClient()
                    .getZooKeeper()
                    .multi(Collections.nCopies(Math.min(1_000, znodes - done), create));
        }
    }

    private static List<Stat> stats(CuratorFramework client, List<String> paths) throws Exception {
        List<Stat> stats = new ArrayList<>();
        for (String path : paths) {
            Stat stat = new Stat();
            client.getData().storingStatIn(stat).forPath(path);
            stats.add(stat);
        }
        return stats;
    }

    private CuratorFramework curator() throws InterruptedException {
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(servers(), SESSION_MS, SESSION_MS, new RetryForever(100));
        client.start();
        require(client.blockUntilConnected(5, TimeUnit.MINUTES), "Curator has connected");
        return client;
    }

    private void java(String name, String classPath, String main, Path settings) throws IOException {
        start(name, "java", "-Xmx1g", "-XX:TieredStopAtLevel=1", "-cp", classPath, main, settings.toString());
    }

    private Process start(String name, String... command) throws IOException {
        ProcessBuilder.Redirect log =
                ProcessBuilder.Redirect.appendTo(folder.resolve(name + ".log").toFile());
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log)
                .start();
        processes.put(name, process);
        return process;
    }

    private void killAll() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        processes.values().forEach(process -> process.onExit().join());
    }

    private String grove() {
        return here.resolve("../../grove").toString();
    }

    private Path config(int server) {
        return folder.resolve("zoo" + server + ".cfg");
    }

    private synchronized String servers() {
        return SERVERS.stream().map(n -> address("zookeeper" + n)).collect(Collectors.joining(","));
    }

    private String address(String name) {
        return "127.0.0.1:" + port(name);
    }

    private synchronized int port(String name) {
        return ports.computeIfAbsent(name, _ -> FreePorts.next());
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long beganNanos = Time.SYSTEM.nanoseconds();
        while (!condition.call()) {
            if (ended.await(100, TimeUnit.MILLISECONDS) || Time.SYSTEM.nanoseconds() - beganNanos > PATIENCE_NANOS) {
                throw new IllegalStateException("waited in vain for " + what);
            }
        }
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalStateException("it is not true that " + what);
        }
        System.out.println("check: " + what);
    }
}
