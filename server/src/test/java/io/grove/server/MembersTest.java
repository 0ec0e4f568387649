package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.Consistency;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.ListMembersRequest;
import io.grove.api.v1.Member;
import io.grove.api.v1.MemberProgress;
import io.grove.api.v1.PromoteMemberRequest;
import io.grove.api.v1.ReadOptions;
import io.grove.api.v1.RemoveMemberRequest;
import io.grove.api.v1.ReplaceMemberRequest;
import io.grove.api.v1.Role;
import io.grove.api.v1.TransferLeadershipRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Membership and membership changes, with real members. */
@Tag("ensemble")
@Timeout(120)
class MembersTest {
    @TempDir
    Path directory;

    /** A listener serves every kind of request, and votes after its promotion. */
    @Test
    void listenerIsAddedServesAndIsPromoted() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            create(ensemble, "m1", "/a");
            ensemble.joinMember("m2", "m1");

            assertThat(cluster(ensemble, "m1").addMember(adding(ensemble, "m2")).getMembersList())
                    .extracting(Member::getId, Member::getVoter)
                    .containsExactly(tuple("m1", true), tuple("m2", false));

            ensemble.awaitReady();
            assertThat(ensemble.status("m2").getRole()).isEqualTo(Role.ROLE_LISTENER);
            create(ensemble, "m2", "/b");
            for (Consistency consistency : List.of(
                    Consistency.CONSISTENCY_LINEARIZABLE,
                    Consistency.CONSISTENCY_SESSION,
                    Consistency.CONSISTENCY_STALE)) {
                assertThat(get(ensemble, "m2", "/b", consistency)).isEqualTo("data");
            }
            StreamClient session = StreamClient.open(ensemble.channel("m2"), 10_000);
            assertThat(session.opened().getSession().getSessionId()).isPositive();

            var _ = cluster(ensemble, "m2")
                    .promoteMember(PromoteMemberRequest.newBuilder().setId("m2").build());

