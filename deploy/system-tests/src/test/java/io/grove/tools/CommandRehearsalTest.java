package io.grove.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A command that failed in the rehearsal would leave classes out that it needs when it succeeds. */
@Timeout(60)
class CommandRehearsalTest {
    @Test
    void everyCommandSucceeds() throws Exception {
        assertThat(CommandRehearsal.run()).isNotEmpty().containsOnly(0);
    }
}
