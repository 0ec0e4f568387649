package io.grove.ratis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Probe;
import io.grove.replication.StalledException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SilenceTimerTest {
    private static final int LIMIT_MS = 800;

    private final SilenceTimer timer = new SilenceTimer(
            new SilenceRule(LIMIT_MS, 600_000),
            Probe.empty(),
            receipt -> {},
            CompletableFuture::new,
            StalledException::new);

    private static Frame failure(String reason) {
        return new Frame(Frame.FAILURE, ("java.io.IOException: " + reason).getBytes(UTF_8));
    }

    @Test
    void aMemberOfAnEarlierVersionGetsMoreTime() {
        assertThat(timer.beforeWait()).isLessThan(LIMIT_MS);
        assertThat(timer.consumes(failure("no request has the code 13"))).isTrue();
        assertThat(timer.beforeWait()).isGreaterThan(LIMIT_MS);
    }

    @Test
    void otherFailuresReachTheCaller() {
        assertThat(timer.consumes(failure("no request has the code 11"))).isFalse();
    }
}