            await().atMost(TestEnsemble.LONG).until(() -> ensemble.status("m2").getRole() == Role.ROLE_FOLLOWER);
            create(ensemble, "m2", "/c");
            await().atMost(TestEnsemble.LONG)
                    .untilAsserted(() -> assertThat(
                                    get(ensemble, "m1", "/zookeeper/config", Consistency.CONSISTENCY_LINEARIZABLE))
                            .contains("server.m1=127.0.0.1:", "server.m2=127.0.0.1:")
                            .doesNotContain("observer"));
        }
    }

    /** In the end all initial members are gone, and the tree is intact. */
    @Test
    void membersAreReplacedOneByOne() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            create(ensemble, "m1", "/a");
            for (int i = 1; i <= 3; i++) {
                String old = "m" + i;
                String fresh = "n" + i;
                ensemble.joinMember(fresh, ensemble.running().get(0));
                var _ = cluster(ensemble, ensemble.running().get(0))
                        .replaceMember(ReplaceMemberRequest.newBuilder()
                                .setId(old)
                                .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress(fresh)))
                                .build());
                ensemble.awaitEnd(old);
                assertThat(ensemble.end(old).exitCode()).isEqualTo(ServerMain.EXIT_REMOVED);
            }

            assertThat(ids(ensemble, "n1")).containsExactly("n1", "n2", "n3");
            create(ensemble, "n2", "/b");
            assertThat(get(ensemble, "n3", "/a", Consistency.CONSISTENCY_LINEARIZABLE))
                    .isEqualTo("data");
            assertThatThrownBy(() -> ensemble.startMember("m1"))
                    .isInstanceOf(ServerStartException.class)
                    .hasMessageContaining("was removed");
        }
    }

    @Test
    void aDeadVoterIsReplaced() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            String leader = ensemble.awaitLeader();
            String dead = ensemble.awaitFollower();
            ensemble.stopMember(dead);
            ensemble.joinMember("n1", leader);
            await().atMost(TestEnsemble.LONG)
                    .until(() -> list(ensemble, leader).stream().anyMatch(line -> !line.getReachable()));

            var _ = cluster(ensemble, leader)
                    .replaceMember(ReplaceMemberRequest.newBuilder()
                            .setId(dead)
                            .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress("n1")))
                            .build());

            assertThat(ids(ensemble, leader)).hasSize(3).contains("n1").doesNotContain(dead);
            assertThat(list(ensemble, leader)).allMatch(line -> line.getMember().getVoter());
        }
    }

    @Test
    void oneOfTwoVotersIsReplaced() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            ensemble.joinMember("m2", "m1");
            var unusedAdded = cluster(ensemble, "m1").addMember(adding(ensemble, "m2"));
            var unusedPromoted = cluster(ensemble, "m1")
                    .promoteMember(PromoteMemberRequest.newBuilder().setId("m2").build());
            ensemble.joinMember("m3", "m1");

            var unusedReplaced = cluster(ensemble, "m1")
                    .replaceMember(ReplaceMemberRequest.newBuilder()
                            .setId("m2")
                            .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress("m3")))
                            .build());

            ensemble.awaitEnd("m2");
            assertThat(ids(ensemble, "m1")).containsExactly("m1", "m3");
            create(ensemble, "m3", "/a");
        }
    }

    /**
     * A replace command meets a listener that has already rejoined when the command is repeated, or when the listener
     * rejoined automatically.
     */
    @Test
    void replacingRejoinedListenerDoesNotPromoteIt() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            ensemble.joinMember("m2", "m1");
            var unusedAdded = cluster(ensemble, "m1").addMember(adding(ensemble, "m2"));

            List<Member> members = cluster(ensemble, "m1")
                    .replaceMember(ReplaceMemberRequest.newBuilder()
                            .setId("m2")
                            .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress("m2")))
                            .build())
                    .getMembersList();

            assertThat(members).extracting(Member::getVoter).containsExactly(true, false);
        }
    }

    /**
     * The state after a leader removed a member that had lost its directory, and crashed before re-adding the member.
     */
    @Test
    void interruptedReplacementCanBeRetried() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            ensemble.joinMember("m2", "m1");

            var _ = cluster(ensemble, "m1")
                    .replaceMember(ReplaceMemberRequest.newBuilder()
                            .setId("m2")
                            .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress("m2")))
                            .build());

            assertThat(ids(ensemble, "m1")).containsExactly("m1", "m2");
        }
    }

    /** Whichever member receives the request reports success, and the former leader exits. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderIsRemoved(boolean isAskedItself) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            String leader = ensemble.awaitLeader();
            String asked = isAskedItself ? leader : ensemble.awaitFollower();

            var _ = cluster(ensemble, asked)
                    .removeMember(RemoveMemberRequest.newBuilder().setId(leader).build());

            ensemble.awaitEnd(leader);
            String next = ensemble.awaitLeader();
            assertThat(ids(ensemble, next)).hasSize(2).doesNotContain(leader);
            create(ensemble, next, "/a");
        }
    }

    /** The remaining live voters would not be a majority. The dead voter may be removed. */
    @Test
    void removalThatLosesTheQuorumIsRejected() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            String leader = ensemble.awaitLeader();
            String dead = ensemble.awaitFollower();
            ensemble.stopMember(dead);
            String other = ensemble.running().stream()
                    .filter(id -> !id.equals(leader))
                    .findFirst()
                    .orElseThrow();
            await().atMost(TestEnsemble.LONG)
                    .untilAsserted(
                            () -> assertThat(list(ensemble, leader).stream().filter(line -> !line.getReachable()))
                                    .extracting(line -> line.getMember().getId())
                                    .containsExactly(dead));

            assertThatThrownBy(() -> cluster(ensemble, leader)
                            .removeMember(RemoveMemberRequest.newBuilder()
                                    .setId(other)
                                    .build()))
                    .hasMessageContaining("1 answers, which is not a majority");

            var _ = cluster(ensemble, other)
                    .removeMember(RemoveMemberRequest.newBuilder().setId(dead).build());
            assertThat(ids(ensemble, leader)).hasSize(2).doesNotContain(dead);
            ensemble.startMember(dead);
            ensemble.awaitEnd(dead);
            assertThat(ensemble.end(dead).exitCode()).isEqualTo(ServerMain.EXIT_REMOVED);
        }
    }

    @Test
    void leadershipIsTransferred() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            String heir = ensemble.awaitFollower();

            assertThat(cluster(ensemble, heir)
                            .transferLeadership(TransferLeadershipRequest.newBuilder()
                                    .setId(heir)
                                    .build())
                            .getLeader())
                    .isEqualTo(heir);

            assertThat(ensemble.awaitLeader()).isEqualTo(heir);
            assertThatThrownBy(() -> cluster(ensemble, heir)
                            .transferLeadership(TransferLeadershipRequest.newBuilder()
                                    .setId("m9")
                                    .build()))
                    .hasMessageContaining("there is no voter m9");
        }
    }

    @Test
    void existingMemberIsNotAddedTwice() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            ensemble.joinMember("m2", "m1");
            var _ = cluster(ensemble, "m1").addMember(adding(ensemble, "m2"));
            // Idempotent, so that the request can be retried after a lost response.
            assertThat(cluster(ensemble, "m1").addMember(adding(ensemble, "m2")).getMembersCount())
                    .isEqualTo(2);

            assertThatThrownBy(() -> cluster(ensemble, "m1").addMember(adding(ensemble, "m1")))
                    .hasMessageContaining("ids and addresses must be unique");
        }
    }

    /** A member of another ensemble, or a member with an unexpected ID. */
    @Test
    void foreignOrMisnamedMembersAreNotAdded(@TempDir Path elsewhere) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1);
                TestEnsemble other = TestEnsemble.start(elsewhere, 1)) {
            assertThatThrownBy(() -> cluster(ensemble, "m1")
                            .addMember(AddMemberRequest.newBuilder()
                                    .setMember(Member.newBuilder().setPeerAddress(other.peerAddress("m1")))
                                    .build()))
                    .hasMessageContaining("is not waiting to be added");

            ensemble.joinMember("m2", "m1");
            assertThatThrownBy(() -> cluster(ensemble, "m1")
                            .addMember(AddMemberRequest.newBuilder()
                                    .setMember(
                                            Member.newBuilder().setId("m3").setPeerAddress(ensemble.peerAddress("m2")))
                                    .build()))
                    .hasMessageContaining("is not the one that was named");
        }
    }

    @Test
    void seedOfAnotherEnsembleIsRejected() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            assertThatThrownBy(() -> ensemble.joinMemberOf("other", "m2", "m1"))
                    .isInstanceOf(ServerStartException.class)
                    .hasMessageContaining("ensemble test, not of other");
        }
    }

    private static org.assertj.core.groups.Tuple tuple(Object... values) {
        return org.assertj.core.groups.Tuple.tuple(values);
    }

    private static AddMemberRequest adding(TestEnsemble ensemble, String id) {
        return AddMemberRequest.newBuilder()
                .setMember(Member.newBuilder().setPeerAddress(ensemble.peerAddress(id)))
                .build();
    }

    private static List<MemberProgress> list(TestEnsemble ensemble, String id) {
        return cluster(ensemble, id)
                .listMembers(ListMembersRequest.getDefaultInstance())
                .getMembersList();
    }

    private static List<String> ids(TestEnsemble ensemble, String id) {
        return list(ensemble, id).stream().map(line -> line.getMember().getId()).toList();
    }

    private static ClusterServiceGrpc.ClusterServiceBlockingStub cluster(TestEnsemble ensemble, String id) {
        return ClusterServiceGrpc.newBlockingStub(ensemble.channel(id));
    }

    private static void create(TestEnsemble ensemble, String id, String path) {
        var _ = TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                .create(CreateRequest.newBuilder()
                        .setPath(path)
                        .setData(ByteString.copyFromUtf8("data"))
                        .build());
    }

    private static String get(TestEnsemble ensemble, String id, String path, Consistency consistency) {
        return TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                .get(GetRequest.newBuilder()
                        .setPath(path)
                        .setRead(ReadOptions.newBuilder().setConsistency(consistency))
                        .build())
                .getData()
                .toStringUtf8();
    }
}
