package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.command.FeatureLevel;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.Introduction;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.replication.Leadership;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;

/** A group of members in this process, on loopback, each with a directory of its own. */
public final class TestGroup implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(20);
    public static final long START_MS = 1_800_000_000_000L;
    /** Snapshots only when asked for. */
    public static final RatisSettings.Snapshots ON_DEMAND =
            new RatisSettings.Snapshots(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 2, Long.MAX_VALUE);

    private final String cluster;
    private final Path directory;
    private List<Member> members;
    private final Map<String, Member> joiners = new TreeMap<>();
    private final Map<String, TestMember> running = new TreeMap<>();

    RatisSettings.Log log = new RatisSettings.Log(1 << 20, 1 << 20, 64 << 10, 0, Long.MAX_VALUE);
    RatisSettings.Disk disk = new RatisSettings.Disk(0, 10_000);
    RatisSettings.Snapshots snapshots = ON_DEMAND;
    RatisSettings.History history = new RatisSettings.History(86_400_000, 1L << 30, () -> 0);
    RatisSettings.Timing timing;
    boolean recordsPaths = true;
    int knownFeatureLevel = FeatureLevel.KNOWN;
    public Path restoreFrom;
    RpcType transport = new SocketRpcType();
    /** Maps the member list to the addresses that a given member should see. */
    BiFunction<MemberId, List<Member>, List<Member>> view = (self, all) -> all;
    /** Receives each member's state after each command. */
    Consumer<MachineState> stateObserver = state -> {};

    public TestGroup(Path directory, int size) {
        this.directory = directory;
        // The ensemble name is unique, because two tests in one process must not share metrics.
        this.cluster = "test-" + directory.getFileName().toString().replaceAll("[^A-Za-z0-9]", "-");
        // A single member gets a short minimum election timeout, because it waits for no other. The maximum stays long,
        // because a Ratis leader steps down after a JVM pause that exceeds it.
        this.timing = new RatisSettings.Timing(size == 1 ? 60 : 300, 600, 2_000, 10_000, 1_500);
        this.members = IntStream.rangeClosed(1, size)
                .mapToObj(i -> TestPeers.next("n" + i))
                .toList();
    }

    Path directory(String id) {
        return directory.resolve(id);
    }

    public RatisSettings settings(String id) {
        MemberId self = new MemberId(id);
        RatisSettings.Storage storage =
                new RatisSettings.Storage(directory(id), disk, log, snapshots, restoreFrom, START_MS, history);
        return new RatisSettings(
                cluster, self, view.apply(self, members), "127.0.0.1", storage, timing, PeerTls.OFF, PeerRoute.NONE);
    }

    /** Bootstraps and starts all members. */
    public TestGroup start() throws StartRejectedException {
        for (Member member : members) {
            start(member.id().value());
        }
        return this;
    }

    public TestMember start(String id) throws StartRejectedException {
        TestMember member = new TestMember(settings(id), knownFeatureLevel, transport);
        member.recordsPaths = recordsPaths;
        member.stateObserver = stateObserver;
        start(member);
        running.put(id, member);
        return member;
    }

    /**
     * Starts a member, and asserts that its data directory is not a stale copy, judging by the commit index that the
     * other members remember.
     */
    private void start(TestMember member) throws StartRejectedException {
        if (!member.node.enter()) {
            member.node.start();
            return;
        }
        MemberId self = member.settings.self();
        assertThat(member.node.start(() -> running.values().stream()
                        .mapToLong(other -> other.node.committed().getOrDefault(self, -1L))
                        .max()
                        .orElse(-1)))
                .as("the folder of %s is sound", self)
                .isTrue();
    }

    /** Starts a member that joins the group, using the group ID and member list from the leader. */
    public TestMember join(String id) throws StartRejectedException {
        return join(settingsOf(joiners.computeIfAbsent(id, TestPeers::next)));
    }

    /** Starts a removed initial member, which rejoins at its old address. */
    TestMember rejoin(String id) throws StartRejectedException {
        return join(settings(id));
    }

    private TestMember join(RatisSettings settings) throws StartRejectedException {
        TestMember member = new TestMember(settings);
        if (member.node.enter()) {
            start(member);
        } else {
            RatisNode seed = awaitLeader().node;
            member.node.join(new Introduction(seed.groupId(), seed.ensemble(), seed.membership()));
        }
        running.put(idOf(member), member);
        return member;
    }

    private RatisSettings settingsOf(Member joiner) {
        List<Member> known = Stream.concat(members.stream(), Stream.of(joiner)).toList();
        RatisSettings.Storage storage = new RatisSettings.Storage(
                directory(joiner.id().value()), disk, log, snapshots, restoreFrom, START_MS, history);
        return new RatisSettings(
                cluster, joiner.id(), known, "127.0.0.1", storage, timing, PeerTls.OFF, PeerRoute.NONE);
    }

    /** From now on all members are started at other addresses, and the settings name those that have joined, too. */
    void move() {
        members = Stream.concat(members.stream(), joiners.values().stream())
                .map(member -> TestPeers.next(member.id().value()))
                .toList();
    }

    public TestMember member(String id) {
        return running.get(id);
    }

    public Collection<TestMember> members() {
        return running.values();
    }

    String idOf(TestMember member) {
        return member.settings.self().value();
    }

    public void kill(String id) {
        running.remove(id).node.closeAbruptly();
    }

    void close(String id) {
        running.remove(id).node.close();
    }

    public TestMember awaitLeader() {
        return await().atMost(LIMIT)
                .pollInterval(10, TimeUnit.MILLISECONDS)
                .until(() -> running.values().stream().filter(TestMember::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Makes a member stand for election without waiting for its timer, and returns it when it leads. */
    TestMember elect(String id) throws IOException {
        nominate(id);
        await().atMost(LIMIT).pollInterval(10, TimeUnit.MILLISECONDS).until(member(id)::leads);
        return member(id);
    }

    /** Makes a member stand for election immediately, as a leadership transfer does. */
    void nominate(String id) throws IOException {
        RaftServer.Division division = member(id).division();
        RaftPeerId former = Objects.requireNonNullElse(division.getInfo().getLeaderId(), division.getId());
        long term = division.getInfo().getCurrentTerm();
        division.getRaftServer()
                .startLeaderElection(
                        RatisSuccession.request(division, former, division.getId(), TermIndex.valueOf(term, 0)));
    }

    /**
     * Creates large znodes and purges the leader's log, so that a stopped member needs a snapshot.
     *
     * @return the size of that snapshot in bytes
     */
    long outrun(int znodes) {
        TestMember leader = awaitLeader();
        RaftLog leaderLog = leader.division().getRaftLog();
        long needed = leaderLog.getNextIndex();
        for (int i = 0; i < znodes; i++) {
            assertThat(leader.node.propose(TestMember.incompressible(i))).succeedsWithin(LIMIT);
        }
        assertThat(leader.node.takeSnapshot()).succeedsWithin(LIMIT);
        await().atMost(LIMIT).until(() -> leaderLog.getStartIndex() > needed);
        return leader.division().getStateMachine().getLatestSnapshot().getFiles().stream()
                .mapToLong(FileInfo::getFileSize)
                .sum();
    }

    /** Describes each member's own view of its status. */
    String describe() {
        return running.values().stream()
                .map(member -> idOf(member) + " " + member.node.status() + " " + member.node.logEnd() + " "
                        + member.node.leadership() + " " + member.failures)
                .collect(Collectors.joining("\n"));
    }

    /** The newest term in which a member knows a leader. */
    long term() {
        return running.values().stream()
                .map(member -> member.node.leadership())
                .filter(leadership -> leadership.leader().isPresent())
                .mapToLong(Leadership::term)
                .max()
                .orElse(0);
    }

    TestMember anyFollower() {
        TestMember leader = awaitLeader();
        return running.values().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
    }

    /** Returns a member with one of these IDs that is not the leader. */
    TestMember anyFollowerOf(List<String> ids) {
        TestMember leader = awaitLeader();
        return ids.stream()
                .map(running::get)
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
    }

    List<String> ids() {
        return List.copyOf(running.keySet());
    }

    /** Waits until all running members have the same state, at exactly this zxid. */
    public void awaitEqual(long zxid) {
        await().atMost(LIMIT)
                .pollInterval(10, TimeUnit.MILLISECONDS)
                .untilAsserted(() -> assertThat(running.values())
                        .allSatisfy(member -> assertThat(member.state.zxid()).isEqualTo(zxid)));
        assertThat(running.values().stream()
                        .map(member -> member.state.digest())
                        .distinct())
                .hasSize(1);
    }

    @Override
    public void close() {
        List<TestMember> left = new ArrayList<>(running.values());
        running.clear();
        left.forEach(member -> member.node.closeAbruptly());
    }
}
