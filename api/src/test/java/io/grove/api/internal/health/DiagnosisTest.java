package io.grove.api.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Member;
import io.grove.api.v1.ResponseHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The findings derived from the members' status responses. Members m1 to m3 are voters; the others are listeners. */
class DiagnosisTest {
    private final Map<String, GetStatusResponse.Builder> responses = new LinkedHashMap<>();
    private List<String> all = List.of("m1", "m2", "m3");

    @Test
    void nothingIsWrong() {
        respond("m1", "m2", "m3");

        assertThat(found()).isEmpty();
    }

    @Test
    void unfinishedMoveIsAnOutage() {
        respond("m1", "m2", "m3");
        responses.values().forEach(status -> status.setMoving(true));

        assertThat(found()).containsExactly("outage GroveMemberNotReady");
    }

    @Test
    void aLeaderThatCommitsNoWritesIsAnOutage() {
        respond("m1", "m2", "m3");
        responses
                .values()
                .iterator()
                .next()
                .getHealthBuilder()
                .getCommitStalledBuilder()
                .setSeconds(12);

        assertThat(found()).containsExactly("outage GroveCommitStalled");
        assertThat(outage()).contains("the leader m1 has committed none of its writes for 12 s");
    }

    @Test
    void aMemberIsGone() {
        respond("m1", "m3");

        assertThat(found()).containsExactly("defect GroveMemberDown", "warning GroveNoSpareMember");
        assertThat(bugs()).containsExactly("m2:1 does not answer");
    }

    @Test
    void thereIsNoMajority() {
        respond("m1");

        assertThat(found()).containsExactly("outage GroveNoLeader", "defect GroveMemberDown");
    }

    @Test
    void thereIsNoLeader() {
        respond("m1", "m2", "m3");
        responses.values().forEach(status -> status.setLeader("").setNotReady("no leader"));

        assertThat(outage()).contains("no leader: m1 (m1:1), m2 (m2:1) and m3 (m3:1) do not see one");
        assertThat(found()).first().isEqualTo("outage GroveNoLeader");
        assertThat(found()).contains("defect GroveMemberNotReady").hasSize(4);
    }

    @Test
    void listenersDoNotCountTowardTheMajority() {
        all = List.of("m1", "m2", "m3", "m4", "m5");
        respond("m1", "m4", "m5");
        assertThat(outage()).contains("no majority: m1 (m1:1) answers, m2:1 and m3:1 do not");

        responses.remove("m1");
        assertThat(outage()).contains("no majority: no voter answers, m1:1, m2:1 and m3:1 do not");
    }

    @Test
    void missingListenersCauseNoOutage() {
        all = List.of("m1", "m2", "m3", "m4", "m5");
        respond("m1", "m2");

        assertThat(outage()).isEmpty();
        assertThat(bugs()).containsExactly("m3:1, m4:1 and m5:1 do not answer");
    }

    /** Before an ensemble's first start, no member has a member list. */
    @Test
    void missingMembersOfTheFirstStartAreNamed() {
        respond("m1");
        of("m1").clearMembers().setNotReady("it waits for all members");

        assertThat(outage())
                .contains(
                        "no reachable member belongs to an ensemble: m1 (m1:1) is not ready: it waits for all members");
    }

    @Test
    void memberOfAnotherEnsembleIsNamed() {
        respond("m1", "m2", "m3");
        of("m3").setGroup("two");

        assertThat(bugs())
                .containsExactly("these are members of 2 ensembles: m1 (m1:1) of grove one, m2 (m2:1) of grove one and"
                        + " m3 (m3:1) of grove two");
    }

    @Test
    void differentEnsembleIdIsReportedButMissingIdIsNot() {
        respond("m1", "m2", "m3");
        of("m1").setEnsemble("later");
        of("m3").setEnsemble("later");
        assertThat(bugs()).isEmpty();

        of("m3").setEnsemble("earlier");
        assertThat(bugs()).singleElement().asString().contains("2 ensembles", "m3 (m3:1) of grove earlier");
    }

    @Test
    void theMemberWithAnotherStateIsNamedWhereverItIsInTheList() {
        for (String odd : all) {
            respond("m1", "m2", "m3");
            of(odd).setDigest("cd");

            assertThat(found()).containsExactly("defect GroveStateDiffers");
            assertThat(diagnosis().findings().get(0).next().command()).startsWith("grove members replace " + odd);
        }
    }

    @Test
    void signsOfTroubleAtAMemberAreWarnings() {
        respond("m1", "m2", "m3");
        of("m1").setStateBytes(801).setStateBytesMax(1_000);

        assertThat(found()).containsExactly("warning GroveStateNearLimit");
    }

    @Test
    void noteListsEachMembersVersionAndCommit() {
        respond("m1", "m2", "m3");
        of("m2").setVersion("0.3.0").clearCommit();
        assertThat(found()).containsExactly("note GroveMixedVersions");
        assertThat(diagnosis().findings().get(0).sentence())
                .isEqualTo("members run different versions: m1 and m3 run 0.4.0 (commit abc); m2 runs 0.3.0");

        of("m2").setVersion("0.4.0").setCommit("def");
        assertThat(found()).containsExactly("note GroveMixedVersions");
    }

    @Test
    void aReleaseBefore03IsADefectEvenIfAllMembersRunIt() {
        respond("m1", "m2", "m3");
        for (String old : List.of("0.1.0-SNAPSHOT", "0.2.0-SNAPSHOT")) {
            responses.values().forEach(status -> status.setVersion(old));

            assertThat(found()).hasSize(3).containsOnly("defect GroveNotChecked");
            assertThat(bugs()).contains("member m1 runs a release before 0.3: " + Diagnosis.UPGRADE_STEP);
        }
        for (String supported : List.of("0.3.0", "0.10.0", "0.20.1", "1.0.2")) {
            responses.values().forEach(status -> status.setVersion(supported));

            assertThat(found()).isEmpty();
        }
    }

    private void respond(String... ids) {
        for (String id : ids) {
            GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder()
                            .setCluster("grove")
                            .setMember(id)
                            .setZxid(5))
                    .setGroup("one")
                    .setLeader("m1")
                    .setDigest("ab")
                    .setVersion("0.4.0")
                    .setCommit("abc");
            all.forEach(member ->
                    status.addMembers(Member.newBuilder().setId(member).setVoter(all.indexOf(member) < 3)));
            responses.put(id, status);
        }
    }

    private GetStatusResponse.Builder of(String id) {
        return responses.get(id);
    }

    private Diagnosis diagnosis() {
        Map<String, GetStatusResponse> byAddress = new LinkedHashMap<>();
        responses.forEach((id, status) -> byAddress.put(id + ":1", status.build()));
        List<Absent> absent = all.stream()
                .filter(id -> !responses.containsKey(id))
                .map(id -> new Absent(id, id + ":1", ""))
                .toList();
        return new Diagnosis(byAddress, absent);
    }

    private Optional<String> outage() {
        return diagnosis().outage().map(Finding::sentence);
    }

    private List<String> bugs() {
        return diagnosis().memberProblems().map(Finding::sentence).toList();
    }

    private List<String> found() {
        return diagnosis().findings().stream()
                .map(finding -> finding.severity().word() + " " + finding.name())
                .toList();
    }
}
