package io.grove.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PipelineDepthTest {
    private final PipelineDepth depth = new PipelineDepth();

    @Test
    void followsTheDistance() {
        record(1, 400, true);
        assertThat(depth.get()).isZero();

        record(16, 3_500, true);
        assertThat(depth.get()).isEqualTo(10);

        record(16, 100_000, true);
        assertThat(depth.get()).isEqualTo(PipelineDepth.MAX);

        record(1, 400, false);
        assertThat(depth.get()).isZero();
    }

    @Test
    void neitherLoadNorAPauseIsTakenForDistance() {
        record(20, 400, true);

        record(10_000, 20_000, false);
        record(3, 200_000, true);

        assertThat(depth.get()).isZero();
    }

    private void record(int times, long micros, boolean wasAlone) {
        for (int i = 0; i < times; i++) {
            depth.record(micros * 1_000, wasAlone);
        }
    }
}
