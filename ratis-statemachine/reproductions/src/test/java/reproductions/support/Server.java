package reproductions.support;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/** A real Ratis server from its start until it stops. Tests send it {@link Requests} through {@link #raft()}. */
public record Server(RaftServer raft, RaftServer.Division division, TextStateMachine stateMachine) {
    private static final ClientId CLIENT = ClientId.randomId();
    private static final AtomicLong CALL_ID = new AtomicLong();
    private static final long SNAPSHOT_TIMEOUT_MS = 60_000;

    public DivisionInfo info() {
        return division.getInfo();
    }

    public RaftLog log() {
        return division.getRaftLog();
    }

    /** Returns the directory that contains the log segments and the metadata files. */
    public Path currentDirectory() {
        return division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    }

    /** Delivers a request of a played leader, and waits until the server has acknowledged it. */
    public void append(AppendEntriesRequestProto request) throws IOException {
        AppendEntriesReplyProto reply = Scenario.await(raft.appendEntriesAsync(request));
        Scenario.require(reply.getServerReply().getSuccess(), "the append succeeds: " + reply.getResult());
    }

    /** Does what a follower's election timer does when it expires: the server begins a pre-vote. */
    public void expireElectionTimer() {
        Internals.call(division, "changeToCandidate", false);
    }

    /** Begins an election without a pre-vote, as in a leadership transfer, and waits until the server is ready. */
    public void elect() {
        Internals.call(division, "changeToCandidate", true);
        Scenario.await(raft.getId() + " leads", () -> info().isLeaderReady());
    }

    /** Waits until this leader has applied the write, and returns its log index. */
    public long write(String text) throws IOException {
        return awaitSuccess(writeAsync(text)).getLogIndex();
    }

    public CompletableFuture<RaftClientReply> writeAsync(String text) throws IOException {
        return submit(RaftClientRequest.writeRequestType(), text);
    }

    public CompletableFuture<RaftClientReply> readAsync() throws IOException {
        return submit(RaftClientRequest.readRequestType(), "");
    }

    public CompletableFuture<RaftClientReply> setConfigurationAsync(Members members) throws IOException {
        return raft.setConfigurationAsync(new SetConfigurationRequest(
                CLIENT,
                raft.getId(),
                Cluster.GROUP_ID,
                CALL_ID.incrementAndGet(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInNewConf(members.voters())
                        .setListenersInNewConf(members.listeners())
                        .build()));
    }

    public CompletableFuture<RaftClientReply> transferLeadershipAsync(String successor, Duration timeout)
            throws IOException {
        return raft.transferLeadershipAsync(new TransferLeadershipRequest(
                CLIENT,
                raft.getId(),
                Cluster.GROUP_ID,
                CALL_ID.incrementAndGet(),
                RaftPeerId.valueOf(successor),
                timeout.toMillis()));
    }

    /** Returns this leader's log appender for a follower, if it has one. */
    public Optional<LogAppender> appender(String follower) {
        Object state = ((AtomicReference<?>) Internals.get(division, "role", "leaderState")).get();
        Optional<?> appender = (Optional<?>) Internals.call(state, "getLogAppender", RaftPeerId.valueOf(follower));
        return appender.map(LogAppender.class::cast);
    }

    /** Does what {@code LogAppenderDaemon} does when this leader's appender has thrown an exception. */
    public void failAppender(String follower) {
        LogAppender appender = appender(follower).orElseThrow();
        Scenario.await(appender.stopAsync());
        appender.getLeaderState().restart(appender);
    }

    /** Takes a snapshot of all applied entries, and returns its last index. */
    public long takeSnapshot() throws IOException {
        return awaitSuccess(raft.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        CLIENT, raft.getId(), Cluster.GROUP_ID, CALL_ID.incrementAndGet(), SNAPSHOT_TIMEOUT_MS)))
                .getLogIndex();
    }

    public static RaftClientReply awaitSuccess(CompletableFuture<RaftClientReply> future) {
        RaftClientReply reply = Scenario.await(future);
        Scenario.require(reply.isSuccess(), "the request succeeds: " + reply);
        return reply;
    }

    private CompletableFuture<RaftClientReply> submit(RaftClientRequest.Type type, String text) throws IOException {
        return raft.submitClientRequestAsync(RaftClientRequest.newBuilder()
                .setClientId(CLIENT)
                .setServerId(raft.getId())
                .setGroupId(Cluster.GROUP_ID)
                .setCallId(CALL_ID.incrementAndGet())
                .setType(type)
                .setMessage(Message.valueOf(text))
                .build());
    }
}
