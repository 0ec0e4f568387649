package io.grove.deploy.chaos.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class SlowSyncsTest {
    @Test
    void librarySourceIsOnTheClassPath() throws IOException {
        assertThat(SlowSyncs.librarySource()).contains("int fdatasync(");
    }
}
