package io.grove.server.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.access.Administrators;
import io.grove.api.internal.health.InitialMembers;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Role;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.GroveServer;
import io.grove.server.MemberEnd;
import io.grove.server.ServerStartException;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.Setting;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Complete members that run in this process, on loopback with temporary directories, driven by raw gRPC stubs. */
public final class TestEnsemble implements AutoCloseable {
    /** A timeout that is longer than anything here takes, even on a busy machine. */
    public static final Duration LONG = Duration.ofSeconds(60);

    /** The setting with which tests on loopback may change the policy without credentials. */
    public static final String ANYONE_MAY_NAME = "--first.administrator=ip:127.0.0.1";

    private final Path directory;
    private final List<String> extraFlags;
    private final List<String> ids;
    private final Map<String, List<Integer>> ports = new TreeMap<>();
    private final Map<String, GroveServer> servers = new TreeMap<>();
    private final Map<String, ManagedChannel> channels = new TreeMap<>();
    private final Map<String, MemberEnd> ends = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    private TestEnsemble(Path directory, int size, List<String> extraFlags) {
        this.directory = directory;
        this.extraFlags = extraFlags;
        this.ids = IntStream.rangeClosed(1, size).mapToObj(i -> "m" + i).toList();
        ids.forEach(id -> ports.put(id, freePorts()));
    }

    /** The client, peer, Raft and ZooKeeper ports. */
    private static List<Integer> freePorts() {
        return List.of(FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next());
    }

    /** Starts {@code size} members and waits until all are ready. */
    public static TestEnsemble start(Path directory, int size, String... extraFlags) throws ServerStartException {
        TestEnsemble ensemble = new TestEnsemble(directory, size, List.of(extraFlags));
        for (String id : ensemble.ids) {
            ensemble.startMember(id);
        }
        ensemble.awaitReady();
        return ensemble;
    }

    /** Creates an ensemble of {@code size} members without starting any. */
    public static TestEnsemble of(Path directory, int size, String... extraFlags) {
        return new TestEnsemble(directory, size, List.of(extraFlags));
    }

