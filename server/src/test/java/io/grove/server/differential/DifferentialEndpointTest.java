package io.grove.server.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.differential.DifferentialFile;
import io.grove.differential.EmbeddedZooKeeper;
import io.grove.differential.Target;
import io.grove.differential.WireConnection;
import io.grove.differential.WireServer;
import io.grove.differential.ZooKeeperTarget;
import io.grove.server.ServerStartException;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the scenarios on a real ZooKeeper and on Grove's ZooKeeper endpoint, over the same protocol, and compares the
 * responses with the scenario files. Files under {@code differential-endpoint} override scenarios of the same name
 * where the endpoint is closer to ZooKeeper than the state machine alone. {@code -Dscenarios.rewrite=true} rewrites
 * those files.
 */
@Tag("ensemble")
final class DifferentialEndpointTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final Path OWN = Path.of("src/test/resources/differential-endpoint");

    @TempDir
    private Path directory;

    static Stream<Path> files() throws IOException {
        try (Stream<Path> watches = Files.list(Path.of("src/test/resources/differential"));
                Stream<Path> others = Files.list(Path.of("../ratis-statemachine/src/test/resources/differential"))) {
            return Stream.concat(watches, others).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void endpointRespondsAsZooKeeperDoes(Path file) throws IOException, ServerStartException {
        boolean isWatching = file.startsWith("src");
        Path own = OWN.resolve(file.getFileName());
        boolean isOwn = Files.exists(own);
        String expected = Files.readString(isOwn ? own : file);
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("zookeeper"));
                TestEnsemble ensemble = TestEnsemble.start(
                        directory.resolve("grove"),
                        1,
                        "--reap.interval=1h",
                        "--super.digest=" + EmbeddedZooKeeper.SUPER_DIGEST)) {
            ensemble.awaitConfig();
            try (Target zooKeeper = new ZooKeeperTarget(server, isWatching);
                    Target grove = new ZooKeeperTarget(new Member(ensemble), isWatching)) {
                String actual = new DifferentialFile(zooKeeper, grove).play(expected);
                if (isOwn && Boolean.getBoolean("scenarios.rewrite")) {
                    Files.writeString(own, actual);
                } else {
                    assertThat(actual).isEqualTo(expected);
                }
            }
        }
    }

    private record Member(TestEnsemble ensemble) implements WireServer {
        @Override
        public WireConnection connect() {
            return WireConnection.open(ensemble.zookeeperPort("m1"), TIMEOUT_MS);
        }

        @Override
        public long lastZxid() {
            return ensemble.status("m1").getHeader().getZxid();
        }
    }
}
