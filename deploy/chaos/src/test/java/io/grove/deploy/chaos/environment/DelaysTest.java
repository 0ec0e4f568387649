package io.grove.deploy.chaos.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class DelaysTest {
    @Test
    void relaySourceIsOnTheClassPath() throws IOException {
        assertThat(Delays.relaySource()).contains("int main(");
    }
}
