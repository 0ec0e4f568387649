package io.grove.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.FeatureLevel;
import io.grove.replication.Affiliation;
import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.Progress;
import io.grove.server.time.SystemTicker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the membership follows the StatefulSet's replica count. Each digit in a string is a pod ordinal. */
class ReplicasTest {
    private static final long SILENCE_MS_MAX = 1_000;

    private static Member member(String id, String namespace) {
        String host = id + ".grove-members." + namespace + ".svc";
        return new Member(new MemberId(id), host + ":3", host + ":2", host + ":1");
    }

    private static Member pod(int number) {
        return member("grove-" + number, "here");
    }

    private static List<Member> pods(String digits) {
        return digits.chars().mapToObj(digit -> pod(digit - '0')).toList();
    }

    private static Description describe(Member self, Member leader, Membership list, List<Member> dead) {
        return new Description(
                new Identity("test", new UUID(0, 1), Affiliation.NONE, self, 0),
                list.contains(self.id()),
                Optional.of(leader.id()),
                list,
                list.all()
                        .filter(member -> !member.equals(leader))
                        .map(member -> new Progress(member.id(), 0, dead.contains(member) ? 2 * SILENCE_MS_MAX : 0))
                        .toList(),
                Map.of(),
                Map.of(),
                Map.of(),
                FeatureLevel.KNOWN,
                true);
    }

    private static String text(List<MemberChange> changes) {
        return changes.stream()
                .map(change -> change instanceof MemberChange.Remove remove
                        ? "-" + remove.id().value()
                        : change instanceof MemberChange.Promote promote
                                ? "+" + promote.id().value()
                                : "add")
                .collect(Collectors.joining(" "))
                .replace("grove-", "");
    }

    @ParameterizedTest(name = "{0} replicas, voters {1}, listeners {2}, leader {3}, dead {4}: {5}")
    @CsvSource({
        "3, 012,   '', 0, '', ''",
        // A pod that is down stays a member.
        "3, 012,   '', 0, 2,  ''",
        "3, 01234, '', 0, '', -4",
        "3, 01234, '', 4, '', -3",
        "3, 0124,  '', 4, '', -4",
        "1, 012,   '', 0, 1,  -1",
        "3, 012,   3,  0, '', -3",
        "5, 012,   3,  0, '', ''",
        "5, 012,   34, 0, 4,  ''",
        "5, 012,   34, 0, '', +3",
        "5, 0123,  4,  0, '', +4",
        "4, 012,   3,  0, '', +3",
        "1, 12,    0,  1, '', +0 -2"
    })
    void membershipChangesFollowTheReplicaCount(
            int count, String voters, String listeners, int leader, String dead, String expected) {
        Membership list = new Membership(1, true, pods(voters), pods(listeners));

        List<MemberChange> changes = new Replicas(pod(0), "grove", true, count)
                .changes(describe(pod(leader), pod(leader), list, pods(dead)), SILENCE_MS_MAX);

        assertThat(text(changes)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"3, '', 1", "2, '', 0", "1, -listeners-1, 1", "0, -listeners-1, 2"})
    void listenersFollowTheListenerReplicaCountAndAreNotPromoted(int count, String expected, int mismatches) {
        List<Member> listeners = List.of(member("grove-listeners-0", "here"), member("grove-listeners-1", "here"));
        Membership list = new Membership(1, true, pods("01"), listeners);
        Description leader = describe(pod(0), pod(0), list, List.of());
        Replicas replicas = new Replicas(pod(0), "grove-listeners", false, count);

        assertThat(text(replicas.changes(leader, SILENCE_MS_MAX))).isEqualTo(expected);
        assertThat(replicas.mismatches(list)).isEqualTo(mismatches);
        assertThat(new Replicas(pod(0), "grove", true, 3).changes(leader, SILENCE_MS_MAX))
                .isEmpty();
    }

