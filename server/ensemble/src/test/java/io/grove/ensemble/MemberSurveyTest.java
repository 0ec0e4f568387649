package io.grove.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.MemberRole;
import io.grove.client.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberSurveyTest {
    private static final List<String> IDS = List.of("m1", "m2");
    private static final MemberStatus.Health HEALTH = new MemberStatus.Health(
            Duration.ZERO,
            new MemberStatus.Events(0, 0, 0, 0, Map.of()),
            Duration.ZERO,
            OptionalLong.empty(),
            Optional.empty(),
            0,
            Optional.empty());

    @Test
    void reportsOnlyMembersThatAreNotReady() {
        assertThat(MemberSurvey.missing(IDS, Map.of("m1", status("m1", "m1", ""))))
                .isEqualTo(Map.of("m2", MemberSurvey.NO_RESPONSE));
        assertThat(MemberSurvey.missing(
                        IDS, Map.of("m1", status("m1", "m1", ""), "m2", status("m2", "m1", "has to apply the log"))))
                .isEqualTo(Map.of("m2", "has to apply the log"));
        assertThat(MemberSurvey.missing(IDS, Map.of("m1", status("m1", "m1", ""), "m2", status("m2", "m1", ""))))
                .isEmpty();
    }

    @Test
    void aMemberWithoutALeaderSaysWhatItWaitsFor() {
        assertThat(MemberSurvey.missing(List.of("m1"), Map.of("m1", status("m1", "", "waits to be readmitted"))))
                .isEqualTo(Map.of("m1", "waits to be readmitted"));
    }

    @Test
    void membersThatFollowDifferentLeadersAreNotReady() {
        assertThat(MemberSurvey.missing(IDS, Map.of("m1", status("m1", "m1", ""), "m2", status("m2", "m2", ""))))
                .containsOnlyKeys("m1", "m2");
    }

    private static MemberStatus status(String id, String leader, String notReady) {
        return new MemberStatus(
                "grove",
                "",
                id,
                "",
                new MemberStatus.Raft(MemberRole.FOLLOWER, leader, 1, 0, 0, Map.of(), Set.copyOf(IDS)),
                new MemberStatus.State(0, "", 0, 0, 0, 0, 1, 1, 0, 0),
                new MemberStatus.Usage(Duration.ZERO, Duration.ZERO),
                notReady,
                List.of(),
                HEALTH,
                "",
                "",
                Optional.empty(),
                List.of());
    }
}
