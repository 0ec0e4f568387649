package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.transport.Incarnations;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.replication.FixedSelf;
import io.grove.replication.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a follower's responses to overlapping append requests, with Grove's Ratis properties. The test acts as the
 * leader.
 */
class FollowerAppendTest {
    private static final int ROUNDS = 50;
    private static final int FIRST = 200;
    private static final int LATER = 400;
    private static final RaftPeerId FOLLOWER = RaftPeerId.valueOf("n1");
    private static final RaftPeerId LEADER = RaftPeerId.valueOf("n2");

    private final RaftGroupId groupId = RaftGroupId.valueOf(UUID.randomUUID());
    private final Set<Thread> appenders = ConcurrentHashMap.newKeySet();
    private final List<Member> members =
            IntStream.rangeClosed(1, 3).mapToObj(i -> TestPeers.next("n" + i)).toList();

    /**
     * RB-02: The second request has the same start index as the first, which is still being appended, and more entries.
     * These must not be acknowledged unless they are in the log, because the leader counts acknowledged entries.
     */
    @Test
    void onlyEntriesInTheLogAreAcknowledged(@TempDir Path directory) throws Exception {
        RaftServer server = start(directory, properties -> {});
        try {
            for (int round = 0; round < ROUNDS; round++) {
                long from = (long) round * LATER;
                CompletableFuture<AppendEntriesReplyProto> first =
                        server.appendEntriesAsync(request(2L * round, from, from + FIRST));
                CompletableFuture<AppendEntriesReplyProto> again =
                        server.appendEntriesAsync(request(2L * round + 1, from, from + LATER));
                assertThat(first.get(20, TimeUnit.SECONDS).getResult()).isEqualTo(AppendResult.SUCCESS);
                AppendEntriesReplyProto reply = again.get(20, TimeUnit.SECONDS);
                assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
                assertThat(server.getDivision(groupId).getRaftLog().getNextIndex() - 1)
                        .as("the log ends where it was acknowledged, in round %d", round)
                        .isEqualTo(reply.getMatchIndex());
            }
        } finally {
            server.close();
        }
    }

    /**
     * {@code GuardedServer} relies on this: it holds the server lock during the call, and so until the entries are in
     * the log.
     */
    @Test
    void ratisAppendsOnTheCallingThread(@TempDir Path directory) throws Exception {
        try (RaftServer server = start(directory, properties -> {})) {
            RaftLog log = server.getDivision(groupId).getRaftLog();
            // The second request comes while the disk may still be busy with the first.
            for (long end = FIRST; end <= LATER; end += FIRST) {
                var _ = server.appendEntriesAsync(request(end, end - FIRST, end));

                assertThat(log.getNextIndex()).isEqualTo(end);
            }
            assertThat(appenders).containsExactly(Thread.currentThread());
        }
    }

    /**
     * Shows that {@link #ratisAppendsOnTheCallingThread} would notice appends on a thread pool, which are Ratis's
     * default.
     */
    @Test
    void plainRatisAppendsOnAPool(@TempDir Path directory) throws Exception {
        Consumer<RaftProperties> asByDefault =
                properties -> RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, true);
        try (RaftServer server = start(directory, asByDefault)) {
            server.appendEntriesAsync(request(0, 0, FIRST)).get(20, TimeUnit.SECONDS);

            assertThat(appenders).isNotEmpty().doesNotContain(Thread.currentThread());
        }
    }

    /**
     * Records the threads that append entries: Ratis begins an entry's transaction on the thread that puts it into the
     * log.
     */
    private final class AppendWitness extends BaseStateMachine {
        @Override
        public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
            appenders.add(Thread.currentThread());
            return super.startTransaction(entry, role);
        }
    }

    private RaftServer start(Path directory, Consumer<RaftProperties> change) throws Exception {
        RatisSettings settings = PlayedPeers.settings(directory, members, RatisSettings.Timing.DEFAULT);
        List<RaftPeer> peers = members.stream()
                .map(member -> RaftPeer.newBuilder()
                        .setId(member.id().value())
                        .setAddress(member.raftAddress())
                        .build())
                .toList();
        RaftProperties properties = RatisProperties.of(settings, directory, new SocketRpcType());
        change.accept(properties);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(FOLLOWER)
                .setGroup(RaftGroup.valueOf(groupId, peers))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(properties)
                .setParameters(
                        RatisProperties.transport(settings, () -> {}, () -> Incarnations.UNKNOWN, FixedSelf.anyOf("n1"))
                                .toParameters())
                .setStateMachine(new AppendWitness())
                .build();
        server.start();
        return server;
    }

    private AppendEntriesRequestProto request(long callId, long from, long to) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(LEADER.toByteString())
                        .setReplyId(FOLLOWER.toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(groupId.toByteString()))
                        .setCallId(callId))
                .setLeaderTerm(1)
                .setLeaderCommit(-1);
        if (from > 0) {
            request.getPreviousLogBuilder().setTerm(1).setIndex(from - 1);
        }
        LongStream.range(from, to).mapToObj(FollowerAppendTest::entry).forEach(request::addEntries);
        return request.build();
    }

    private static LogEntryProto entry(long index) {
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("entry " + index)))
                .build();
    }
}
