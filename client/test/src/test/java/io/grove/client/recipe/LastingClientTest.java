package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.SessionState;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@GroveTest
@Timeout(60)
class LastingClientTest {
    @Test
    void aTlsFailureAfterAnExpiryIsRetried(TestMember member, @TempDir Path directory) {
        ClientConfig withoutCa =
                ClientConfig.of(member.address()).withTls(ClientTls.trusting(directory.resolve("ca.pem")));
        AtomicInteger clients = new AtomicInteger();
        try (LastingClient lasting =
                new LastingClient(() -> clients.incrementAndGet() == 2 ? Grove.connect(withoutCa) : member.connect())) {
            member.endSession(lasting.client());

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> clients.get() > 1 && lasting.client().state() == SessionState.CONNECTED);
            assertThat(clients).hasValue(3);
        }
    }
}
