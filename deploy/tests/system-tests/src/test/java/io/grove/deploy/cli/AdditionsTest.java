package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.OperationResult;
import io.grove.client.recipe.DistributedCounter;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Atomic addition to numbers in znodes. */
@Tag("ensemble")
@Timeout(120)
class AdditionsTest {
    @TempDir
    private Path directory;

    @Test
    void addAcceptsNumbersWithWhitespaceSignOrByteOrderMark() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1);
                GroveClient client =
                        Grove.connect(ClientConfig.of(ensemble.channel("m1").authority()))) {
            Commands commands = Commands.at(ensemble.channel("m1").authority());
            commands.ok("create", "/n");
            assertThat(commands.run("add", "/n").out()).isEqualToIgnoringNewLines("1");
            assertThat(commands.run("add", "/n", "-5").out()).isEqualToIgnoringNewLines("-4");

            for (String saved : List.of("41\n", "41\r\n", "\uFEFF41", "\t+041 ")) {
                client.blocking().set("/n", saved.getBytes(UTF_8));
                assertThat(client.blocking()
                                .commit(List.of(Operation.add("/n", 1)))
                                .results())
                        .singleElement()
                        .isInstanceOfSatisfying(
                                OperationResult.Added.class,
                                added -> assertThat(added.value()).isEqualTo(42));
            }

            // DistributedCounter also accepts Arabic-Indic digits and long padding, which the ensemble rejects.
            for (String saved : List.of("\u0664\u0661", " ".repeat(100) + "41")) {
                client.blocking().set("/n", saved.getBytes(UTF_8));
                assertThat(commands.run("add", "/n").err())
                        .contains("BAD_ARGUMENTS", "is not a 64-bit decimal integer");
                assertThat(new DistributedCounter(client, "/n").add(1).get()).isEqualTo(42);
            }
        }
    }
}
