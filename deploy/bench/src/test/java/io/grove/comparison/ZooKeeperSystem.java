package io.grove.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.watch.IWatchManager;
import org.apache.zookeeper.server.watch.WatchManager;
import org.apache.zookeeper.server.watch.WatchManagerOptimized;

/** Apache ZooKeeper with the settings of its sample configuration, and its own client. */
final class ZooKeeperSystem implements ComparedSystem {
    private static final int SESSION_TIMEOUT_MS = 10_000;
    private static final int RESPONSE_MS = 1_000;

    private final Path directory;
    private final Processes processes;
    private final List<Integer> ports;
    private final JvmTerms terms;
    private final Hosts hosts;
    private final Class<? extends IWatchManager> watchManager;

    ZooKeeperSystem(Path directory, JvmTerms terms, Hosts hosts) throws IOException {
        this(directory, terms, hosts, WatchManager.class);
    }

    private ZooKeeperSystem(Path directory, JvmTerms terms, Hosts hosts, Class<? extends IWatchManager> watchManager)
            throws IOException {
        this.watchManager = watchManager;
        this.directory = Files.createDirectories(directory);
        this.terms = terms;
        this.hosts = hosts;
        processes = new Processes(directory, hosts.environment());
        ports = Processes.freePorts(3 * memberIds().size());
        for (int i = 0; i < memberIds().size(); i++) {
            define(i);
        }
    }

    /** With the watch manager that stores watchers in bit sets. It does not support persistent watches. */
    static ZooKeeperSystem withOptimizedWatches(Path directory, JvmTerms terms) throws IOException {
        return new ZooKeeperSystem(directory, terms, Hosts.LOOPBACK, WatchManagerOptimized.class);
    }

    private void define(int i) throws IOException {
        Path data = Files.createDirectories(data(memberIds().get(i)));
        Files.writeString(data.resolve("myid"), Integer.toString(i + 1));
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "dataDir=" + data,
                "clientPortAddress=" + hosts.address(i),
                "clientPort=" + ports.get(i),
                "maxClientCnxns=0",
                "admin.enableServer=false",
                "4lw.commands.whitelist=srvr,conf"));
        int size = memberIds().size();
        for (int j = 0; j < size; j++) {
            lines.add("server." + (j + 1) + "=" + hosts.address(j) + ":" + ports.get(size + j) + ":"
                    + ports.get(2 * size + j));
        }
        Path file = Files.write(directory.resolve("zoo" + i + ".cfg"), lines);
        processes.define(
                memberIds().get(i),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms" + terms.heap(),
                        "-Xmx" + terms.heap(),
                        // ZooKeeper's start script also ends a member whose heap is exhausted.
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Dzookeeper.snapCount=" + terms.snapshotEntries(),
                        "-Dzookeeper.watchManagerName=" + watchManager.getName(),
                        "-Dlogback.configurationFile=none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        file.toString()));
    }

    @Override
    public String name() {
        return "ZooKeeper " + Version.getVersion() + (watchManager == WatchManager.class ? "" : ", optimized");
    }

    @Override
    public List<String> memberIds() {
        return hosts.members();
    }

    @Override
    public void start() throws Exception {
        for (String member : memberIds()) {
            processes.start(member);
        }
    }

    @Override
    public void awaitReady(Deadline deadline) throws Exception {
        deadline.await(
                "all of ZooKeeper",
                () -> IntStream.range(0, memberIds().size()).allMatch(i -> mode(i).isPresent())
                        && indexOfLeader() >= 0);
    }

    @Override
    public boolean isReady(String member) {
        return mode(memberIds().indexOf(member)).isPresent();
    }

    @Override
    public String leader() {
        return memberIds().get(indexOfLeader());
    }

    private int indexOfLeader() {
        return IntStream.range(0, memberIds().size())
                .filter(i -> mode(i).filter("leader"::equals).isPresent())
                .findFirst()
                .orElse(-1);
    }

    /** The highest epoch that a member reports, in the upper half of its zxid; zero if none serves. */
    long epoch() {
        return IntStream.range(0, memberIds().size())
                .boxed()
                .flatMap(i -> ask(i, "srvr").stream())
                .filter(line -> line.startsWith("Zxid: "))
                .mapToLong(line -> Long.decode(line.substring("Zxid: ".length())) >>> Integer.SIZE)
                .max()
                .orElse(0);
    }

    /** The mode that a member reports; empty while it does not serve. */
    private Optional<String> mode(int i) {
        return ask(i, "srvr").stream()
                .filter(line -> line.startsWith("Mode: "))
                .map(line -> line.substring("Mode: ".length()))
                .findFirst();
    }

    /** Returns a member's response to a four-letter command, as lines; empty if the member does not respond. */
    private List<String> ask(int i, String command) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(hosts.address(i), ports.get(i)), RESPONSE_MS);
            socket.setSoTimeout(RESPONSE_MS);
            socket.getOutputStream().write(command.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    @Override
    public int voters() {
        return (int) ask(0, "conf").stream()
                .filter(line -> line.matches("server\\.\\d+=.*:participant.*"))
                .count();
    }

    @Override
    public String address(String member) {
        return hosts.address(member) + ":" + ports.get(memberIds().indexOf(member));
    }

    @Override
    public ClientLibrary library() {
        return ClientLibrary.ZOOKEEPER;
    }

    static LoadClient loadClientAt(String address) throws IOException {
        return new ZooKeeperLoad(new ZooKeeper(address, SESSION_TIMEOUT_MS, event -> {}));
    }

    @Override
    public ChildProcess process(String member) {
        return processes.process(member);
    }

    @Override
    public Path data(String member) {
        return directory.resolve("data-" + member);
    }

    @Override
    public void restart(String member) throws Exception {
        processes.start(member);
    }

    @Override
    public Writer writer(int number) throws Exception {
        String addresses = memberIds().stream().map(this::address).collect(Collectors.joining(","));
        ZooKeeper client = new ZooKeeper(addresses, SESSION_TIMEOUT_MS, event -> {});
        String path = "/w" + number;
        Deadline deadline = Deadline.after(java.time.Duration.ofSeconds(30));
        deadline.awaitValue("a connection", () -> {
            try {
                return Optional.of(
                        client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            } catch (KeeperException | InterruptedException e) {
                return Optional.empty();
            }
        });
        return new Writer() {
            @Override
            public void write(long value) throws Exception {
                while (true) {
                    try {
                        client.setData(path, Long.toString(value).getBytes(UTF_8), -1);
                        return;
                    } catch (KeeperException.ConnectionLossException e) {
                        // Retries: the client reports a connection loss for each request in flight, and reconnects
                        // automatically.
                    }
                }
            }

            @Override
            public void close() {
                try {
                    client.close();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        };
    }

    @Override
    public void close() {
        processes.close();
    }
}