    @Test
    void membersWithOtherNamesOrDomainsStay() {
        List<Member> voters = List.of(pod(0), member("grove-old-4", "here"), member("grove-3", "there"));
        Membership list = new Membership(1, true, voters, List.of(member("grove-04", "here"), member("n4", "here")));
        Replicas replicas = new Replicas(pod(0), "grove", true, 1);

        assertThat(replicas.changes(describe(pod(0), pod(0), list, List.of()), SILENCE_MS_MAX))
                .isEmpty();
        assertThat(replicas.mismatches(list)).isZero();
    }

    @Test
    void stoppingMemberStaysUntilSurplusMembersAreRemoved() {
        Leader leader = new Leader("01234");

        assertThat(leader.watchOf(0, set -> 1).linger()).isFalse();

        assertThat(text(leader.made)).isEqualTo("-4 -3 -2 -1");
    }

    @Test
    void replicaCountIsRereadBeforeEachChange() {
        Leader leader = new Leader("01234");
        ReplicasMonitor monitor = leader.watchOf(0, set -> leader.made.isEmpty() ? 3 : 5);

        monitor.tick();

        assertThat(text(leader.made)).isEqualTo("-4");
        assertThat(monitor.mismatches()).isEqualTo(1);
    }

    @Test
    void listenerPodsThatNeverRunAddToTheMismatchCount() {
        Leader leader = new Leader("012");
        ReplicasMonitor voters = leader.watchOf(0, set -> 4);
        ReplicasMonitor listeners = leader.watchOf(0, "grove-listeners", set -> 2);
        List<ReplicasMonitor> both = List.of(voters, listeners);
        assertThat(ReplicasMonitor.mismatchesOf(both)).isNaN();

        voters.tick();
        assertThat(ReplicasMonitor.mismatchesOf(both)).isEqualTo(1);
        listeners.tick();
        assertThat(ReplicasMonitor.mismatchesOf(both)).isEqualTo(3);
    }

    @Test
    void aNewPodAsksToBeAddedOnlyWhileItIsWanted() {
        Leader leader = new Leader("012");

        leader.watchOf(3, set -> 3).tick();
        leader.watchOf(4, set -> 5).tick();

        assertThat(leader.list.listeners()).containsExactly(pod(4));
    }

    @Test
    void zeroReplicasAndAFailingApiChangeNothing() {
        Leader leader = new Leader("012");
        ReplicasMonitor.Scale failing = set -> {
            throw new IOException("refused");
        };

        for (ReplicasMonitor monitor : List.of(leader.watchOf(0, set -> 0), leader.watchOf(2, failing))) {
            monitor.tick();
            assertThat(monitor.linger()).isFalse();
            assertThat(monitor.mismatches()).isNaN();
        }

        assertThat(leader.made).isEmpty();
    }

    /** The first pod, which applies each addition and removal immediately. */
    private static final class Leader implements MemberCalls {
        private final List<MemberChange> made = new ArrayList<>();
        private Membership list;

        Leader(String voters) {
            list = new Membership(1, true, pods(voters), List.of());
        }

        ReplicasMonitor watchOf(int number, ReplicasMonitor.Scale scale) {
            return watchOf(number, "", scale);
        }

        ReplicasMonitor watchOf(int number, String set, ReplicasMonitor.Scale scale) {
            return new ReplicasMonitor(
                    pod(number), set, pods("0"), () -> of(number), this, scale, new SystemTicker(), SILENCE_MS_MAX);
        }

        private Description of(int number) {
            return ReplicasTest.describe(pod(number), pod(0), list, List.of());
        }

        @Override
        public CompletableFuture<Description> describe(String peerAddress) {
            return CompletableFuture.completedFuture(of(0));
        }

        @Override
        public CompletableFuture<Membership> change(String peerAddress, ChangeOrder order) {
            assertThat(order.isForced()).isFalse();
            made.add(order.change());
            List<Member> voters = new ArrayList<>(list.voters());
            List<Member> listeners = new ArrayList<>(list.listeners());
            if (order.change() instanceof MemberChange.Remove remove) {
                voters.removeIf(member -> member.id().equals(remove.id()));
            } else {
                listeners.add(
                        member(((MemberChange.Add) order.change()).applicant().id(), "here"));
            }
            list = new Membership(list.index() + 1, true, voters, listeners);
            return CompletableFuture.completedFuture(list);
        }
    }
}
