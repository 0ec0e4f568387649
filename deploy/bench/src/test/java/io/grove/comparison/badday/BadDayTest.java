package io.grove.comparison.badday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BadDayTest {
    private static final List<BadDay> ALL = BadDay.all();

    @Test
    void aNameIdentifiesItsCase() {
        assertThat(ALL.stream().map(BadDay::name)).doesNotHaveDuplicates();
        assertThat(BadDay.matching(List.of("3-sync-2200ms-leader-down", "5-pause-9s-leaderfirst"), ALL))
                .containsExactly(
                        new BadDay(3, FaultKind.SYNC, 2_200, Target.LEADER, Operation.DOWN),
                        new BadDay(5, FaultKind.PAUSE, 9_000, Target.LEADER_FIRST, Operation.NONE));
        assertThat(BadDay.matching(Sweep.cases().stream().map(BadDay::name).toList(), ALL))
                .isEqualTo(Sweep.cases());
    }

    @Test
    void onlyAStarIsAWildcard() {
        assertThat(BadDay.matching(List.of("*-link-*-all", "3-link-1mbit-all"), ALL))
                .map(BadDay::name)
                .containsExactly("3-link-1mbit-all", "3-link-8mbit-all", "5-link-1mbit-all", "5-link-8mbit-all");
        for (String name : List.of("", "3-link-.mbit-all", "3-link", "(")) {
            assertThatThrownBy(() -> BadDay.matching(List.of(name), ALL)).hasMessageContaining("no case matches");
        }
    }

    @Test
    void theSweepHasEverySeverityAndAllTargetsAndOperationsForBothSizes() {
        assertCovered(day -> List.of(day.kind(), day.severity()));
        assertCovered(day -> List.of(day.voters(), day.kind()));
        assertCovered(day -> List.of(day.voters(), day.target()));
        assertCovered(day -> List.of(day.voters(), day.operation()));
        assertThat(Sweep.cases()).hasSizeBetween(60, 70);
    }

    private static void assertCovered(Function<BadDay, Object> aspect) {
        Set<Object> swept = Sweep.cases().stream().map(aspect).collect(Collectors.toSet());
        assertThat(swept).isEqualTo(ALL.stream().map(aspect).collect(Collectors.toSet()));
    }

    @Test
    void aSeedRepeatsItsChoicesAndTheOperationFallsIntoTheFault() {
        BadDay day = new BadDay(5, FaultKind.STALL, 1_000, Target.LEADER_FIRST, Operation.KILL);
        List<String> members = List.of("m1", "m2", "m3", "m4", "m5");
        for (long seed = 0; seed < 20; seed++) {
            Choices choices = new Choices(day, seed);
            assertThat(choices.roles(members, "m3"))
                    .startsWith("m3")
                    .containsExactlyInAnyOrderElementsOf(members)
                    .isEqualTo(new Choices(day, seed).roles(members, "m3"));
            assertThat(choices.operationDelay()).isBetween(choices.stagger(), Duration.ofMillis(999));
        }
    }
}
