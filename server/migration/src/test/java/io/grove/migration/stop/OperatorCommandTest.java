package io.grove.migration.stop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.grove.migration.config.Voters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the stop commands are POSIX shell scripts")
final class OperatorCommandTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final List<String> printed = new CopyOnWriteArrayList<>();

    private static Voters.Server server(String host) {
        return new Voters.Server(7, host, 1, 2, "", 0);
    }

    @ParameterizedTest
    @CsvSource({"zk-0.zk_headless.example.,zk-0.zk_headless.example.", "192.0.2.1,192.0.2.1", "[fe80::1%a],fe80::1%a"})
    void theCommandGetsTheServerAndNoInput(String host, String passed) throws IOException {
        AutomaticSwitch.Run run = new OperatorCommand(
                        "stop command",
                        "cat; echo $ZOOKEEPER_SPARE $ZOOKEEPER_ID $ZOOKEEPER_HOST >&2; exit 3",
                        printed::add)
                .start(server(host), true);

        await().atMost(LONG).until(() -> run.exitCode().isPresent() && !printed.isEmpty());

        assertThat(run.exitCode()).hasValue(3);
        assertThat(printed).containsExactly("stop command for server 7: true 7 " + passed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$(id)", "`id`", "a&b", "a'b", "zk*", "-oProxyCommand=id", "[$(id)]", "0.0.0.0", "[::]"})
    void anAddressThatIsNotAHostIsRejected(String host) {
        assertThatIOException()
                .isThrownBy(() -> new OperatorCommand("stop command", "true", printed::add)
                        .check(List.of(server("zk1"), server(host))))
                .withMessageContaining(host);
    }

    @Test
    void theCheckFindsASyntaxErrorAndRunsNothing(@TempDir Path directory) throws Exception {
        new OperatorCommand("stop command", "touch '" + directory + "/ran'", printed::add)
                .check(List.of(server("zk1")));
        assertThat(directory).isEmptyDirectory();

        assertThatIOException()
                .isThrownBy(() ->
                        new OperatorCommand("stop command", "ssh \"$ZOOKEEPER_HOST", printed::add).check(List.of()))
                .withMessageContaining("cannot parse the stop command");
    }

    @Test
    void closingKillsTheCommandWithItsChildren() throws IOException {
        AutomaticSwitch.Run run = new OperatorCommand("stop command", "sleep 600 & echo $!; wait", printed::add)
                .start(server("zk1"), false);
        await().atMost(LONG).until(() -> !printed.isEmpty());
        ProcessHandle child = ProcessHandle.of(Long.parseLong(printed.get(0).replaceFirst(".* ", "")))
                .orElseThrow();

        run.close();

        // A killed process has no command, even if no parent has collected its exit code yet.
        await().atMost(LONG)
                .until(() ->
                        run.exitCode().isPresent() && child.info().command().isEmpty());
    }
}
