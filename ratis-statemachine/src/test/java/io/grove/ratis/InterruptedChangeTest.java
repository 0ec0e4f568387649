package io.grove.ratis;

import static io.grove.ratis.RatisMembershipTest.addListener;
import static io.grove.ratis.RatisMembershipTest.promote;
import static io.grove.ratis.RatisMembershipTest.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.MemberMarker;
import io.grove.ratis.directory.RatisSettings;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whole groups in which members are down during a membership change, or crash in the middle of it. */
@Tag("ensemble")
@Timeout(120)
class InterruptedChangeTest {
    private static final long PLAYED_TERM = 100;

    @TempDir
    Path directory;

    private TestGroup group;
    private int initialMembers;

    /** A group of two voters has one initial member and one added member. */
    private void start(int voters) throws Exception {
        initialMembers = voters == 2 ? 1 : voters;
        group = new TestGroup(directory, initialMembers);
        group.timing = new RatisSettings.Timing(300, 600, 2_000, 10_000, 1_500);
        group.start();
        if (voters == 2) {
            add("n2");
            promote(group, "n2");
        }
        write("/a", 1);
    }

    @AfterEach
    void close() {
        group.close();
    }

    private void write(String path, long zxid) throws Exception {
        group.awaitLeader().create(path).get(20, TimeUnit.SECONDS);
        group.awaitEqual(zxid);
    }

    private void add(String id) throws Exception {
        addListener(group, group.join(id));
        await().atMost(TestGroup.LIMIT).until(group.member(id).node::isAdmitted);
    }

    private TestMember restart(String id) throws Exception {
        return Integer.parseInt(id.substring(1)) <= initialMembers ? group.start(id) : group.join(id);
    }

    private static List<String> ids(String numbers) {
        return Stream.of(numbers.split(" ", -1)).map(number -> "n" + number).toList();
    }

    @Test
    void aVoterThatWasDownElectsAVoterAddedMeanwhile() throws Exception {
        start(3);
        group.kill("n3");
        add("n4");
        promote(group, "n4");
        remove(group, "n1");
        group.kill("n1");
        write("/b", 2);
        group.kill("n2");

        restart("n3");

        write("/c", 3);
        assertThat(group.member("n3").node.membership().hasVoter(new MemberId("n4")))
                .isTrue();
    }

    @Test
    void aListenerThatWasPromotedWhileItWasAwayVotes() throws Exception {
        start(2);
        add("n3");
        group.kill("n3");
        promote(group, "n3");
        group.kill("n1");
        group.kill("n2");

        restart("n2");
        restart("n3");

        write("/b", 2);
        assertThat(group.member("n3").node.membership().voters()).hasSize(3);
    }

    /** Ratis does not count the vote of n3, whose log is empty. */
    @Test
    void anInitialMemberWithAnEmptyLogCatchesUpWhenAnotherVoterReturns() throws Exception {
        initialMembers = 3;
        group = new TestGroup(directory, initialMembers);
        group.start("n1");
        group.start("n2");
        write("/a", 1);
        group.kill("n1");
        group.kill("n2");
        group.start("n3");
        restart("n2");

        restart("n1");

        write("/b", 2);
        assertThat(group.member("n3").state.zxid()).isEqualTo(2);
    }

    /** RB-28: All members crash while only some have the joint member list, and then some members restart. */
    @ParameterizedTest
    @CsvSource({
        // voters, listener, joint list, who has it, who returns, voters afterwards
        "2,   , 1 2 > 1,       1 2, 1 2, 1",
        "2,   , 1 2 > 1,       2,   1 2, 1 2",
        "2, n3, 1 2 +3 > 1 2 3, 1 2, 1 2, 1 2 3",
        "3, n4, 1 2 3 +4 > 1 2 3 4, 2 3 4, 2 3 4, 1 2 3 4",
        // The way that an earlier version replaces a member.
        "3, n4, 1 2 3 +4 > 2 3 4, 2 3 4, 2 3 4, 2 3 4",
    })
    void majoritiesOfBothHalvesOfAJointListElectALeader(
            int voters, String listener, String joint, String holders, String returning, String expected)
            throws Exception {
        start(voters);
        if (listener != null) {
            add(listener);
        }
        crashWith(joint, ids(holders));

        for (String id : ids(returning)) {
            restart(id);
        }

        TestMember leader = group.awaitLeader();
        leader.create("/b").get(20, TimeUnit.SECONDS);
        await().atMost(TestGroup.LIMIT).until(() -> leader.state.zxid() == 2);
        assertThat(leader.division().getRaftConf().getPreviousPeers()).isEmpty();
        assertThat(ListEntries.voters(leader.division().getRaftConf())).isEqualTo(expected);
    }

    /** Covers RB-35. */
    @Test
    void aLeaderThatCompletesARemovalDropsTheMember() throws Exception {
        start(3);
        crashWith("1 2 3 > 1 2", ids("1 2"));
        restart("n1");
        restart("n2");
        write("/b", 2);
        await().atMost(TestGroup.LIMIT)
                .untilAsserted(() -> assertThat(group.awaitLeader().node.progress())
                        .extracting(Progress::member)
                        .doesNotContain(new MemberId("n3")));
        FileUtils.deleteFully(group.directory("n3"));

        addListener(group, group.rejoin("n3"));

        group.awaitEqual(2);
    }

