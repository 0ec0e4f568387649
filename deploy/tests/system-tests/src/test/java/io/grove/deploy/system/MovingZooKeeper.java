package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.api.internal.net.FreePorts;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Three ZooKeeper processes, three members that will take over their client ports, and one client per port that holds
 * an ephemeral and writes continuously.
 */
final class MovingZooKeeper implements AutoCloseable {
    /** The IDs of the ZooKeeper servers. Server 200 is included because its sessions have negative IDs. */
    static final List<Integer> SERVERS = List.of(1, 2, 200);

    private static final int SESSION_MS = 120_000;

    private final Path directory;
    private final LocalEnsemble grove;
    private final Map<Integer, ChildProcess> servers = new HashMap<>();
    private final List<ZooKeeper> clients = new ArrayList<>();
    private final List<Thread> writers = new ArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<ChildProcess> commands = new ArrayList<>();
    private volatile boolean isWriting = true;

    MovingZooKeeper(Path directory) throws Exception {
        this.directory = directory;
        grove = LocalEnsemble.at(
                EnsembleLayout.atFreePorts(directory.resolve("grove"), 3),
                Distribution.launcher(),
                List.of("--zookeeper.ports.after.move=true"));
        String lines = SERVERS.stream()
                .map(server -> "server.%d=127.0.0.1:%d:%d%n".formatted(server, FreePorts.next(), FreePorts.next()))
                .collect(Collectors.joining());
        for (int server : SERVERS) {
            Files.writeString(Files.createDirectory(data(server)).resolve("myid"), server + "\n");
            Files.writeString(config(server), """
                    dataDir=%s
                    clientPort=%d
                    clientPortAddress=127.0.0.1
                    admin.enableServer=false
                    tickTime=6000
                    initLimit=10
                    syncLimit=5
                    snapCount=2000
                    %s""".formatted(data(server), port(server), lines));
        }
    }

