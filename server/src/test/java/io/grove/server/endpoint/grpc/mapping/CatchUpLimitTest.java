package io.grove.server.endpoint.grpc.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import org.junit.jupiter.api.Test;

/** A leader that stops waiting for a new member has to step down, so the default must suffice for any state. */
class CatchUpLimitTest {
    private static final Duration NONE = Duration.getDefaultInstance();

    @Test
    void theDefaultGrowsWithTheState() {
        assertThat(MemberMapping.catchUpMs(false, NONE, 1 << 20)).isEqualTo(60_000);
        assertThat(MemberMapping.catchUpMs(false, NONE, 2_700L << 20)).isEqualTo(11 * 60_000);
        assertThat(MemberMapping.catchUpMs(false, NONE, 1L << 40)).isEqualTo(3_600_000);
    }

    @Test
    void aGivenLimitStays() {
        Duration given = Duration.newBuilder().setSeconds(5).build();

        assertThat(MemberMapping.catchUpMs(true, given, 1L << 40)).isEqualTo(5_000);
    }
}
