package io.grove.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grove.api.v1.ScannedNode;
import io.grove.api.v1.Stat;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContenderTest {
    private static ScannedNode ephemeral(String path, String data) {
        return ScannedNode.newBuilder()
                .setPath(path)
                .setStat(Stat.newBuilder().setEphemeralOwner(7))
                .setData(ByteString.copyFromUtf8(data))
                .build();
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
        Contender contender = Contender.of(ephemeral(path, "")).orElseThrow();

        assertThat(contender.queue()).isEqualTo(queue);
        assertThat(contender.number()).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({"/a/worker-0000000001", "/a/lock-1", "/lock-0000000001/x", "/a/lock0000000001"})
    void othersAreNone(String path) {
        assertThat(Contender.of(ephemeral(path, ""))).isEmpty();
        assertThat(Contender.of(
                        ScannedNode.newBuilder().setPath("/a/lock-0000000001").build()))
                .as("a persistent one")
                .isEmpty();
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
    void readsTheNote(String data, int places, String name) {
        Contender contender =
                Contender.of(ephemeral("/a/lock-0000000001", data)).orElseThrow();

        assertThat(contender.places()).isEqualTo(places);
        assertThat(contender.name()).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "lock-:shared lock-:shared lock-: lock-:shared,        HOLDS HOLDS WAITS WAITS",
        "lock-:slots=2 lock-:slots=2 lock-:slots=2,            HOLDS HOLDS WAITS",
        "lock-: candidate-: candidate-: lock-:slots=2,         HOLDS HOLDS WAITS HOLDS",
        "lock-: _c_a-lock-: 0f__lock__: _c_b-latch-:,          HOLDS WAITS HOLDS HOLDS",
        "0f__lock__: lock-: lock-: grove__lock__: latch-:,     HOLDS MAY_HOLD WAITS WAITS WAITS",
        "_c_a-__READ__: lock-:shared __READ__: _c_b-__WRIT__:, HOLDS HOLDS HOLDS WAITS",
        "grove__lock__: 0f__rlock__: _c_a-__READ__:,           HOLDS WAITS HOLDS",
        "candidate-:shared candidate-:shared,                  HOLDS WAITS"
    })
    void eachIsJudgedByTheRuleOfItsLibrary(String queue, String states) {
        LockLine line = new LockLine();

        assertThat(Arrays.stream(queue.split(" "))
                        .map(each -> each.split(":", -1))
                        .map(parts -> Contender.of(ephemeral("/a/" + parts[0] + "0000000001", parts[1])))
                        .map(contender -> line.next(contender.orElseThrow()).name()))
                .containsExactly(states.split(" "));
    }
}
