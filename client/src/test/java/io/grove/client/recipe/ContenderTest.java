package io.grove.client.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grove.api.internal.lock.QueueEntry;
import io.grove.client.NodeKind;
import io.grove.client.ScannedZnode;
import io.grove.client.Stat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who holds a lock, read from the tree. */
class ContenderTest {
    private static ScannedZnode znode(String path, long session, @Nullable String data) {
        Stat stat = new Stat(path.length(), 1, 1, 1_000, 1, 0, 0, 0, session, 0, 0, NodeKind.EPHEMERAL, 0);
        return new ScannedZnode(path, stat, data == null ? null : data.getBytes(UTF_8));
    }

    private static List<String> holders(ScannedZnode... znodes) {
        return Contender.in(List.of(znodes)).stream()
                .filter(Contender::isHolder)
                .map(contender -> contender.znode().substring(contender.znode().length() - 1))
                .toList();
    }

    @Test
    void firstContenderHoldsAnExclusiveLock() {
        assertThat(holders(znode("/l/lock-0000000002", 1, null), znode("/l/lock-0000000001", 2, "exclusive ann")))
                .containsExactly("1");
    }

    @Test
    void readersBeforeTheFirstWriterShareTheLock() {
        assertThat(holders(
                        znode("/l/lock-0000000001", 1, "shared"),
                        znode("/l/lock-0000000002", 1, "shared bob"),
                        znode("/l/lock-0000000003", 1, null),
                        znode("/l/lock-0000000004", 1, "shared")))
                .containsExactly("1", "2");
    }

    @Test
    void aSemaphoreHasSeveralHolders() {
        assertThat(holders(
                        znode("/l/lock-0000000001", 1, "slots=2"),
                        znode("/l/lock-0000000002", 1, "slots=2 b"),
                        znode("/l/lock-0000000003", 1, "slots=2 c")))
                .containsExactly("1", "2");
    }

    @Test
    void contendersOfOtherLibrariesAreSortedByTheirNumbers() {
        List<Contender> all = Contender.in(List.of(
                znode("/curator/_c_aa-lock-0000000002", 7, "10.0.0.1"),
                znode("/curator/_c_bb-lock-0000000001", 8, "10.0.0.2"),
                znode("/kazoo/ff__lock__0000000004", 9, ""),
                znode("/kazoo/0000000005", 9, ""),
                znode("/kazoo/lock-0000000003", 0, "not an ephemeral")));

        assertThat(all)
                .extracting(Contender::queue, Contender::session, Contender::isHolder, Contender::name)
                .containsExactly(
                        tuple("/curator", 8L, true, "10.0.0.2"),
                        tuple("/curator", 7L, false, "10.0.0.1"),
                        tuple("/kazoo", 9L, true, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "lock-: candidate-: candidate-: lock-:slots=2,         HOLDS WAITS WAITS WAITS",
        "lock-: _c_a-lock-: 0f__lock__: _c_b-latch-:,          HOLDS WAITS HOLDS HOLDS",
        "0f__lock__: lock-: lock-: grove__lock__: latch-:,     HOLDS WAITS WAITS WAITS WAITS",
        "_c_a-__READ__: lock-:shared __READ__: _c_b-__WRIT__:, HOLDS HOLDS HOLDS WAITS",
        "grove__lock__: 0f__rlock__: _c_a-__READ__:,           HOLDS WAITS HOLDS",
        "candidate-:shared candidate-:shared,                  HOLDS WAITS"
    })
    void librariesThatIgnoreEachOtherBothHold(String queue, String standings) {
        List<ScannedZnode> znodes = new ArrayList<>();
        for (String contender : queue.split(" ", -1)) {
            String[] parts = contender.split(":", -1);
            znodes.add(znode("/l/" + parts[0] + "000000000" + znodes.size(), 1, parts[1]));
        }

        assertThat(Contender.in(znodes))
                .map(each -> each.isHolder() ? "HOLDS" : "WAITS")
                .containsExactly(standings.split(" "));
    }

    @Test
    void everyZnodeNameThatARecipeWritesIsRecognizedAsGroves() {
        for (Role role : Role.values()) {
            for (Naming naming : Naming.values()) {
                assertThat(QueueEntry.of(role.prefix(naming) + "0000000001", null))
                        .as("%s with the naming %s", role, naming)
                        .hasValueSatisfying(
                                entry -> assertThat(entry.isNamedByGrove()).isTrue());
            }
        }
    }
}
