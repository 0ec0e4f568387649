package io.grove.api.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import io.grove.api.v1.CertificateExpiry;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Member;
import io.grove.api.v1.MemberLink;
import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.Role;
import io.grove.api.v1.StartProblem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which members can be stopped safely, according to the members' checks. The leader is always m1. */
class StopRulesTest {
    private final Map<String, GetStatusResponse.Builder> responses = new LinkedHashMap<>();
    private final List<Absent> absent = new ArrayList<>();
    private List<String> all = List.of();

    @Test
    void anyMemberOfAHealthyEnsembleCanStop() {
        ensemble(3, 1);

        assertThat(stoppable()).containsExactly("m1", "m2", "m3", "m4");
        assertThat(verdict("m1").leaders()).containsExactly("m2", "m3");
        assertThat(verdict("m2").leaders()).containsExactly("m1");
        assertThat(diagnosis().findings()).isEmpty();
    }

    @Test
    void theOnlyVoterCannotStopButGetsNoWarning() {
        ensemble(1, 1);

        assertThat(stoppable()).containsExactly("m2");
        assertThat(diagnosis().findings()).isEmpty();
    }

    @Test
    void theLeaderCannotStopIfOneFollowerCannotReachTheOther() {
        ensemble(3, 0);
        link("m2", "m3").setProblem("timed out");

        assertThat(stoppable()).containsExactly("m2", "m3");
        assertThat(sentences(diagnosis().findings()))
                .containsExactly(
                        "m2 cannot reach m3: timed out",
                        "without m1, the ensemble accepts no writes: no 2 of m2 and m3 all reach each other");
    }

    /**
     * Without m1, m2 reaches a majority, but that is not enough: m3 may have the longest log and so withhold its vote,
     * while it reaches too few members to win itself.
     */
    @Test
    void anElectionNeedsAMajorityThatIsFullyLinked() {
        ensemble(5, 0);
        cut("m3", "m4");
        cut("m3", "m5");
        assertThat(verdict("m1").leaders()).containsExactly("m2", "m4", "m5");

        cut("m4", "m5");

        assertThat(stoppable()).containsExactly("m2", "m3", "m4", "m5");
    }

    @Test
    void aMemberThatCannotReachTheLeaderWouldNotComeBack() {
        ensemble(5, 0);
        link("m2", "m1").setProblem("Connection refused");
        assertThat(verdict("m2").isSafe()).isFalse();

        link("m2", "m1").setProblemAfterRestart("");
        assertThat(verdict("m2").isSafe()).isTrue();

        link("m1", "m2").setProblem("Connection refused");
        assertThat(verdict("m2").isSafe()).isFalse();
    }

    @Test
    void onlyVotersThatCanAcknowledgeWritesCount() {
        ensemble(3, 1);
        responses.get("m3").setNotReady("catching up");
        assertThat(stoppable()).containsExactly("m3", "m4");

        responses.get("m3").clearNotReady().getHealthBuilder().setDiskStalled(seconds(20));
        assertThat(stoppable()).containsExactly("m3", "m4");

        responses
                .get("m3")
                .clearHealth()
                .getChecksBuilder()
                .addStartProblems(StartProblem.newBuilder().setCause("data"));
        assertThat(stoppable()).containsExactly("m4");

        leave("m3", "Connection refused");
        assertThat(stoppable()).containsExactly("m4");
        assertThat(verdict("m1").obstacles())
                .filteredOn(finding -> finding.name().equals("GroveMemberDown"))
                .extracting(finding -> finding.next().command())
                .containsExactly("check the client address of m3 in the setting members, and the firewall");
    }

    @Test
    void aVoterThatIsAboutToReloadARejectedCertificateDoesNotCount() {
        ensemble(3, 0);
        link("m3", "m1").setProblemAfterRestart("Connection refused");
        assertThat(verdict("m2").isSafe()).isTrue();

        link("m3", "m1").setProblemAfterRestart("its certificate CN=m1 is signed by CN=ca, which is not a CA");

        assertThat(verdict("m2").isSafe()).isFalse();
    }

    @Test
    void aStartProblemStopsOnlyItsOwnMemberFromBeingStopped() {
        ensemble(3, 0);
        responses
                .get("m2")
                .getChecksBuilder()
                .addStartProblems(StartProblem.newBuilder().setCause("settings"));

        assertThat(stoppable()).containsExactly("m1", "m3");
        assertThat(sentences(verdict("m2").obstacles()))
                .containsExactly("m2 would not come back after a restart: it has a problem with its settings; the"
                        + " details need the duty observe");
    }

    @Test
    void nothingStopsWhileTheVotersChange() {
        ensemble(3, 1);
        responses.get("m2").getMembersBuilder(3).setVoter(true);

        assertThat(stoppable()).isEmpty();
    }

    @Test
    void noMemberCanStopWhileOneRunsAReleaseBefore03() {
        ensemble(5, 0);
        responses.get("m5").setVersion("0.2.0-SNAPSHOT").clearChecks();

        assertThat(stoppable()).isEmpty();
        assertThat(sentences(verdict("m2").obstacles()))
                .containsExactly("member m5 runs a release before 0.3: " + Diagnosis.UPGRADE_STEP);
    }

