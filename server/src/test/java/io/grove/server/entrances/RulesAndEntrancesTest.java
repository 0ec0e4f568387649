package io.grove.server.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks each {@link Rule} at each entrance of one real member. An entrance is a {@link Protocol} with one of its
 * {@link Style styles}. The test fails until the table has a cell for every rule, protocol and style.
 */
class RulesAndEntrancesTest {
    /**
     * An {@code x} is checked; a digit refers to the reason below why the rule does not apply. The protocols of unary
     * calls have three cells: sessionless calls, {@code Write} and {@code Poll}, and {@code Lock} and {@code Unlock}.
     */
    private static final String TABLE = """
            rule                                   | STREAM | ZOOKEEPER | GRPC  | HTTP_1 | HTTP_2 | CONSOLE
            CHANGE_IS_AUDITED_ONCE                 | x      | x         | x x x | x x x  | x x x  | x x x
            CLOSED_PATH_DENIES_AND_AUDITS_ONCE     | x      | x         | x x x | x x x  | x x x  | x x x
            REPORT_MODE_REPORTS_MISSING_GRANTS     | x      | x         | x x x | x x x  | x x x  | x x x
            REQUEST_IS_CHARGED_ONCE                | x      | x         | x x x | x x x  | x x x  | x x x
            RATE_LIMIT_STOPS_ONLY_ITS_TENANT       | x      | x         | x x x | x x x  | x x x  | x x x
            RATE_LIMIT_SPARES_DELETE_AND_HEARTBEAT | x      | x         | x x x | x x x  | x x x  | x x x
            RETRY_IS_NO_SECOND_WRITE               | x      | 1         | 1 x x | 1 x x  | 1 x x  | 1 x x
            TENANT_MEMORY_IS_LIMITED               | x      | x         | x x x | x x x  | x x x  | x x x
            TENANT_WATCHES_ARE_LIMITED             | x      | x         | x x x | x x x  | x x x  | x x x
            TENANT_SESSIONS_ARE_LIMITED            | x      | x         | 2 x x | 2 x x  | 2 x x  | 2 x x
            TOP_COUNTS_ONCE                        | x      | x         | x x x | x x x  | x x x  | x x x
            METRICS_COUNT_ONCE                     | x      | x         | x x x | x x x  | x x x  | x x x
            REQUEST_HAS_ONE_SPAN                   | x      | 3         | x x x | x x x  | x x x  | x x x
            LEAVING_RELEASES_WATCH                 | x      | x         | x x x | x x x  | x x x  | x x x
            LEAVING_ENDS_RATE_LIMIT_WAIT           | x      | x         | x x x | x x x  | x x x  | x x x
            HALF_CLOSED_CLIENT_GETS_RESPONSE       | 4      | 5         | 4 4 4 | x x x  | 4 4 4  | 5 x x
            """;

    private static final Map<String, String> REASONS = Map.of(
            "1", "The client does not number its writes, so a retry is a new write.",
            "2", "There is no session.",
            "3", "ZooKeeper's protocol carries no trace context.",
            "4", "In HTTP/2, a client that leaves resets its stream, which differs from the end of its request.",
            "5", "The events have no last response, so the end of the input ends the connection.");

    private static final String CHECKED = "x";

    private static Member member;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        member = new Member(directory);
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    /** The rows of the table, beginning with its heading. */
    private static List<List<String>> rows() {
        return TABLE.lines().map(line -> List.of(line.split(" *\\| *", -1))).toList();
    }

    @Test
    void tableHasEveryRuleAndProtocol() {
        assertThat(rows().stream().skip(1).map(row -> Rule.valueOf(row.get(0)))).containsExactly(Rule.values());
        assertThat(rows().get(0).stream().skip(1).map(Protocol::valueOf)).containsExactly(Protocol.values());
    }

    @Test
    void consoleWatchEndsWhenItsClientLeavesBeforeTheFirstEvent() {
        try (Cell cell = new Cell(member, Protocol.CONSOLE, Style.SESSIONLESS, Runnable::run)) {
            CompletableFuture<String> result = cell.start(() -> cell.client.watch(cell.path("node&after=999999999")));
            Cell.eventually(
                    () -> assertThat(member.metric("grove_watch_streams")).isEqualTo(1));

            cell.client.halfClose();

            assertThat(result.join()).as("not the error of a timeout").isEqualTo("OVERLOADED");
            Cell.eventually(
                    () -> assertThat(member.metric("grove_watch_streams")).isZero());
        }
    }

    @TestFactory
    Stream<DynamicTest> everyRuleHoldsAtEveryEntrance() {
        return rows().stream().skip(1).flatMap(RulesAndEntrancesTest::tests);
    }

    private static Stream<DynamicTest> tests(List<String> row) {
        Rule rule = Rule.valueOf(row.get(0));
        List<DynamicTest> tests = new ArrayList<>();
        List<Runnable> deferred = new ArrayList<>();
        for (Protocol protocol : Protocol.values()) {
            List<String> marks =
                    List.of(row.get(rows().get(0).indexOf(protocol.name())).split(" ", -1));
            assertThat(marks)
                    .as("the cells of %s at %s", rule, protocol)
                    .hasSameSizeAs(protocol.styles())
                    .allMatch(mark -> mark.equals(CHECKED) || REASONS.containsKey(mark));
            for (int i = 0; i < marks.size(); i++) {
                Style style = protocol.styles().get(i);
                if (marks.get(i).equals(CHECKED)) {
                    String name = rule + " at " + protocol + " " + style;
                    tests.add(dynamicTest(name, () -> {
                        try (Cell cell = new Cell(member, protocol, style, deferred::add)) {
                            rule.check(cell);
                        } catch (AssertionError | RuntimeException failure) {
                            // Maven's report does not name dynamic tests.
                            throw new AssertionError(name + ": " + failure.getMessage(), failure);
                        }
                    }));
                }
            }
        }
        tests.add(dynamicTest(rule + ", deferred checks", () -> deferred.forEach(Runnable::run)));
        return tests.stream();
    }
}
