package io.grove.migration.stop;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.migration.config.ServerConfig;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.server.time.SystemTicker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the fence commands are POSIX shell scripts")
final class FencingTest {
    private static final String THREE = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
    private static final String RECEIPT = "echo \"Fenced server $ZOOKEEPER_ID: done\"";

    private final List<String> printed = new CopyOnWriteArrayList<>();

    private static Voters voters(String config) throws IOException {
        return Voters.of(ZooCfg.parse(Path.of("zoo.cfg"), config));
    }

    private Optional<String> run(String config, String text) throws Exception {
        OperatorCommand command = new OperatorCommand("fence command", text, printed::add);
        RemoteFences remote = new RemoteFences(command, voters(config), new SystemTicker(), printed::add);
        return new Fencing(voters(config), remote, printed::add).run();
    }

    @Test
    void allVotersAndNoObserversAreFenced() throws Exception {
        assertThat(run(THREE + "server.4=d:1:2:observer", RECEIPT)).isEmpty();

        assertThat(printed).hasSize(3).allMatch(line -> line.endsWith(": done"));
    }

    @Test
    void aMajorityIsEnoughUnlessThereAreWeights() throws Exception {
        String twoOfThree = "[ $ZOOKEEPER_ID != 3 ] && " + RECEIPT;

        assertThat(run(THREE, twoOfThree)).isEmpty();
        assertThat(printed).anyMatch(line -> line.startsWith("warning") && line.contains("[3]"));

        assertThat(run(THREE + "group.1=1:2:3\nweight.3=5", twoOfThree)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "exit 255", "echo 'Fenced server 1: always the same host'"})
    void onlyAServersOwnReceiptCounts(String command) throws Exception {
        assertThat(run(THREE, command)).get().asString().contains("2, 3]");
    }

    @Test
    void aStandaloneServerNeedsAReceiptToo() throws Exception {
        assertThat(run("", "true")).isPresent();
        assertThat(run("", "echo 'Fenced the server: done'")).isEmpty();
    }

    @Test
    void tooFewLocalDirectoriesAreFoundBeforehand(@TempDir Path directory) throws Exception {
        Files.createDirectory(directory.resolve("version-2"));
        Fence usable = new Fence(new ServerConfig(directory, directory));
        Fence missing = new Fence(new ServerConfig(directory, directory.resolve("missing")));

        assertThat(local(Map.of(1L, usable, 2L, usable)).obstacle()).isEmpty();
        Fencing tooFew = local(Map.of(1L, usable, 2L, missing));
        assertThat(tooFew.obstacle()).get().asString().endsWith("[2, 3]");
        assertThat(usable.isPlaced()).isFalse();
        assertThat(tooFew.run()).isPresent();
    }

    private Fencing local(Map<Long, Fence> fences) throws IOException {
        return new Fencing(voters(THREE), new LocalFences(fences, printed::add), printed::add);
    }
}
