package io.grove.api.internal.lock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.internal.lock.LockQueues.Judged;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockQueuesTest {
    private final LockQueues<String> queues = new LockQueues<>();

    private void addEphemeral(String path, String data) {
        queues.add(path, path, 7, data.getBytes(UTF_8));
    }

    private Map<String, List<Judged<String>>> judged() {
        Map<String, List<Judged<String>>> judged = new TreeMap<>();
        queues.forEach(judged::put);
        return judged;
    }

    @ParameterizedTest
    @CsvSource({
        "/a/b/3f-lock-0000000001,                      /a/b, 0000000001",
        "/candidate-0000000001,                        /,    0000000001",
        "/a/_c_8a-latch-10000000000,                   /a,   10000000000",
        "/a/0123abcd__lock__0000000003,                /a,   0000000003",
        "/a/0123abcd__rlock__0000000004,               /a,   0000000004"
    })
    void knowsTheZnodesOfAllClients(String path, String queue, String number) {
        addEphemeral(path, "");

        assertThat(judged()).containsOnlyKeys(queue);
        assertThat(QueueEntry.of(path.substring(path.lastIndexOf('/') + 1), null)
                        .map(QueueEntry::number))
                .hasValue(number);
    }

    @ParameterizedTest
    @CsvSource({"/a/worker-0000000001", "/a/lock-1", "/lock-0000000001/x", "/a/lock0000000001"})
    void otherZnodesAreNotContenders(String path) {
        addEphemeral(path, "");
        queues.add("a persistent one", "/a/lock-0000000001", 0, null);

        assertThat(judged()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'',                 1,          ''",
        "exclusive report,   1,          report",
        "shared,             2147483647, ''",
        "slots=3 a b,        3,          a b",
        "slots=0 a,          1,          slots=0 a",
        "host-7,             1,          host-7"
    })
    void readsTheNote(String data, int permits, String name) {
        addEphemeral("/a/lock-0000000001", data);

        assertThat(judged().get("/a")).extracting(Judged::note).containsExactly(new LockNote(permits, name));
    }

    @ParameterizedTest
    @CsvSource({
        "1, host:80,        host:80",
        "1, '',             exclusive",
        "1, shared,         exclusive shared",
        "1, slots=2 a,      exclusive slots=2 a",
        "1, exclusive host, exclusive exclusive host",
        "2, host:80,        slots=2 host:80"
    })
    void anExclusiveContendersNameStandsAloneUnlessItCouldBeMisread(int permits, String name, String data) {
        LockNote note = new LockNote(permits, name);

        assertThat(note.data()).asString(UTF_8).isEqualTo(data);
        assertThat(LockNote.of(note.data())).isEqualTo(note);
    }

    @ParameterizedTest
    @CsvSource({
        "lock-:shared lock-:shared lock-: lock-:shared,        HOLDS HOLDS WAITS WAITS",
        "lock-:slots=2 lock-:slots=2 lock-:slots=2,            HOLDS HOLDS WAITS",
        "lock-: candidate-: candidate-: lock-:slots=2,         HOLDS WAITS WAITS WAITS",
        "lock-: _c_a-lock-: 0f__lock__: _c_b-latch-:,          HOLDS WAITS HOLDS HOLDS",
        "0f__lock__: lock-: lock-: grove__lock__: latch-:,     HOLDS WAITS WAITS WAITS WAITS",
        "_c_a-__READ__: lock-:shared __READ__: _c_b-__WRIT__:, HOLDS HOLDS HOLDS WAITS",
        "grove__lock__: 0f__rlock__: _c_a-__READ__:,           HOLDS WAITS HOLDS",
        "candidate-:shared candidate-:shared,                  HOLDS WAITS"
    })
    void eachContenderIsJudgedByItsLibrarysRule(String queue, String states) {
        int number = 0;
        for (String contender : queue.split(" ", -1)) {
            String[] parts = contender.split(":", -1);
            addEphemeral("/a/" + parts[0] + "000000000" + number++, parts[1]);
        }

        assertThat(judged().get("/a"))
                .extracting(each -> each.standing().name())
                .containsExactly(states.split(" "));
    }

    @Test
    void aNoteIsReadAsItWasWritten() {
        for (LockNote note : List.of(
                LockNote.EXCLUSIVE,
                LockNote.EXCLUSIVE.withName("two words"),
                LockNote.EXCLUSIVE.withName("shared"),
                new LockNote(LockNote.SHARED_BY_ALL, ""),
                new LockNote(3, "slots=4 shared"))) {
            assertThat(LockNote.of(note.data())).isEqualTo(note);
        }
        assertThat(LockNote.of("sharedx".getBytes(UTF_8))).isEqualTo(LockNote.EXCLUSIVE.withName("sharedx"));
    }
}