    /** Starts one member of a freshly bootstrapped ensemble of {@code size} members; the other members stay down. */
    public static TestEnsemble startOneOf(Path directory, int size, String... extraFlags) throws ServerStartException {
        TestEnsemble ensemble = new TestEnsemble(directory, size, List.of(extraFlags));
        String id = ensemble.ids.get(0);
        String initialMembers = ensemble.ids.stream()
                .map(member -> member + "=127.0.0.1:" + ensemble.raftPort(member) + "/" + ensemble.peerAddress(member)
                        + "/127.0.0.1:" + ensemble.clientPort(member))
                .collect(Collectors.joining(","));
        // The file that identifies a data directory's member, in the format of the first release.
        String marker = "format=1\ncluster=test\nmember=" + id + "\ngroup=" + new UUID(0, 1) + "\nfounders="
                + initialMembers + "\nstate=new\n";
        try {
            Files.writeString(Files.createDirectories(ensemble.directory(id)).resolve("grove.member"), marker);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ensemble.startMember(id);
        return ensemble;
    }

    /** The flags of one member. */
    public List<String> flags(String id) {
        return withBootstrap(flags(id, ids));
    }

    private List<String> flags(String id, List<String> listed) {
        String members = listed.stream()
                .map(member -> member + "=127.0.0.1:"
                        + ports.get(member).stream()
                                .limit(3)
                                .map(String::valueOf)
                                .collect(Collectors.joining(":")))
                .collect(Collectors.joining(","));
        List<String> flags = new ArrayList<>(List.of(
                "--cluster=test",
                "--member=" + id,
                "--members=" + members,
                "--data=" + directory.resolve(id),
                "--listen.host=127.0.0.1",
                "--zookeeper.port=" + zookeeperPort(id),
                "--session.timeout.min=500ms",
                "--tick=50ms",
                "--container.empty.max=50ms"));
        flags.addAll(extraFlags);
        if (extraFlags.stream().noneMatch(flag -> flag.startsWith("--admin.port="))) {
            flags.add("--admin.port=0");
        }
        return flags;
    }

    /** Starts a new member that contacts these seeds to join, and waits to be added. */
    public void joinMember(String id, String... seeds) throws ServerStartException {
        joinMemberOf("test", id, seeds);
    }

    /** Like {@link #joinMember}, with this cluster name in the new member's settings. */
    public void joinMemberOf(String cluster, String id, String... seeds) throws ServerStartException {
        ports.computeIfAbsent(id, fresh -> freePorts());
        List<String> known = new ArrayList<>(List.of(seeds));
        known.add(id);
        List<String> flags = new ArrayList<>(flags(id, known));
        flags.remove("--cluster=test");
        flags.add("--cluster=" + cluster);
        flags.add("--join=true");
        start(id, flags);
    }

    /** Restarts a member that joined later, with the initial members in its settings. */
    public void startJoinedMember(String id, String moreFlag) throws ServerStartException {
        List<String> known = new ArrayList<>(ids);
        known.add(id);
        List<String> flags = new ArrayList<>(flags(id, known));
        flags.add(moreFlag);
        start(id, flags);
    }

    /** The file with a running member's operator secret. */
    public Path operatorFile(String id) {
        return directory(id).resolve(Administrators.OPERATOR_FILE);
    }

    /** A member's peer address, on loopback. */
    public String peerAddress(String id) {
        return "127.0.0.1:" + peerPort(id);
    }

    /** A member's port for peer traffic other than Raft. */
    public int peerPort(String id) {
        return ports.get(id).get(1);
    }

    /** A member's Raft port. */
    public int raftPort(String id) {
        return ports.get(id).get(2);
    }

    /** Waits for a member's expected exit, and removes the member so that the exit is not reported as a failure. */
    public void awaitEnd(String id) {
        await().atMost(LONG)
                .until(() ->
                        ends.containsKey(id) && failures.remove(ends.get(id).reason()));
        servers.remove(id).close();
    }

    /** How a member exited on its own. */
    public MemberEnd end(String id) {
        return ends.get(id);
    }

    /** Starts a stopped member; the given flags override its usual flags. */
    public void startMember(String id, String... moreFlags) throws ServerStartException {
        List<String> flags = new ArrayList<>(flags(id, ids));
        for (String flag : moreFlags) {
            flags.removeIf(usual -> usual.startsWith(flag.replaceFirst("=.*", "=")));
        }
        flags.addAll(List.of(moreFlags));
        start(id, flags);
    }

    /** Starts a member that is stopped, with the default value of a setting that tests usually change. */
    public void startMemberWithDefault(String id, Setting<?> setting) throws ServerStartException {
        List<String> flags = new ArrayList<>(flags(id, ids));
        flags.removeIf(usual -> usual.startsWith("--" + setting.key() + "="));
        start(id, flags);
    }

    /** Lets the initial members create the ensemble without {@code grove init}, unless the test decides otherwise. */
    public static List<String> withBootstrap(List<String> flags) {
        boolean mayBegin = flags.stream()
                .noneMatch(flag -> flag.startsWith("--bootstrap=")
                        || flag.equals("--join=true")
                        || (flag.startsWith("--members=") && !InitialMembers.isValidCount(flag.split(",", -1).length)));
        List<String> all = new ArrayList<>(flags);
        if (mayBegin) {
            all.add("--bootstrap=true");
        }
        return all;
    }

    private void start(String id, List<String> flags) throws ServerStartException {
        ends.remove(id);
        try {
            GroveServer server =
                    new GroveServer(ConfigLoader.load(withBootstrap(flags)).config(), end -> {
                        ends.put(id, end);
                        failures.add(end.reason());
                    });
            server.start();
            servers.put(id, server);
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    /** Stops a member. */
    public void stopMember(String id) {
        servers.remove(id).close();
    }

    /** The data directory of a member. */
    public Path directory(String id) {
        return directory.resolve(id);
    }

    /** A running member. */
    public GroveServer server(String id) {
        return servers.get(id);
    }

    /** Where a member listens for clients, on loopback. */
    public int clientPort(String id) {
        return ports.get(id).get(0);
    }

    /** Where a member listens for ZooKeeper clients, on loopback. */
    public int zookeeperPort(String id) {
        return ports.get(id).get(3);
    }

    /** The cached plaintext channel to a member. */
    public ManagedChannel channel(String id) {
        return channels.computeIfAbsent(
                id,
                member -> NettyChannelBuilder.forAddress("127.0.0.1", clientPort(member))
                        .usePlaintext()
                        .build());
    }

    /** The status that a member reports. */
    public GetStatusResponse status(String id) {
        return ClusterServiceGrpc.newBlockingStub(channel(id)).getStatus(GetStatusRequest.getDefaultInstance());
    }

    /** IDs of the running members. */
    public List<String> running() {
        return List.copyOf(servers.keySet());
    }

    /** Waits until all running members are ready. */
    public void awaitReady() {
        await().atMost(LONG).until(() -> servers.values().stream().allMatch(GroveServer::isReady));
    }

    /**
     * Waits until the ensemble has finished its startup writes: the membership, and each member's two internal
     * sessions.
     */
    public void awaitConfig() {
        GetRequest config = GetRequest.newBuilder().setPath("/zookeeper/config").build();
        await().atMost(LONG)
                .until(() -> running().stream()
                        .allMatch(id -> !TreeServiceGrpc.newBlockingStub(channel(id))
                                .get(config)
                                .getData()
                                .isEmpty()));
        DeleteRequest rejected =
                DeleteRequest.newBuilder().setPath("/does-not-exist").build();
        for (String id : running()) {
            // Send a sessionless write that fails harmlessly: it completes only once the member's second internal
            // session is open.
            assertThatThrownBy(
                            () -> TreeServiceGrpc.newBlockingStub(channel(id)).delete(rejected))
                    .hasMessageContaining("/does-not-exist");
        }
    }

    /** Waits for a leader, and returns its ID. */
    public String awaitLeader() {
        await().atMost(LONG).until(() -> running().stream().anyMatch(this::leads));
        return running().stream().filter(this::leads).findFirst().orElseThrow();
    }

    private boolean leads(String id) {
        return status(id).getRole() == Role.ROLE_LEADER;
    }

    /** Waits for a leader, and returns the ID of another running member. */
    public String awaitFollower() {
        String leader = awaitLeader();
        return running().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        servers.values().forEach(GroveServer::close);
        assertThat(failures).as("members that could not continue").isEmpty();
    }
}
