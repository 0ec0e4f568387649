package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** RB-06: A leader sends only a commit index up to which the request proves that the two logs are equal. */
@Tag("ensemble")
@Timeout(60)
class ProvenCommitTest {
    private static final String APPEND_HOOK = "RaftServerImpl.appendEntries";

    /** A heartbeat behind unanswered entries names no previous entry, and so proves nothing. */
    @Test
    void aHeartbeatWithoutAPreviousEntryHasNoCommitIndex(@TempDir Path directory) throws Exception {
        List<AppendEntriesRequestProto> received = new CopyOnWriteArrayList<>();
        try (TestGroup group = new TestGroup(directory, 3)) {
            // These timeouts keep the leader on a busy machine.
            group.timing = new RatisSettings.Timing(2_000, 3_000, 3_000, 10_000, 0);
            group.start();
            assertThat(group.awaitLeader().create("/committed")).succeedsWithin(TestGroup.LIMIT);
            group.awaitEqual(1);
            RaftServer.Division follower = group.anyFollower().division();
            ByteString groupId = follower.getGroup().getGroupId().toByteString();
            try (LogStalls stalls = new LogStalls(follower)) {
                CodeInjectionForTesting.put(APPEND_HOOK, (receiver, sender, arguments) -> {
                    var request = (AppendEntriesRequestProto) arguments[1];
                    return receiver.equals(follower.getId())
                            && request.getServerRequest()
                                    .getRaftGroupId()
                                    .getId()
                                    .equals(groupId)
                            && received.add(request);
                });
                LogStalls.Stall sync = stalls.nextSync();
                assertThat(group.awaitLeader().create("/unanswered")).succeedsWithin(TestGroup.LIMIT);
                sync.awaitBegun();

                await().atMost(TestGroup.LIMIT)
                        .until(() -> !bareHeartbeatsBehindEntries(received).isEmpty());
            } finally {
                CodeInjectionForTesting.remove(APPEND_HOOK);
            }
        }

        assertThat(bareHeartbeatsBehindEntries(received))
                .extracting(AppendEntriesRequestProto::getLeaderCommit)
                .containsOnly(RaftLog.INVALID_LOG_INDEX);
    }

    /** Compares call IDs, because a connection also repeats a heartbeat that was built before the first commit. */
    private static List<AppendEntriesRequestProto> bareHeartbeatsBehindEntries(List<AppendEntriesRequestProto> all) {
        long entries = all.stream()
                .filter(request -> request.getEntriesCount() > 0)
                .mapToLong(request -> request.getServerRequest().getCallId())
                .findFirst()
                .orElseThrow();
        return all.stream()
                .filter(request -> request.getServerRequest().getCallId() > entries)
                .filter(request -> request.getEntriesCount() == 0 && !request.hasPreviousLog())
                .toList();
    }
}
