package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipException.Reason;
import io.grove.replication.ReplicationStatus.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding, promoting and removing members. */
@Tag("ensemble")
@Timeout(60)
public class RatisMembershipTest {
    @TempDir
    Path directory;

    @Test
    void listenerIsAddedAndPromoted() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember leader = group.awaitLeader();
            leader.create("/a").get(10, TimeUnit.SECONDS);
            TestMember joiner = group.join("n2");
            assertThat(joiner.node.isAdmitted()).isFalse();

            addListener(group, joiner);

            group.awaitEqual(1);
            await().atMost(TestGroup.LIMIT).until(joiner.node::isAdmitted);
            assertThat(joiner.node.status().role()).isEqualTo(Role.LISTENER);
            assertThat(leader.node.membership().listeners()).containsExactly(joiner.settings.selfMember());

            promote(group, "n2");

            leader.create("/b").get(10, TimeUnit.SECONDS);
            group.awaitEqual(2);
            await().atMost(TestGroup.LIMIT)
                    .until(() -> joiner.node.status().role() == Role.FOLLOWER
                            && joiner.node.membership().isSettled());
            assertThat(joiner.node.membership().voters())
                    .containsExactly(leader.settings.selfMember(), joiner.settings.selfMember());
        }
    }

    /** The joining member catches up from a snapshot, because the earlier log is gone. */
    @Test
    void joinerGetsASnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember leader = group.awaitLeader();
            for (int i = 0; i < 10; i++) {
                leader.create("/" + i).get(10, TimeUnit.SECONDS);
            }
            leader.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            TestMember joiner = group.join("n2");

            addListener(group, joiner);

            group.awaitEqual(10);
            await().atMost(TestGroup.LIMIT).until(joiner.node::isAdmitted);
            group.kill("n2");
            leader.create("/last").get(10, TimeUnit.SECONDS);
            assertThat(group.join("n2").node.isAdmitted()).isTrue();
            group.awaitEqual(11);
        }
    }

    /** The member list is in the log, but the addresses are in the settings. */
    @Test
    void membersRestartAtNewAddresses() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            group.awaitLeader().create("/a").get(10, TimeUnit.SECONDS);
            addListener(group, group.join("n4"));
            promote(group, "n4");
            await().atMost(TestGroup.LIMIT).until(group.member("n4").node::isAdmitted);
            List<String> ids = group.ids();
            ids.forEach(group::close);
            group.move();
            for (String id : ids) {
                group.start(id);
            }

            group.awaitLeader().create("/b").get(10, TimeUnit.SECONDS);

            group.awaitEqual(2);
            List<Member> moved = ids.stream()
                    .map(id -> group.member(id).settings.selfMember())
                    .toList();
            assertThat(group.awaitLeader().node.membership().voters()).isEqualTo(moved);
        }
    }

    /** After a membership change, the member list in the settings no longer counts. */
    @Test
    void membersAreKeptOverRestarts() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            group.awaitLeader().create("/a").get(10, TimeUnit.SECONDS);
            addListener(group, group.join("n4"));
            promote(group, "n4");
            String removed = group.idOf(group.anyFollowerOf(List.of("n1", "n2", "n3")));
            change(group, without(group.awaitLeader().node.membership(), removed));
            group.kill(removed);
            Membership changed = group.awaitLeader().node.membership();
            List<String> left = group.ids();

            left.forEach(group::kill);
            for (String id : left) {
                if (id.equals("n4")) {
                    group.join(id);
                } else {
                    group.start(id);
                }
            }

            group.awaitLeader().create("/b").get(10, TimeUnit.SECONDS);
            group.awaitEqual(2);
            assertThat(group.members())
                    .allSatisfy(member ->
                            assertThat(member.node.membership().voters()).isEqualTo(changed.voters()));
        }
    }

    /** The member starts to join again, because it is not part of the ensemble yet. */
    @Test
    void joinerRestartsBeforeItIsAdded() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            group.awaitLeader().create("/a").get(10, TimeUnit.SECONDS);
            group.join("n2");
            group.kill("n2");
            TestMember joiner = group.join("n2");

            addListener(group, joiner);

            group.awaitEqual(1);
            assertThat(joiner.node.status().role()).isEqualTo(Role.LISTENER);
        }
    }

    /**
     * The member receives the log from the beginning, including member lists in which it was a voter; its new
     * incarnation is what counts.
     */
    @Test
    void initialMemberRejoinsWithAnEmptyDirectory() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            group.awaitLeader().create("/a").get(10, TimeUnit.SECONDS);
            String lost = group.idOf(group.anyFollower());
            group.kill(lost);
            FileUtils.deleteFully(directory.resolve(lost));
            change(group, without(group.awaitLeader().node.membership(), lost));

            TestMember back = group.rejoin(lost);
            addListener(group, back);
            group.awaitEqual(1);
            await().atMost(TestGroup.LIMIT).until(back.node::isAdmitted);
            promote(group, lost);

            long admission = group.awaitLeader().node.admissions().get(new MemberId(lost));
            assertThat(admission).isPositive();
            await().atMost(TestGroup.LIMIT)
                    .until(() -> !back.node.isReplaced(admission) && back.node.isReplaced(admission + 1));
            group.awaitLeader().create("/b").get(10, TimeUnit.SECONDS);
            group.awaitEqual(2);
        }
    }

    @Test
    void idOfAMemberIsNotTakenTwice() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            addListener(group, group.join("n2"));
            group.kill("n2");
            Path lost = directory.resolve("n2");
            FileUtils.deleteFully(lost);

            assertThatThrownBy(() -> group.join("n2"))
                    .isInstanceOf(StartRejectedException.class)
                    .hasMessageContaining("has a member 'n2' already");
        }
    }

    @Test
    void removedMemberRejectsToStart() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            String removed = group.idOf(group.anyFollower());
            TestMember member = group.member(removed);
            change(group, without(group.awaitLeader().node.membership(), removed));
            member.node.markRemoved();
            group.kill(removed);

            assertThatThrownBy(() -> group.start(removed))
                    .isInstanceOf(StartRejectedException.class)
                    .hasMessageContaining("was removed from ensemble");
        }
    }

    @Test
    void changeOfAnOldMembershipIsRejected() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            Membership old = group.awaitLeader().node.membership();
            Membership other = without(old, "n1");

            assertThatThrownBy(() -> group.awaitLeader().node.change(other, old).get(10, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(MembershipException.class)
                    .hasMessageContaining("different");
        }
    }

    @Test
    void leadershipIsHandedOver() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.awaitLeader();
            TestMember heir = group.anyFollower();

            leader.node.transferLeadership(heir.settings.self(), 5_000).get(10, TimeUnit.SECONDS);

            await().atMost(TestGroup.LIMIT).until(heir::leads);
        }
    }

    public static void addListener(TestGroup group, TestMember joiner) throws Exception {
        Membership now = group.awaitLeader().node.membership();
        List<Member> listeners = Stream.concat(now.listeners().stream(), Stream.of(joiner.settings.selfMember()))
                .toList();
        change(group, new Membership(0, true, now.voters(), listeners));
    }

    static void promote(TestGroup group, String id) throws Exception {
        Membership now = group.awaitLeader().node.membership();
        Member member = now.find(new MemberId(id)).orElseThrow();
        Membership rest = without(now, id);
        List<Member> voters =
                Stream.concat(rest.voters().stream(), Stream.of(member)).toList();
        change(group, new Membership(0, true, voters, rest.listeners()));
    }

    /** Transfers leadership first, if that member leads. */
    static void remove(TestGroup group, String id) throws Exception {
        TestMember leader = group.awaitLeader();
        if (group.idOf(leader).equals(id)) {
            leader.node.handOver();
            await().atMost(TestGroup.LIMIT).until(() -> !leader.leads());
        }
        change(group, without(group.awaitLeader().node.membership(), id));
    }

    private static Membership without(Membership membership, String id) {
        return new Membership(
                0,
                true,
                membership.voters().stream()
                        .filter(member -> !member.id().value().equals(id))
                        .toList(),
                membership.listeners().stream()
                        .filter(member -> !member.id().value().equals(id))
                        .toList());
    }

    /** Retries with the new leader if leadership moves, which may happen at any time. */
    private static void change(TestGroup group, Membership to) throws Exception {
        TestMember leader;
        do {
            leader = group.awaitLeader();
        } while (!isChanged(leader, to));
    }

    private static boolean isChanged(TestMember leader, Membership to) throws Exception {
        try {
            leader.node.change(leader.node.membership(), to).get(20, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof MembershipException failure && failure.reason() == Reason.NOT_LEADER) {
                return false;
            }
            throw e;
        }
    }
}