    /** Stops all members, and leaves a joint list at the end of some logs. */
    private void crashWith(String joint, List<String> holders) throws Exception {
        await().atMost(TestGroup.LIMIT)
                .until(() -> group.members().stream()
                                .map(member -> member.division().getRaftLog().getLastEntryTermIndex())
                                .distinct()
                                .count()
                        == 1);
        String leader = group.idOf(group.awaitLeader());
        group.ids().stream().filter(id -> !id.equals(leader)).forEach(group::kill);
        group.kill(leader);
        for (String id : holders) {
            append(restart(id).division(), joint);
            group.kill(id);
        }
    }

    private static void append(RaftServer.Division division, String joint) throws Exception {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        AppendEntriesRequestProto request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftPeerId.valueOf("played").toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(division.getGroup().getGroupId().toByteString())))
                .setLeaderTerm(PLAYED_TERM)
                .setLeaderCommit(-1)
                .setPreviousLog(last.toProto())
                .addEntries(ListEntries.entry(
                        PLAYED_TERM,
                        last.getIndex() + 1,
                        joint,
                        id -> division.getRaftConf()
                                .getPeer(RaftPeerId.valueOf(id), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)))
                .build();
        assertThat(((RaftServerProtocol) division).appendEntries(request).getResult())
                .isEqualTo(AppendResult.SUCCESS);
    }

    /** Covers RB-37. */
    @Test
    void aDeadListenerBlocksNoAddition() throws Exception {
        start(1);
        add("n2");
        group.kill("n2");
        TestMember leader = group.awaitLeader();
        // Ratis considers the listener alive until it has been silent for the maximum election timeout.
        await().atMost(TestGroup.LIMIT)
                .until(() -> leader.node.progress().get(0).silenceMs()
                        > leader.division().properties().maxRpcTimeoutMs());

        add("n3");

        assertThat(leader.node.membership().listeners()).hasSize(2);
    }

    /** RB-37: Unless n2 is marked as caught up, its responses would only make Ratis check whether n3 has caught up. */
    @Test
    void aPromotedVoterCommitsWhileAnotherMemberCatchesUp() throws Exception {
        group = new TestGroup(directory, 1);
        // The maximum election timeout is long, because Ratis also recomputes the commit index after that time without
        // any event, which would hide the bug.
        group.timing = new RatisSettings.Timing(60, 30_000, 30_000, 60_000, 1_500);
        group.start();
        add("n2");
        promote(group, "n2");
        TestMember leader = group.awaitLeader();
        Membership now = leader.node.membership();
        var filling = leader.node.change(now, new Membership(0, true, now.voters(), List.of(TestPeers.next("n3"))));

        for (int i = 1; i <= 20; i++) {
            write("/" + i, i);
        }

        assertThat(filling).isNotDone();
    }

    /** RB-38: The member crashes when it is in the member list, but has not yet recorded that in its marker file. */
    @Test
    void aRestartedJoiningMemberCatchesUpWithoutANewWrite() throws Exception {
        start(1);
        group.join("n2");
        Path marker = group.directory("n2").resolve(MemberMarker.FILE);
        byte[] joining = Files.readAllBytes(marker);
        addListener(group, group.member("n2"));
        write("/b", 2);
        group.kill("n2");
        FileUtils.deleteFully(group.directory("n2").resolve("raft"));
        Files.write(marker, joining);

        TestMember again = group.join("n2");

        await().atMost(TestGroup.LIMIT).until(again.node::isAdmitted);
        group.awaitEqual(2);
    }

    /** RB-46: Ratis would add the member without an appender, so that it never receives the log. */
    @Test
    void aJoiningMemberCatchesUpAfterItsAppenderHasFailed() throws Exception {
        start(1);
        Member joiner = group.join("n2").settings.selfMember();
        group.kill("n2");
        TestMember leader = group.awaitLeader();
        Membership now = leader.node.membership();
        var addition = leader.node.change(now, new Membership(0, true, now.voters(), List.of(joiner)));

        Appenders.failOnce(leader.division(), RaftPeerId.valueOf("n2"));
        group.join("n2");

        assertThat(addition).succeedsWithin(TestGroup.LIMIT);
        write("/b", 2);
    }

    /** Covers RB-34 and RB-36. */
    @Test
    void unsafeChangesAreRejected() throws Exception {
        start(3);
        TestMember leader = group.awaitLeader();
        Member self = leader.settings.selfMember();
        List<Member> others = leader.node.membership().voters().stream()
                .filter(member -> !member.equals(self))
                .toList();

        assertRejected(leader, List.of(self, others.get(0), TestPeers.next("n4")), List.of(), "only one voter");
        assertRejected(leader, List.of(self, others.get(0)), List.of(others.get(1)), "cannot become a listener");
        assertRejected(leader, others, List.of(), "transfer leadership");
    }

    private static void assertRejected(TestMember leader, List<Member> voters, List<Member> listeners, String reason) {
        Membership to = new Membership(0, true, voters, listeners);
        assertThatThrownBy(
                        () -> leader.node.change(leader.node.membership(), to).get(20, TimeUnit.SECONDS))
                .hasMessageContaining(reason);
    }
}
