package io.grove.testlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class EmptyInputTest {
    @Test
    void testsDoNotSeeTheMessagesOfSurefire() throws IOException {
        assertThat(System.in.read()).isEqualTo(-1);
    }
}
