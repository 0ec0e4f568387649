package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.codec.LogCodec;
import io.grove.command.FeatureLevel;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.HistoryFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.LogWriterEnd;
import io.grove.ratis.transport.Incarnations;
import io.grove.ratis.transport.PeerLine;
import io.grove.replication.AppliedListener;
import io.grove.replication.FixedSelf;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

/**
 * A real Ratis server n1 with Grove's properties, and fake peers n2 and n3. The fake peers accept connections but never
 * respond; this class builds their requests.
 */
final class PlayedPeers implements AppliedListener, AutoCloseable {
    static final RatisSettings.Timing TIMING = new RatisSettings.Timing(200, 1_000, 2_000, 10_000, 0);
    static final RaftPeerId N1 = RaftPeerId.valueOf("n1");
    static final RaftPeerId N2 = RaftPeerId.valueOf("n2");
    static final RaftPeerId N3 = RaftPeerId.valueOf("n3");

    private static final ClientId CLIENT = ClientId.randomId();

    final int port;
    final RaftServer server;
    final RaftServer.Division division;

    final List<String> failures = new CopyOnWriteArrayList<>();
    final AtomicInteger appendsHeard = new AtomicInteger();
    volatile MachineState state = MachineState.EMPTY;

    /** The apply thread waits for this after each command. */
    volatile CompletableFuture<?> mayContinue = CompletableFuture.completedFuture(null);

    /** The admission number of n1; see {@link Incarnations}. */
    volatile long admission = Incarnations.UNKNOWN;

    /** The admission number of n3 in the member list; see {@link Incarnations}. */
    static final long ADMISSION_OF_N3 = 7;

    private final List<RaftPeer> peers;
    private final RaftGroupId groupId = RaftGroupId.valueOf(UUID.randomUUID());
    private final AtomicLong callId = new AtomicLong();
    private final FailStop failStop = new FailStop(failures::add);
    private final ServerSocket n2 = silent();
    private final ServerSocket n3 = silent();

    PlayedPeers(Path directory, RpcType transport) throws IOException {
        this(directory, transport, RaftPeerRole.FOLLOWER);
    }

    /** n1 begins in this role, and n2 and n3 as voters. */
    PlayedPeers(Path directory, RpcType transport, RaftPeerRole role) throws IOException {
        Member self = TestPeers.next("n1");
        port = Integer.parseInt(self.raftAddress().substring(self.raftAddress().indexOf(':') + 1));
        List<Member> members = List.of(self, at("n2", n2), at("n3", n3));
        RatisSettings settings = settings(directory, members, TIMING);
        peers = members.stream()
                .map(member -> {
                    RaftPeer.Builder peer = RaftPeer.newBuilder()
                            .setId(member.id().value())
                            .setAddress(member.raftAddress())
                            .setStartupRole(member.equals(self) ? role : RaftPeerRole.FOLLOWER);
                    Incarnations.set(peer, member.id().value().equals("n3") ? ADMISSION_OF_N3 : 0);
                    return peer.build();
                })
                .toList();
        server = RaftServer.newBuilder()
                .setServerId(N1)
                .setGroup(RaftGroup.valueOf(groupId, peers))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(RatisProperties.of(settings, directory, transport))
                .setParameters(RatisProperties.transport(
                                settings, appendsHeard::incrementAndGet, () -> admission, FixedSelf.anyOf("n1"))
                        .toParameters())
                .setStateMachine(new RatisStateMachine(
                        new RatisSnapshots(
                                settings, new HistoryFiles(directory, directory, () -> ""), FeatureLevel.KNOWN, null),
                        this,
                        failStop,
                        () -> {},
                        FeatureLevel.KNOWN))
                .build();
        server.start();
        division = server.getDivision(groupId);
    }

    static RatisSettings settings(Path directory, List<Member> members, RatisSettings.Timing timing) {
        RatisSettings.Storage storage = new RatisSettings.Storage(
                directory,
                RatisSettings.Disk.DEFAULT,
                new RatisSettings.Log(1 << 20, 8 << 20, 64 << 10, 0, Long.MAX_VALUE),
                TestGroup.ON_DEMAND,
                null,
                0,
                RatisSettings.History.OFF);
        return new RatisSettings(
                "test", new MemberId("n1"), members, "127.0.0.1", storage, timing, PeerTls.OFF, PeerRoute.NONE);
    }

