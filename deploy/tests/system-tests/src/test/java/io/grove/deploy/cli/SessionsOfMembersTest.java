package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Only the member that a client is connected to knows the client's address and user. */
@Tag("ensemble")
@Timeout(120)
class SessionsOfMembersTest {
    @Test
    void aClientOfAnotherMemberHasItsAddressAndUser(@TempDir Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3);
                GroveClient client =
                        Grove.connect(ClientConfig.of(ensemble.channel("m2").authority())
                                .withLearnMembers(false)
                                .withClientName("billing")
                                .withCredentials(List.of(Credential.parse("digest:ann:secret"))))) {
            client.blocking().exists("/");

            assertThat(Commands.at(ensemble.channel("m1").authority()).ok("sessions", "list"))
                    .containsPattern(" 127.0.0.1 +digest:ann +billing ");
        }
    }
}