    /** Starts everything, and creates this many thousand filler znodes. */
    void start(int thousands) throws Exception {
        grove.startAll();
        for (int server : SERVERS) {
            startServer(server);
        }
        awaitLeader();
        for (int server : SERVERS) {
            ZooKeeper client = new ZooKeeper("127.0.0.1:" + port(server), SESSION_MS, event -> {});
            clients.add(client);
            Distribution.longDeadline()
                    .await("a session", () -> client.getState().isConnected());
            client.create("/held" + server, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }
        clients.get(0).create("/load", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int i = 0; i < thousands; i++) {
            clients.get(0)
                    .multi(Collections.nCopies(
                            1_000,
                            Op.create("/fill", new byte[100], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)));
        }
        clients.forEach(client -> writers.add(new Thread(() -> write(client))));
        writers.forEach(Thread::start);
        grove.awaitLeader(Distribution.longDeadline());
    }

    private void write(ZooKeeper client) {
        while (isWriting && client.getState().isAlive()) {
            try {
                acknowledged.add(
                        client.create("/load/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));
            } catch (KeeperException unknown) {
                // The outcome is unknown: the znode may or may not exist.
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    LocalEnsemble grove() {
        return grove;
    }

    Path data(int server) {
        return directory.resolve("data" + server);
    }

    private Path config(int server) {
        return directory.resolve("zoo" + server + ".cfg");
    }

    private int port(int server) {
        return grove.layout().members().get(SERVERS.indexOf(server)).zookeeper();
    }

    void startServer(int server) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                java,
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                config(server).toString());
        servers.put(server, ChildProcess.start("zookeeper" + server, builder, directory));
        Files.writeString(
                directory.resolve("zookeeper" + server + ".pid"), server(server).pid() + "\n");
    }

    /** Starts the servers that are not running, and waits until all serve. */
    void restartStoppedServers() throws Exception {
        for (int server : SERVERS) {
            if (!server(server).isAlive()) {
                startServer(server);
            }
        }
        awaitLeader();
    }

    ChildProcess server(int server) {
        return servers.get(server);
    }

    /**
     * Waits until all running servers serve. A leader that has lost its quorum still reports itself as leader for one
     * tick.
     */
    int awaitLeader() throws Exception {
        return Distribution.longDeadline().awaitValue("a leader of ZooKeeper", () -> {
            List<Integer> running =
                    SERVERS.stream().filter(server -> server(server).isAlive()).toList();
            boolean isServing =
                    running.stream().allMatch(server -> report(server).contains("Mode: "));
            List<Integer> leaders = running.stream()
                    .filter(server -> report(server).contains("Mode: leader"))
                    .toList();
            return isServing && leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
        });
    }

    /** The server's response to {@code srvr}, or empty if its port is closed. */
    String report(int server) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(server))) {
            socket.setSoTimeout(SESSION_MS);
            socket.getOutputStream().write("srvr".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException closed) {
            return "";
        }
    }

    List<Integer> followersOf(int leader) {
        return SERVERS.stream().filter(server -> server != leader).toList();
    }

    /** Starts {@code grove move} with the configuration of the first server, and these further arguments. */
    Run move(String... more) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "move", config(1).toString(), "--servers", grove.layout().clientAddresses(), "--timeout=60s"));
        arguments.addAll(List.of(more));
        arguments.add("--fence-command=" + fenceCommand());
        String name = "move" + commands.size();
        commands.add(ChildProcess.start(name, Distribution.launcher().command(arguments), directory));
        return new Run(commands.get(commands.size() - 1), directory.resolve(name + ".err"));
    }

    private String fenceCommand() {
        return Distribution.launcher().command(List.of("move-fence")).command().stream()
                        .map(word -> "'" + word + "' ")
                        .collect(Collectors.joining())
                + "'" + directory + "'/zoo$ZOOKEEPER_ID.cfg";
    }

    /** One run of {@code grove move}. */
    record Run(ChildProcess process, Path progress) {
        String output() {
            try {
                return Files.readString(progress);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Waits until the command prints this text or exits. Returns whether it printed the text. */
        boolean awaitOrEnd(String words) throws Exception {
            Distribution.longDeadline().await(words, () -> output().contains(words) || !process.isAlive());
            return output().contains(words);
        }

        void await(String words) throws Exception {
            assertThat(awaitOrEnd(words)).as(output()).isTrue();
        }

        int exitCode() throws InterruptedException {
            assertThat(process.awaitExit(Distribution.longDeadline()))
                    .as(output())
                    .isTrue();
            return process.exitCode();
        }
    }

    /** Waits until the clients have written some more. */
    void awaitWrites() throws Exception {
        int before = acknowledged.size();
        Distribution.longDeadline().await("writes", () -> acknowledged.size() > before + 100);
    }

    /** Asserts that the clients kept their sessions and all their writes, and that ZooKeeper is fenced. */
    void assertMoved() throws Exception {
        for (int server : SERVERS) {
            assertThat(server(server).isAlive()).isFalse();
        }
        awaitWrites();
        isWriting = false;
        for (int i = 0; i < clients.size(); i++) {
            writers.get(i).join();
            ZooKeeper client = clients.get(i);
            Distribution.longDeadline().await("a connection", () -> client.getState() != ZooKeeper.States.CONNECTING);
            assertThat(client.exists("/held" + SERVERS.get(i), false).getEphemeralOwner())
                    .isEqualTo(client.getSessionId());
        }
        try (GroveClient reader = Grove.connect(ClientConfig.of(grove.layout().clientAddresses()))) {
            reader.blocking().sync();
            Set<String> missing = new HashSet<>(acknowledged);
            reader.blocking().children("/load").forEach(name -> missing.remove("/load/" + name));
            assertThat(missing).isEmpty();
        }
        startServer(2);
        assertThat(server(2).awaitExit(Distribution.longDeadline())).isTrue();
    }

    @Override
    public void close() {
        isWriting = false;
        try (grove) {
            for (ChildProcess process :
                    Stream.concat(commands.stream(), servers.values().stream()).toList()) {
                process.kill();
            }
            for (ZooKeeper client : clients) {
                client.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
