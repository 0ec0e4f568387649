package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cache that has not been read is not empty. */
@GroveTest
@Timeout(60)
class FirstReadTest {
    @Test
    void aNewCacheWaitsForItsFirstRead(GroveClient other, TestMember member) throws Exception {
        other.blocking().create("/a", new byte[3]);

        try (LastingClient client = new LastingClient(() -> Grove.connect(ClientConfig.of(member.address())))) {
            assertThat(new TreeCache<>(client, "/a", data -> data.length).get("/a"))
                    .contains(3);
        }
    }

    @Test
    void anUnreachableEnsembleIsNamedUntilTheFirstRead(TestMember member) {
        GroveClient session = member.connect(config -> config.withRequestTimeout(Duration.ofMillis(200)));
        member.disconnect(session);
        await().until(() -> session.connectionProblem().isPresent());
        LastingClient client = new LastingClient(() -> session);
        ServiceDirectory directory = new ServiceDirectory(client, "/services");
        SharedConfiguration<Object> configuration = new SharedConfiguration<>(client, "/config", settings -> settings);

        assertThatThrownBy(() -> directory.instances("orders")).hasMessageContainingAll("/services", member.address());
        assertThatThrownBy(configuration::get).hasMessageContaining(member.address());

        member.reconnect(session);
        directory.loaded().join();
        assertThat(directory.instances("orders")).isEmpty();
    }

    @Test
    void aDeniedReadIsReported(GroveClient other, TestMember member) throws Exception {
        other.blocking().create("/a", new byte[3]);
        other.blocking().setAcl("/a", Acl.parse("world:anyone:a"), AclOptions.any());

        try (LastingClient client = new LastingClient(member::connect)) {
            assertThatThrownBy(new TreeCache<>(client, "/a", data -> data)::values)
                    .hasMessageContaining("READ");
        }
    }
}