    /** Runs a call that blocks until the test has done something else. */
    static <T> Future<T> inBackground(Callable<T> call) {
        FutureTask<T> result = new FutureTask<>(call);
        new Thread(result).start();
        return result;
    }

    /** Sends the request on a connection of its own, without waiting for the reply. */
    Future<AppendEntriesReplyProto> send(AppendEntriesRequestProto request) {
        return inBackground(() -> {
            try (PeerLine line = new PeerLine(port)) {
                return line.append(request);
            }
        });
    }

    @Override
    public void applied(Applied command) {
        state = command.next();
        mayContinue.join();
    }

    @Override
    public void restored(MachineState restored) {
        state = restored;
    }

    private static ServerSocket silent() throws IOException {
        return new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
    }

    private static Member at(String id, ServerSocket socket) {
        return TestPeers.at(id, "127.0.0.1:" + socket.getLocalPort());
    }

    private RaftRpcRequestProto head(RaftPeerId from) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(N1.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(groupId.toByteString()))
                .setCallId(callId.incrementAndGet())
                .build();
    }

    /**
     * Builds an append request with entries of the leader's term, after {@code previous} (null for the start of the
     * log) and before {@code end}.
     */
    AppendEntriesRequestProto append(RaftPeerId leader, long term, TermIndex previous, long end) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(head(leader))
                .setLeaderTerm(term)
                .setLeaderCommit(-1);
        if (previous != null) {
            request.setPreviousLog(previous.toProto());
        }
        LongStream.range(previous == null ? 0 : previous.getIndex() + 1, end)
                .mapToObj(index -> entry(term, index))
                .forEach(request::addEntries);
        return request.build();
    }

    private static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(CLIENT.toByteString())
                        .setCallId(index)
                        .setLogData(
                                ByteString.copyFrom(LogCodec.encode(TestMember.batch(0, "/" + term + "-" + index)))))
                .build();
    }

    /** Builds an append request for the entry after {@code previous}, which makes all three members voters. */
    AppendEntriesRequestProto promotion(RaftPeerId leader, long term, TermIndex previous) {
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        peers.forEach(
                peer -> voters.addPeers(peer.getRaftPeerProto().toBuilder().setStartupRole(RaftPeerRole.FOLLOWER)));
        return append(leader, term, previous, previous.getIndex() + 1).toBuilder()
                .addEntries(LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(previous.getIndex() + 1)
                        .setConfigurationEntry(voters))
                .build();
    }

    RequestVoteRequestProto vote(RaftPeerId candidate, long term, TermIndex last) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(head(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto())
                .build();
    }

    /** Builds a request that sends {@code file} as the leader's newest snapshot, in a single chunk. */
    InstallSnapshotRequestProto install(RaftPeerId leader, long term, String requestId, TermIndex last, Path file)
            throws IOException {
        byte[] data = Files.readAllBytes(file);
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(head(leader))
                .setLeaderTerm(term)
                .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                        .setRequestId(requestId)
                        .setTermIndex(last.toProto())
                        .setTotalSize(data.length)
                        .setDone(true)
                        .addFileChunks(FileChunkProto.newBuilder()
                                .setFilename("sm/" + file.getFileName())
                                .setTotalSize(data.length)
                                .setFileDigest(ByteString.copyFrom(MD5FileUtil.computeMd5ForFile(file.toFile())
                                        .getDigest()))
                                .setData(ByteString.copyFrom(data))
                                .setDone(true)))
                .build();
    }

    @Override
    public void close() throws IOException {
        failStop.disarm();
        LogWriterEnd writer = new LogWriterEnd(division);
        Future<?> closed = inBackground(() -> {
            server.close();
            return null;
        });
        await().atMost(TestGroup.LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> closed.isDone() || writer.interruptIfClosed());
        assertThat(closed).succeedsWithin(TestGroup.LIMIT);
        n2.close();
        n3.close();
    }
}
