package reproductions.support;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * One Raft group on an in-memory network. A member that the test does not start is down, or is played by the test.
 *
 * <p>By default the maximum election timeout is several days, so that a server begins an election only when the test
 * tells it to. The minimum is short, because it determines the heartbeat interval.
 */
public final class Cluster implements AutoCloseable {
    public static final RaftGroupId GROUP_ID = RaftGroupId.randomId();

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Path directory;
    private final Members initialMembers;
    private final RaftProperties properties = new RaftProperties();
    private final Network network = new Network();

    public Cluster(Path directory, Members initialMembers) {
        this.directory = directory;
        this.initialMembers = initialMembers;
        ExitUtils.disableSystemExit();
        RaftConfigKeys.Rpc.setType(properties, new InMemoryRpc());
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("16KB"));
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        setElectionTimeout(Duration.ofMillis(200), Duration.ofDays(5));
    }

    /** Changes apply to the servers that start afterwards. */
    public RaftProperties properties() {
        return properties;
    }

    /** The timeout applies to the servers that start afterwards. */
    public void setElectionTimeout(Duration min, Duration max) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(min.toMillis(), TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(max.toMillis(), TimeUnit.MILLISECONDS));
    }

    public Network network() {
        return network;
    }

    /** Returns a gate that opens at the latest when the cluster closes. */
    public Gate newGate() {
        return network.newGate();
    }

    public Path directory(String id) {
        return directory.resolve(id);
    }

    public Server start(String id) throws IOException {
        return start(id, new TextStateMachine());
    }

    /** Starts or restarts a server. One that is not an initial member starts with an empty configuration. */
    public Server start(String id, TextStateMachine stateMachine) throws IOException {
        return start(id, stateMachine, initialMembers);
    }

    /** The server uses {@code members} until it finds a configuration in its storage, or receives one. */
    public Server start(String id, TextStateMachine stateMachine, Members members) throws IOException {
        List<RaftPeer> peers = Stream.concat(members.voters().stream(), members.listeners().stream())
                .toList();
        boolean isMember = peers.stream().anyMatch(peer -> peer.getId().equals(RaftPeerId.valueOf(id)));
        RaftProperties own = new RaftProperties(properties);
        RaftServerConfigKeys.setStorageDir(own, List.of(directory(id).toFile()));
        Parameters parameters = new Parameters();
        parameters.put(InMemoryRpc.NETWORK, network, Network.class);
        RaftServer raft = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(id))
                .setGroup(RaftGroup.valueOf(GROUP_ID, isMember ? peers : List.of()))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(own)
                .setParameters(parameters)
                .setStateMachine(stateMachine)
                .build();
        raft.start();
        network.servers.put(id, raft);
        return new Server(raft, raft.getDivision(GROUP_ID), stateMachine);
    }

    public void stop(String id) {
        Scenario.await(stopAsync(id));
    }

    /** A server that a bug has deadlocked cannot stop, which must not change the test's outcome. */
    @Override
    public void close() {
        List<CompletableFuture<Void>> stops = List.copyOf(network.servers.keySet()).stream()
                .map(this::stopAsync)
                .toList();
        network.openGates();
        Scenario.holdsWithin(CLOSE_TIMEOUT, () -> stops.stream().allMatch(CompletableFuture::isDone));
    }

    public CompletableFuture<Void> stopAsync(String id) {
        RaftServer raft = network.servers.remove(id);
        return Scenario.inBackground(() -> {
            raft.close();
            return null;
        });
    }
}
