package io.grove.server.accidents;

import static io.grove.server.accidents.Majorities.with;
import static io.grove.server.accidents.Majorities.without;

import io.grove.api.v1.AddMemberRequest;
import io.grove.api.v1.ClusterServiceGrpc.ClusterServiceFutureStub;
import io.grove.api.v1.Member;
import io.grove.api.v1.PromoteMemberRequest;
import io.grove.api.v1.RemoveMemberRequest;
import io.grove.api.v1.ReplaceMemberRequest;
import io.grove.ratis.RatisNode;
import io.grove.replication.Membership;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One {@code grove members} command.
 * @param text the command
 * @param needed the member that must be running for the change, if any
 * @param leaving the member that the change removes, if any
 * @param majorities the voters before, during and after the change
 * @param lists how many member lists the change appends to the log
 * @param command sends the request
 * @param isMade whether a committed member list shows the change's result
 */
record Change(
        String text,
        List<Machine> needed,
        List<Machine> leaving,
        Majorities majorities,
        int lists,
        Function<ClusterServiceFutureStub, Future<?>> command,
        Predicate<Membership> isMade) {

    static Change add(Ensemble ensemble, Machine added, boolean asVoter) {
        List<Machine> voters = ensemble.voters();
        AddMemberRequest request = AddMemberRequest.newBuilder()
                .setMember(applicant(added))
                .setPromote(asVoter)
                .setCatchUpTimeout(catchUp(ensemble))
                .build();
        return new Change(
                "add " + added + (asVoter ? " --promote" : ""),
                List.of(added),
                List.of(),
                new Majorities(List.of(voters, asVoter ? with(voters, List.of(added)) : voters), List.of()),
                asVoter ? 4 : 2,
                cluster -> cluster.addMember(request),
                list -> asVoter ? list.hasVoter(added.memberId()) : list.contains(added.memberId()));
    }

    static Change promote(Ensemble ensemble, Machine listener) {
        List<Machine> voters = ensemble.voters();
        PromoteMemberRequest request = PromoteMemberRequest.newBuilder()
                .setId(listener.id())
                .setCatchUpTimeout(catchUp(ensemble))
                .build();
        return new Change(
                "promote " + listener,
                List.of(listener),
                List.of(),
                new Majorities(List.of(voters, with(voters, List.of(listener))), List.of()),
                2,
                cluster -> cluster.promoteMember(request),
                list -> list.hasVoter(listener.memberId()));
    }

    static Change remove(Ensemble ensemble, Machine old) {
        List<Machine> voters = ensemble.voters();
        RemoveMemberRequest request =
                RemoveMemberRequest.newBuilder().setId(old.id()).build();
        return new Change(
                "remove " + old,
                List.of(),
                List.of(old),
                new Majorities(List.of(voters, without(voters, List.of(old))), List.of()),
                2,
                cluster -> cluster.removeMember(request),
                list -> !list.contains(old.memberId()));
    }

    static Change replace(Ensemble ensemble, Machine old, Machine added) {
        List<Machine> before = ensemble.voters();
        List<Machine> both = before.contains(old) ? with(before, List.of(added)) : before;
        List<Machine> after = without(both, List.of(old));
        return new Change(
                "replace " + old + " " + added,
                List.of(added),
                List.of(old),
                new Majorities(List.of(before, both, after), List.of()),
                before.contains(old) ? 6 : 4,
                cluster -> needsRemoval(ensemble.list(), old, added)
                        ? cluster.removeMember(
                                RemoveMemberRequest.newBuilder().setId(old.id()).build())
                        : replacement(ensemble, old, added).apply(cluster),
                list -> !list.contains(old.memberId())
                        && (before.contains(old) ? list.hasVoter(added.memberId()) : list.contains(added.memberId())));
    }

    /** Whether an interrupted replacement in an even-sized ensemble has to be finished with {@code members remove}. */
    private static boolean needsRemoval(Membership list, Machine old, Machine added) {
        return list.hasVoter(old.memberId())
                && list.hasVoter(added.memberId())
                && list.voters().size() % 2 == 1;
    }

    /**
     * Returns the member being replaced if it is down. It may be removed first, so the test cannot count it toward any
     * majority.
     */
    List<Machine> givenUp() {
        return leaving.stream()
                .filter(machine -> !needed.isEmpty() && !machine.runs())
                .toList();
    }

    /** Readmits a voter whose data directory is lost. */
    static Change readmit(Ensemble ensemble, Machine lost) {
        List<Machine> voters = ensemble.voters();
        return new Change(
                "replace " + lost + " " + lost,
                List.of(lost),
                List.of(),
                new Majorities(List.of(voters, without(voters, List.of(lost))), List.of(lost)),
                6,
                replacement(ensemble, lost, lost),
                list -> list.hasVoter(lost.memberId())
                        && lost.isReady()
                        && lost.log().filter(RatisNode::isAdmitted).isPresent());
    }

    private static Function<ClusterServiceFutureStub, Future<?>> replacement(
            Ensemble ensemble, Machine old, Machine added) {
        ReplaceMemberRequest request = ReplaceMemberRequest.newBuilder()
                .setId(old.id())
                .setMember(applicant(added))
                .setCatchUpTimeout(catchUp(ensemble))
                .build();
        return cluster -> cluster.replaceMember(request);
    }

    private static Member applicant(Machine machine) {
        return Member.newBuilder().setPeerAddress(machine.peerAddress()).build();
    }

    /** The catch-up timeout. It is longer than the operator waits, so that it cannot hide a command that hangs. */
    private static com.google.protobuf.Duration catchUp(Ensemble ensemble) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(6 * ensemble.limit().toSeconds())
                .build();
    }
}
