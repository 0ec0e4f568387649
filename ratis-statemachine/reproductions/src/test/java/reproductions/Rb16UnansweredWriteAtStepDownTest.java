package reproductions;

import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-16: A leader that steps down never answers the write that it is applying at that moment.
 *
 * <p>Expected: each write gets a reply, which is either its result or a {@code NotLeaderException}.
 *
 * <p>Actual: {@code PendingRequests.RequestMap.remove} takes the request out of the map, and then releases its permits.
 * A step-down in between does not find the request, and closes the semaphore. {@code ResourceSemaphore.release} then
 * throws because the number of permits is negative, so {@code LeaderStateImpl.replyPendingRequest} never sets the
 * reply.
 */
class Rb16UnansweredWriteAtStepDownTest {
    @Test
    void aWriteIsAnsweredIfTheLeaderStepsDown(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            PlayedFollowers.play(cluster);
            Server n1 = cluster.start("n1");
            n1.elect();

            Gate beforeRelease = cluster.newGate();
            Message message = new Message() {
                @Override
                public ByteString getContent() {
                    return ByteString.copyFromUtf8("a");
                }

                /** After it has applied the write, Ratis asks for the size between the removal and the release. */
                @Override
                public int size() {
                    if (!n1.stateMachine().texts().isEmpty()) {
                        beforeRelease.pass();
                    }
                    return getContent().size();
                }
            };
            CompletableFuture<RaftClientReply> reply = n1.raft()
                    .submitClientRequestAsync(RaftClientRequest.newBuilder()
                            .setClientId(ClientId.randomId())
                            .setServerId(n1.raft().getId())
                            .setGroupId(Cluster.GROUP_ID)
                            .setType(RaftClientRequest.writeRequestType())
                            .setMessage(message)
                            .build());
            beforeRelease.awaitArrival();

            CompletableFuture<AppendEntriesReplyProto> newLeader =
                    Scenario.inBackground(() -> n1.raft().appendEntries(new Requests("n2", "n1", 2).append(null)));
            // A correct server may delay its step-down until the write is answered.
            Scenario.holdsWithin(Duration.ofSeconds(10), newLeader::isDone);
            beforeRelease.open();
            Scenario.await(newLeader);

            expect(Scenario.holdsWithin(Duration.ofSeconds(5), reply::isDone), "n1 never answered the write");
        }
    }
}
