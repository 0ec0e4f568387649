package io.grove.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.FeatureLevel;
import io.grove.replication.Affiliation;
import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.server.members.FirstStart.Response;
import io.grove.server.members.FirstStart.Self;
import io.grove.server.members.FirstStart.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what m1 does with its empty data directory (whose directory id is 1), depending on the responses of m2 and m3.
 */
class FirstStartTest {
    private static final UUID GROUP = new UUID(0, 1);
    private static final UUID OTHER_GROUP = new UUID(0, 2);
    private static final Map<MemberId, Long> OWN = directories(1, 0, 0);

    @ParameterizedTest(name = "{0}, {1}: {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                // No member knows an ensemble.
                "empty            | empty            | begin",
                "empty            | silent           | wait: no answer from m3 (m3:2)",
                "silent           | silent           | wait: no answer from m2 (m2:2), no answer from m3 (m3:2)",
                "empty            | other settings   | wait: m3 (m3:2) has other members in its settings",
                "empty            | waits            | wait: m3 (m3:2) waits to be added to an ensemble that exists",
                // An ensemble was bootstrapped with this directory: m1 was only slow.
                "begun with 1     | empty            | begin",
                "begun with 1     | silent           | begin",
                "begins with 1    | silent           | begin",
                "leads with 1     | begun with 1     | begin",
                // An ensemble was bootstrapped with this directory from a backup, which has since been removed from
                // m1's settings.
                "leads another with 1 | silent       | wait: grove members replace m1 m1:2",
                // An ensemble was bootstrapped with an earlier directory of m1, which is lost.
                "leads with 9     | empty            | wait: grove members replace m1 m1:2",
                "leads with 9     | silent           | wait: grove members replace m1",
                "begun with 9     | empty            | wait: has no leader now",
                "begun with 9     | silent           | wait: has no leader now",
                // m2 runs a version without directory ids.
                "leads            | empty            | wait: grove members replace m1",
                "begun            | silent           | wait: has no leader now",
                // m1 was removed, or was never a member.
                "leads without m1 | silent           | join",
                "leads without m1 | begun with 9     | join",
                "changes          | begun with 9     | wait: a change of members is under way",
                "leads elsewhere  | silent           | refuse: has a member 'm1' already, at host:2",
                "leads with 9     | leads another    | wait: of 2 ensembles"
            })
    void decidesTheFirstStepFromPeerResponses(String second, String third, String expected) {
        Step step = FirstStart.decide(
                new Self(member("m1"), GROUP, OWN, true, false),
                List.of(response("m2", second), response("m3", third)));

        assertStep(step, expected);
    }

    /** Covers a member configured with {@code join}, and a member that has joined but has not been added yet. */
    @ParameterizedTest(name = "{0}, {1}: {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                "empty            | empty            | wait: no member that answers is part of an ensemble",
                "leads without m1 | silent           | join",
                "leads with 9     | silent           | wait: grove members replace m1"
            })
    void joiningMemberNeverBootstraps(String second, String third, String expected) {
        for (Self self : List.of(
                new Self(member("m1"), GROUP, OWN, false, false),
                new Self(member("m1"), GROUP, Map.of(), true, false),
                new Self(member("m1"), GROUP, Map.of(), true, true))) {
            Step step = FirstStart.decide(self, List.of(response("m2", second), response("m3", third)));

            assertStep(step, expected);
        }
    }

    private static void assertStep(Step step, String expected) {
        String kind = expected.replaceFirst(":.*", "");
        String reason = expected.substring(kind.length()).replaceFirst("^: ", "");
        assertThat(text(step)).startsWith(kind).contains(reason);
    }

    private static String text(Step step) {
        if (step instanceof Step.Begin begin) {
            assertThat(begin.directories()).isEqualTo(directories(1, 2, 3));
            return "begin";
        }
        if (step instanceof Step.Return lost) {
            return "wait: " + lost.reason();
        }
        if (step instanceof Step.Wait wait) {
            return "wait: " + wait.reason();
        }
        return step instanceof Step.Reject rejection ? "refuse: " + rejection.reason() : "join";
    }

    private static Response response(String id, String state) {
        return new Response(member(id), description(id, state));
    }

    private static @Nullable Description description(String id, String state) {
        long own = Long.parseLong(id.substring(1));
        Map<MemberId, Long> begun = state.endsWith("with 1") ? directories(1, 2, 3) : directories(9, 2, 3);
        List<Member> all = List.of(member("m1"), member("m2"), member("m3"));
        return switch (state) {
            case "silent" -> null;
            case "empty" -> describe(id, GROUP, false, none(), Map.of(new MemberId(id), own));
            case "other settings" -> describe(id, OTHER_GROUP, false, none(), Map.of(new MemberId(id), own));
            case "waits" -> describe(id, GROUP, false, none(), Map.of());
            case "begins with 1" -> describe(id, GROUP, true, none(), begun);
            case "begun", "leads" -> describe(id, GROUP, true, list(true, all), Map.of(), state);
            case "leads another", "leads another with 1" ->
                describe(id, OTHER_GROUP, true, list(true, all), begun, state);
            case "leads without m1" -> describe(id, GROUP, true, list(true, all.subList(1, 3)), begun, state);
            case "changes" -> describe(id, GROUP, true, list(false, all.subList(1, 3)), begun, "leads");
            case "leads elsewhere" ->
                describe(
                        id,
                        GROUP,
                        true,
                        list(true, List.of(new Member(new MemberId("m1"), "host:1", "host:2", "host:3"), member("m2"))),
                        begun,
                        state);
            default -> describe(id, GROUP, true, list(true, all), begun, state);
        };
    }

    private static Description describe(
            String id, UUID group, boolean isAdmitted, Membership list, Map<MemberId, Long> directories) {
        return describe(id, group, isAdmitted, list, directories, "");
    }

    private static Description describe(
            String id, UUID group, boolean isAdmitted, Membership list, Map<MemberId, Long> directories, String state) {
        Optional<MemberId> leader = state.startsWith("leads") ? Optional.of(new MemberId(id)) : Optional.empty();
        Identity identity =
                new Identity("test", group, Affiliation.NONE, member(id), isAdmitted ? 0 : Identity.WAITING);
        return new Description(
                identity,
                isAdmitted,
                leader,
                list,
                List.of(),
                Map.of(),
                directories,
                Map.of(),
                FeatureLevel.KNOWN,
                true);
    }

    private static Membership none() {
        return list(false, List.of());
    }

    private static Membership list(boolean isSettled, List<Member> voters) {
        return new Membership(voters.isEmpty() ? -1 : 7, isSettled, voters, List.of());
    }

    private static Member member(String id) {
        return new Member(new MemberId(id), id + ":1", id + ":2", id + ":3");
    }

    /** Returns the data directory id of each member, or only m1's if {@code second} is 0. */
    private static Map<MemberId, Long> directories(long first, long second, long third) {
        return second == 0
                ? Map.of(new MemberId("m1"), first)
                : Map.of(new MemberId("m1"), first, new MemberId("m2"), second, new MemberId("m3"), third);
    }
}
