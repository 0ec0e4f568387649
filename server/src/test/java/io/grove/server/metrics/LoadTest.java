package io.grove.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.request.Operation;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The busiest clients and paths are found, however many others there are. */
class LoadTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Load load = new Load();

    @Test
    void busyReadersDoNotHideAWriter() {
        for (int i = 0; i < 1_000; i++) {
            load.add(new Load.Entry("reader-" + i % 100, Operation.GET, false, "/read", 10), SECOND);
        }
        load.add(new Load.Entry("writer", Operation.SET, true, "/read", 10), SECOND);

        Load.Report report = load.report(2 * SECOND);
        assertThat(report.clients()).contains(new Load.Share("writer", 1, 1, 10, 0));
        assertThat(report.paths()).containsExactly(new Load.Share("/read", 1_001, 1, 10_010, 0));
    }

    @Test
    void busiestClientIsFoundAmongManyClients() {
        load.start(0);
        for (int i = 0; i < 100_000; i++) {
            load.add(new Load.Entry("client-" + i, Operation.GET, false, "/others/" + i, 10), SECOND);
            if (i % 10 == 0) {
                load.add(new Load.Entry("greedy", Operation.SET, true, "/hot", 1_000), SECOND);
            }
        }

        Load.Report report = load.report(2 * SECOND);
        assertThat(report.nanos()).isEqualTo(2 * SECOND);
        assertThat(report.all().requests()).isEqualTo(110_000);
        assertThat(report.clients()).hasSizeLessThanOrEqualTo(50).first().satisfies(first -> {
            assertThat(first.cause()).isEqualTo("greedy");
            assertThat(first.requests()).isBetween(9_000L, 11_000 + first.excess());
            assertThat(first.excess()).isLessThan(2_000);
        });
        assertThat(report.paths().get(0).cause()).isEqualTo("/hot");
        assertThat(report.operations()).extracting(Load.Share::cause).containsExactly(Operation.GET, Operation.SET);
    }

    @Test
    void oldLoadDropsOutOfTheReport() {
        load.start(0);
        load.add(new Load.Entry("early", Operation.GET, false, "/early", 1), SECOND);
        load.add(new Load.Entry("late", Operation.GET, false, "/late", 1), 70 * SECOND);

        assertThat(load.report(80 * SECOND).clients())
                .extracting(Load.Share::cause)
                .contains("early", "late");
        assertThat(load.report(140 * SECOND).clients())
                .extracting(Load.Share::cause)
                .containsExactly("late");
        assertThat(load.report(500 * SECOND).clients()).isEmpty();
    }

    @Test
    void aPathAsLongAsARequestTakesLittleMemory() {
        load.start(0);
        load.add(new Load.Entry("client", Operation.GET, false, "/" + "x".repeat(1_000_000), 1), SECOND);

        assertThat(load.report(SECOND).paths().get(0).cause().toString()).hasSize(512);
    }
}
