package io.grove.server.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.command.FeatureLevel;
import io.grove.replication.Affiliation;
import io.grove.replication.Identity;
import io.grove.replication.Leadership;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipLog;
import io.grove.replication.Progress;
import io.grove.server.request.RejectionReason;
import io.grove.server.sim.SimTime;
import io.grove.server.testing.SilentLog;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the memberships through which leader A replaces X with N. Each letter is a member, and listeners follow a
 * slash.
 */
@Timeout(60)
class LeaderChangesTest {
    private static final long SILENCE_MS_MAX = 1_000;
    private static final MemberId LEADER = new MemberId("A");
    private static final MemberId ADDED = new MemberId("N");
    private static final MemberChange REPLACEMENT =
            new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant("", "", "N:2", ""));
    private static final MemberChange RETURN =
            new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant("", "", "X:2", ""));

    private final SimTime time = new SimTime();
    private final List<String> logged = new ArrayList<>();
    private boolean isLeading = true;
    private MemberId leader = LEADER;

    @ParameterizedTest(name = "{0}, {1} silent, {2} unreachable: {3}")
    @CsvSource({
        "ABX/,   '', '', ABX/N ABNX/ ABN/",
        // With four voters of which one is dead, losing N would lose the quorum.
        "ABX/,   X,  X,  ABX/N AB/N ABN/",
        "ABCDX/, DX, DX, ABCDX/N ABCD/N ABCDN/",
        "ABX/,   X,  '', ABX/N ABNX/ ABN/",
        "ABX/,   '', X,  ABX/N ABNX/ ABN/",
        "ABX/,   B,  B,  ABX/N ABNX/ ABN/",
        "ABCX/,  X,  X,  ABCX/N ABCNX/ ABCN/",
        "ABC/X,  X,  X,  ABC/NX ABC/N",
        // The replacement resumes from each state in which it can be interrupted.
        "ABX/N,  X,  X,  AB/N ABN/",
        "AB/N,   X,  X,  ABN/",
        "ABNX/,  X,  X,  ABN/",
        "ABN/,   X,  X,  ''"
    })
    void aMemberIsReplaced(String list, String silent, String unreachable, String expected) throws Exception {
        replace(new FakeEnsemble(list, silent, unreachable));

        assertThat(String.join(" ", logged)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}, has data: {1}, misses no vote: {2}")
    @CsvSource({
        // X was a voter: its readmission starts from the beginning, and from each state in which it can be interrupted.
        "ABX/,  false, true,  AB/ AB/X ABX/",
        "AB/,   false, false, AB/X ABX/",
        "AB/X,  false, false, AB/ AB/X ABX/",
        "AB/X,  true,  false, ABX/",
        "ABC/X, true,  false, ABCX/",
        // The member was removed before it saw itself as a voter in the membership.
        "AB/,   false, true,  AB/X ABX/",
        // X was a listener.
        "ABC/X, false, true,  ABC/ ABC/X",
        "AB/X,  false, true,  AB/ AB/X",
        "ABC/,  false, true,  ABC/X",
        "ABC/X, true,  true,  ''"
    })
    void lostMemberReturnsInItsFormerRole(String list, boolean hasData, boolean missesNoVote, String expected)
            throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble(list, "", "");
        ensemble.hasData = hasData;
        ensemble.missesNoVote = missesNoVote;

        assertThat(changes(ensemble).make(new ChangeOrder(RETURN, false, 0))).contains(ensemble.membership());

        assertThat(String.join(" ", logged)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"AB/X, false, ABX/", "AB/X, true, ABX/", "ABC/X, true, ''"})
    void listenerThatIsCatchingUpIsNotRemoved(String list, boolean missesNoVote, String expected) throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble(list, "", "");
        ensemble.hasData = false;
        ensemble.isJoining = true;
        ensemble.missesNoVote = missesNoVote;
        time.schedule(() -> ensemble.hasData = true, 200);

        assertThat(changes(ensemble).make(new ChangeOrder(RETURN, false, 0))).isPresent();

        assertThat(String.join(" ", logged)).isEqualTo(expected);
    }

    @Test
    void memberWithAnEarlierIncarnationIsNotPromoted() {
        FakeEnsemble ensemble = new FakeEnsemble("AB/X", "", "");
        ensemble.missesNoVote = false;
        ensemble.admissions = Map.of(new MemberId("X"), 7L);

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(RETURN, false, 0)))
                .hasMessageContaining("did not confirm its admission");

        assertThat(logged).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ABX/, '', AB/ AB/N ABN/", "ABX/, N, AB/ AB/N ABN/", "ABC/X, '', ABC/ ABC/N", "AB/X, '', AB/ AB/N"})
    void aNewIdAtTheOldAddressesTakesOverTheRole(String list, String id, String expected) throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble(list, "", "");
        ensemble.hasData = false;
        ensemble.atX = new Member(new MemberId("N"), "X:1", "X:2", "X:3");
        MemberChange change =
                new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant(id, "", "X:2", ""));

        assertThat(changes(ensemble).make(new ChangeOrder(change, false, 0))).contains(ensemble.membership());

        assertThat(String.join(" ", logged)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"X, wrong:1", "M, ''"})
    void memberStaysIfTheWaitingMemberIsNotTheNamedSuccessor(String id, String raftAddress) {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "");
        ensemble.hasData = false;
        MemberChange change =
                new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant(id, raftAddress, "X:2", ""));

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(change, false, 0)))
                .hasMessageContaining("is not the one that was named");

        assertThat(logged).isEmpty();
    }

    /** Ensembles with the same name and member IDs cannot determine which of them an empty member belongs to. */
    @Test
    void aMemberStaysIfItsIdWaitsAtOtherAddresses() {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "");
        ensemble.hasData = false;
        ensemble.atX = new Member(new MemberId("X"), "X:11", "X:12", "X:13");
        MemberChange change =
                new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant("X", "", "X:12", ""));

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(change, false, 0)))
                .hasMessageContaining("must be unique");

        assertThat(logged).isEmpty();
    }

    @ParameterizedTest(name = "{0} of ensemble {1} with Raft address {2}")
    @CsvSource({
        "X, other, X:1, is not waiting to be added",
        "N, other, X:1, is not waiting to be added",
        "X, test,  B:1, must be unique",
        "C, test,  X:1, must be unique"
    })
    void aMemberStaysIfItsSuccessorCannotBeAdded(String id, String cluster, String raftAddress, String rejection) {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/C", "", "");
        ensemble.hasData = false;
        ensemble.atX = new Member(new MemberId(id), raftAddress, "X:2", "X:3");
        ensemble.clusterOfX = cluster;

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(RETURN, false, 0)))
                .hasMessageContaining(rejection);

        assertThat(logged).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ABC/N, '', there is no member X", "AB/, '', there is no member X", "ABX/N, XN, has not caught up"})
    void replacementIsRejectedForAnUnknownMemberOrALaggingSuccessor(String list, String dead, String rejection) {
        assertThatThrownBy(() -> replace(new FakeEnsemble(list, dead, dead)))
                .isInstanceOf(ChangeRejectedException.class)
                .hasMessageContaining(rejection);

        assertThat(logged).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ABX/, B:2", "ANX/, N:2", "ABCX/, B:2", "ABCN/X, N:2"})
    void mistakenAddressOfAnotherVoterRemovesNobody(String list, String address) {
        MemberChange mistake =
                new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant("", "", address, ""));

        assertThatThrownBy(() -> changes(new FakeEnsemble(list, "", "")).make(new ChangeOrder(mistake, false, 0)))
                .isInstanceOfSatisfying(
                        ChangeRejectedException.class,
                        e -> assertThat(e.rejection().reason()).isEqualTo(RejectionReason.MEMBER_EXISTS));

        assertThat(logged).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"AB/, AB/N", "ABC/, ABC/N ABCN/"})
    void aLeaderHandsOverItsOwnReplacementWhileTheNumberOfVotersIsEven(String list, String expected) throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble(list, "", "");
        ensemble.transfer.complete(null);
        MemberChange own = new MemberChange.Replace(LEADER, new MemberChange.Applicant("", "", "N:2", ""));

        assertThat(changes(ensemble).make(new ChangeOrder(own, false, 0))).isEmpty();

        assertThat(String.join(" ", logged)).isEqualTo(expected);
    }

    @Test
    void aVoterThatHasStalledForAMomentDoesNotPreventAChange() throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble("ABNX/", "BN", "");
        time.schedule(() -> ensemble.silent = "", 2 * SILENCE_MS_MAX);

        replace(ensemble);

        assertThat(logged).containsExactly("ABN/");
    }

    @Test
    void voterThatNeverRespondedToANewLeaderDoesNotCountTowardTheQuorum() {
        FakeEnsemble ensemble = new FakeEnsemble("ABNX/", "BN", "BN");
        ensemble.silenceMs = SILENCE_MS_MAX / 2;

        assertThatThrownBy(() -> replace(ensemble)).hasMessageContaining("1 answers, which is not a majority");

        assertThat(logged).isEmpty();
    }

    /** The member that received a change forwards it to the next leader only after a NO_LEADER rejection. */
    @ParameterizedTest(name = "{0}: for {1}")
    @CsvSource({"ANXY/, a majority", "AX/N, a newcomer", "AN/, an heir"})
    void aLeaderThatIsDeposedWhileItWaitsDoesNotBlameTheOthers(String list, String awaited) {
        FakeEnsemble ensemble = new FakeEnsemble(list, "NXY", "");
        time.schedule(() -> isLeading = false, SILENCE_MS_MAX);
        MemberChange change = awaited.equals("an heir") ? new MemberChange.Lead(Optional.empty()) : REPLACEMENT;

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(change, false, 60_000)))
                .isInstanceOfSatisfying(
                        ChangeRejectedException.class,
                        rejected -> assertThat(rejected.rejection().reason()).isEqualTo(RejectionReason.NO_LEADER));

        assertThat(logged).isEmpty();
    }

    @Test
    void aNewMemberThatRespondsButDoesNotAdvanceFails() {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "");
        ensemble.catchUpMs = 600_000;
        ensemble.stalledMs = 600_000;

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(REPLACEMENT, false, 3_600_000)))
                .hasMessageContaining("member N has not caught up");
    }

    @Test
    void aNewMemberThatRespondsMayCatchUpSlowly() throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "");
        ensemble.catchUpMs = 600_000;

        changes(ensemble).make(new ChangeOrder(REPLACEMENT, false, 3_600_000));

        assertThat(logged).endsWith("ABN/");
    }

    @ParameterizedTest
    @CsvSource({"ABX/, 1", "ABX/N, 0"})
    void aNewMemberThatIsSilentFailsLongBeforeTheTimeout(String list, int stepDowns) {
        FakeEnsemble ensemble = new FakeEnsemble(list, "N", "");
        ensemble.catchUpMs = 600_000;
        ensemble.silenceMs = 3_600_000;

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(REPLACEMENT, false, 3_600_000)))
                .hasMessageContaining("member N has not caught up: it has not answered");
        assertThat(TimeUnit.NANOSECONDS.toSeconds(time.nanos())).isBetween(30L, 31L);
        assertThat(ensemble.stepDowns).isEqualTo(stepDowns);
    }

    @ParameterizedTest
    @CsvSource({"ABX/, N:2", "ABX/, X:2", "ABC/X, X:2"})
    void aMemberStaysIfItsSuccessorIsTooOld(String list, String peerAddress) {
        FakeEnsemble ensemble = new FakeEnsemble(list, "", "");
        ensemble.hasData = false;
        ensemble.knownLevel = FeatureLevel.FIRST;
        MemberChange change =
                new MemberChange.Replace(new MemberId("X"), new MemberChange.Applicant("", "", peerAddress, ""));

        assertThatThrownBy(() -> changes(ensemble).make(new ChangeOrder(change, false, 0)))
                .hasMessageContaining("supports feature levels only up to 1");
        assertThat(logged).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"AB/, AB/X ABX/", "AB/X, ABX/", "ABX/, ''"})
    void addingAVoterIsIdempotent(String list, String expected) throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble(list, "", "");

        assertThat(changes(ensemble).make(addition(true))).contains(ensemble.membership());
        assertThat(String.join(" ", logged)).isEqualTo(expected);
    }

    @Test
    void aPromotionCanBeRepeated() throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "");
        MemberChange change = new MemberChange.Promote(new MemberId("X"));

        assertThat(changes(ensemble).make(new ChangeOrder(change, false, 0))).contains(ensemble.membership());
        assertThat(logged).isEmpty();
    }

    @ParameterizedTest(name = "with a vote: {0}, has data: {1}")
    @CsvSource({"false, true", "true, false"})
    void aVoterThatIsNotAsRequestedIsNotReportedAsAdded(boolean asVoter, boolean hasData) {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", hasData ? "" : "X", "");
        ensemble.hasData = hasData;

        assertThatThrownBy(() -> changes(ensemble).make(addition(asVoter))).hasMessageContaining("must be unique");
    }

    private static ChangeOrder addition(boolean asVoter) {
        return new ChangeOrder(new MemberChange.Add(new MemberChange.Applicant("", "", "X:2", ""), asVoter), false, 0);
    }

    @Test
    void aVoterThatHasJustDiedIsNotChosenToLead() throws Exception {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "B");
        ensemble.transfer.complete(null);

        var _ = changes(ensemble).make(new ChangeOrder(new MemberChange.Lead(Optional.empty()), false, 0));

        assertThat(leader).isEqualTo(new MemberId("X"));
    }

    @Test
    void aFailedTransferNamesItsCause() {
        FakeEnsemble ensemble = new FakeEnsemble("ABX/", "", "");
        ChangeOrder order = new ChangeOrder(new MemberChange.Lead(Optional.of(new MemberId("B"))), false, 0);

        ensemble.transfer = new CompletableFuture<>() {
            @Override
            public Void get(long timeout, TimeUnit unit) throws TimeoutException {
                throw new TimeoutException();
            }
        };
        assertThatThrownBy(() -> changes(ensemble).make(order))
                .hasMessageEndingWith("member B did not take over leadership within 5000 ms");

        ensemble.transfer = CompletableFuture.failedFuture(
                new MembershipException(MembershipException.Reason.FAILED, "it is behind"));
        assertThatThrownBy(() -> changes(ensemble).make(order))
                .hasMessageEndingWith("member B did not take over leadership: it is behind");
    }

    /** Advances simulated time whenever the leader waits. */
    private final class AutoAdvancingScheduler implements Scheduler {
        @Override
        public ScheduledTask schedule(Runnable task, long delayMs) {
            ScheduledTask scheduled = time.schedule(task, delayMs);
            time.advance(delayMs);
            return scheduled;
        }

        @Override
        public ScheduledTask repeat(Runnable task, long periodMs) {
            throw new UnsupportedOperationException();
        }
    }

    private LeaderChanges changes(FakeEnsemble ensemble) {
        SilentLog log = new SilentLog(() -> new Leadership(1, Optional.of(leader), isLeading));
        LeaderSteps steps = new LeaderSteps(LEADER, log, ensemble, time, new AutoAdvancingScheduler(), SILENCE_MS_MAX);
        return new LeaderChanges(LEADER, ensemble, ensemble, steps);
    }

    private void replace(FakeEnsemble ensemble) throws ChangeRejectedException {
        assertThat(changes(ensemble).make(new ChangeOrder(REPLACEMENT, false, 0)))
                .contains(ensemble.membership());
    }

    private static Member member(String id) {
        return new Member(new MemberId(id), id + ":1", id + ":2", id + ":3");
    }

    private static List<Member> members(String letters) {
        return letters.chars().mapToObj(id -> member(Character.toString(id))).toList();
    }

    private static String letters(List<Member> members) {
        return members.stream().map(member -> member.id().value()).collect(Collectors.joining());
    }

    /** Commits each membership immediately, unless it has a new member that needs time to catch up. */
    private final class FakeEnsemble implements MembershipLog, MemberCalls {
        private String silent;
        private long silenceMs = 2 * SILENCE_MS_MAX;
        private final String unreachable;
        private Membership list;
        private boolean hasData = true;
        private boolean missesNoVote = true;
        private Map<MemberId, Long> admissions = Map.of(ADDED, 1L);
        private boolean isJoining;
        private long catchUpMs;
        private List<Member> catchingUp = List.of();
        private long stalledMs;
        private int stepDowns;
        private int knownLevel = FeatureLevel.KNOWN;
        private CompletableFuture<Void> transfer = new CompletableFuture<>();
        private Member atX = member("X");
        private String clusterOfX = "test";

        FakeEnsemble(String first, String silent, String unreachable) {
            int slash = first.indexOf('/');
            List<Member> voters = members(first.substring(0, slash));
            this.list = new Membership(1, true, voters, members(first.substring(slash + 1)));
            this.silent = silent;
            this.unreachable = unreachable;
        }

        @Override
        public UUID groupId() {
            return new UUID(0, 1);
        }

        @Override
        public Identity identity() {
            return identity(member(LEADER.value()));
        }

        private Identity identity(Member member) {
            long recorded = member.id().equals(ADDED) ? 1 : 0;
            long admission = member.equals(atX) && isJoining && !hasData ? Identity.JOINING : recorded;
            return new Identity(
                    member.equals(atX) ? clusterOfX : "test", groupId(), Affiliation.NONE, member, admission);
        }

        @Override
        public Membership membership() {
            return list;
        }

        @Override
        public Map<MemberId, Long> admissions() {
            return admissions;
        }

        @Override
        public int featureLevel() {
            return FeatureLevel.KNOWN;
        }

        @Override
        public boolean isAdmitted() {
            return true;
        }

        @Override
        public List<Progress> progress() {
            return Stream.concat(list.all(), catchingUp.stream())
                    .map(Member::id)
                    .filter(id -> !id.equals(LEADER))
                    .map(id -> new Progress(id, 0, silent.contains(id.value()) ? silenceMs : 0, stalledMs))
                    .toList();
        }

        @Override
        public CompletableFuture<Void> change(Membership from, Membership to) {
            catchingUp = to.all().filter(member -> !from.contains(member.id())).toList();
            if (catchUpMs == 0 || catchingUp.isEmpty()) {
                return commit(from, to);
            }
            CompletableFuture<Void> caughtUp = new CompletableFuture<>();
            time.schedule(() -> caughtUp.complete(null), catchUpMs);
            return caughtUp.thenCompose(done -> commit(from, to));
        }

        private CompletableFuture<Void> commit(Membership from, Membership to) {
            catchingUp = List.of();
            list = new Membership(from.index() + 1, true, to.voters(), to.listeners());
            logged.add(letters(to.voters()) + "/" + letters(to.listeners()));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Membership> change(String peerAddress, ChangeOrder order) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Description> describe(String peerAddress) {
            String id = peerAddress.substring(0, 1);
            if (unreachable.contains(id)) {
                return CompletableFuture.failedFuture(
                        new ChangeRejectedException(RejectionReason.MEMBER_NOT_READY, "no answer"));
            }
            Member found = id.equals("X") ? atX : member(id);
            return CompletableFuture.completedFuture(new Description(
                    identity(found),
                    list.contains(found.id()) && (hasData || !logged.isEmpty()),
                    Optional.of(LEADER),
                    list,
                    List.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    knownLevel,
                    missesNoVote));
        }

        @Override
        public Optional<MemberId> chooseSuccessor() {
            return list.voters().stream()
                    .map(Member::id)
                    .filter(id -> !id.equals(LEADER) && !(silent + unreachable).contains(id.value()))
                    .findFirst();
        }

        @Override
        public CompletableFuture<Void> transferLeadership(MemberId heir, long timeoutMs) {
            var _ = transfer.thenRun(() -> leader = heir);
            return transfer;
        }

        @Override
        public CompletableFuture<Void> stepDown() {
            stepDowns++;
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void markRemoved() {}
    }
}