    @Test
    void eachSilentMemberHasItsOwnCauseAndNextStep() {
        ensemble(5, 0);
        leave("m4", "member m4:1 presents a certificate that this client does not accept: no such name");
        leave("m5", "UNAVAILABLE: io exception (Connection refused: tls.example:1)");
        link("m1", "m5").setProblem("Connection refused");
        link("m2", "m5").setProblem("Connection refused");
        link("m3", "m5").setProblem("Connection refused");

        List<Finding> bugs = diagnosis().memberProblems().toList();

        assertThat(bugs.get(0).sentence()).contains("does not accept: no such name", "reachable from m1, m2 and m3");
        assertThat(bugs.get(0).next().command()).contains("certificate files of m4");
        assertThat(bugs.get(1).sentence()).isEqualTo("m5 does not answer: connection refused");
        assertThat(bugs.get(1).next().command()).startsWith("start m5");
    }

    @Test
    void metricsOfAMemberThatIsNotReadyRaiseNoWarning() {
        ensemble(3, 0);
        responses.get("m3").setStateBytes(99).setStateBytesMax(100);
        assertThat(diagnosis().findings()).extracting(Finding::name).containsExactly("GroveStateNearLimit");

        responses.get("m3").setNotReady("no contact with a leader");

        assertThat(diagnosis().findings()).extracting(Finding::name).containsExactly("GroveMemberNotReady");
    }

    @Test
    void anExpiringCaIsNotRenewedLikeAMembersCertificate() {
        ensemble(3, 0);
        responses
                .get("m2")
                .getChecksBuilder()
                .addCertificates(CertificateExpiry.newBuilder()
                        .setSubject("CN=ca")
                        .setCa(true)
                        .setRemaining(seconds(3 * 86_400)));

        Finding finding = diagnosis().findings().get(0);

        assertThat(finding.sentence()).isEqualTo("m2 has a CA certificate, CN=ca, that expires in 3 days");
        assertThat(finding.next().command()).startsWith("grove certs authority renew");
    }

    @Test
    void aMemberCanStopOnlyIfTheReadyMembersCanHoldItsWatches() {
        ensemble(3, 1);
        watches("m1", 600);
        watches("m2", 600);
        watches("m3", 600);
        watches("m4", 900);
        assertThat(stoppable()).containsExactly("m1", "m2", "m3", "m4");

        // The free capacity of the listener m4 does not count, because a voter's clients may not know its address.
        watches("m2", 601);
        watches("m4", 0);
        assertThat(sentences(verdict("m2").obstacles()))
                .containsExactly("the other members have no room for the watches of m2, so some of its clients would be"
                        + " locked out");
    }

    @Test
    void watchesOnPathsThatTheOthersHaveAlreadyNeedNoRoom() {
        ensemble(3, 0);
        for (String id : List.of("m1", "m2", "m3")) {
            watches(id, 700);
            responses.get(id).getCapacitiesBuilder(0).setEnsembleShare(0.72);
        }

        assertThat(stoppable()).containsExactly("m1", "m2", "m3");
    }

    private void watches(String id, long used) {
        responses
                .get(id)
                .clearCapacities()
                .addCapacitiesBuilder()
                .setResource("watches_bytes")
                .setUsed(used)
                .setLimit(1_000);
    }

    private void ensemble(int voters, int listeners) {
        all = IntStream.rangeClosed(1, voters + listeners)
                .mapToObj(n -> "m" + n)
                .toList();
        for (String id : all) {
            GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setMember(id))
                    .setLeader("m1")
                    .setRole(id.equals("m1") ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER);
            for (String other : all) {
                Member.Builder member = Member.newBuilder().setId(other);
                if (!other.equals(id)) {
                    status.getChecksBuilder().addLinks(MemberLink.newBuilder().setTo(member));
                }
                status.addMembers(member.setVoter(all.indexOf(other) < voters));
            }
            responses.put(id, status);
        }
    }

    private MemberLink.Builder link(String from, String to) {
        return responses.get(from).getChecksBuilder().getLinksBuilderList().stream()
                .filter(link -> link.getTo().getId().equals(to))
                .findFirst()
                .orElseThrow();
    }

    private void cut(String one, String other) {
        link(one, other).setProblem("timed out");
        link(other, one).setProblem("timed out");
    }

    private void leave(String id, String obstacle) {
        responses.remove(id);
        absent.add(new Absent(id, id, obstacle));
    }

    private Diagnosis diagnosis() {
        Map<String, GetStatusResponse> byAddress = new LinkedHashMap<>();
        responses.forEach((id, status) -> byAddress.put(id + ":1", status.build()));
        return new Diagnosis(byAddress, absent);
    }

    private StopVerdict verdict(String member) {
        return diagnosis().stopVerdict(member);
    }

    private List<String> stoppable() {
        return all.stream().filter(id -> verdict(id).isSafe()).toList();
    }

    private static List<String> sentences(List<Finding> findings) {
        return findings.stream().map(Finding::sentence).toList();
    }

    private static Duration seconds(long seconds) {
        return Duration.newBuilder().setSeconds(seconds).build();
    }
}
