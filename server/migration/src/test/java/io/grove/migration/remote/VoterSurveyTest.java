package io.grove.migration.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.migration.LeadingZooKeeper;
import io.grove.migration.ZooKeeperHistory;
import io.grove.migration.ZooKeeperHistory.File;
import io.grove.migration.config.ServerConfig;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.source.DirectoryProof;
import io.grove.migration.source.FollowedEnsemble;
import io.grove.migration.source.ServerDirectory;
import io.grove.migration.source.Source;
import io.grove.migration.source.StandaloneServer;
import io.grove.server.testing.TestEnsemble;
import io.grove.server.time.SystemTicker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The set of voters comes from the running servers, not from the configuration file. */
final class VoterSurveyTest {
    private static final String THREE = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";

    private static ZooCfg config(String text) throws IOException {
        return ZooCfg.parse(Path.of("zoo.cfg"), text);
    }

    private static Voters voters(String text) throws IOException {
        return Voters.of(config(text));
    }

    private static String unused(int number, String role) {
        return "server.%d=127.0.0.1:%d:%d:%s%n".formatted(number, FreePorts.next(), FreePorts.next(), role);
    }

    @Test
    void aRealServerCorrectsAnOutdatedFile(@TempDir Path directory) throws Exception {
        String others = unused(2, "participant") + unused(3, "participant") + unused(4, "observer");
        try (LeadingZooKeeper server = LeadingZooKeeper.start(directory, others)) {
            String own = Files.readAllLines(directory.resolve("members")).get(0);
            await().atMost(TestEnsemble.LONG)
                    .until(() -> VoterSurvey.take(config(own)).isConfirmed());

            assertThat(VoterSurvey.take(config(own)).voters()).isEqualTo(voters(own + "\n" + others));

            ZooCfg noLines = config("dataDir=%s\nclientPort=%d".formatted(directory, server.clientPort()));
            try (Source standalone = new StandaloneServer(noLines, VoterSurvey.take(noLines), false, line -> {})) {
                assertThatIOException().isThrownBy(standalone::next).withMessageContaining("is from an ensemble");
            }
            Voters outdated = voters(own + "\n" + unused(5, "participant"));
            try (Source source = follow(outdated, DirectoryProof.of(List.of(), outdated))) {
                assertFails(source, "server 1 runs with the voters [1, 2, 3]");
            }
        }
    }

    @Test
    void oldCopiesAreRejectedBeforeAnOutageIsAdvised(@TempDir Path directory) throws Exception {
        Path copy = Files.createDirectory(directory.resolve("copy"));
        Files.writeString(copy.resolve("myid"), "1");
        try (LeadingZooKeeper server = LeadingZooKeeper.start(directory.resolve("live"))) {
            ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 30_000, event -> {});
            await().atMost(TestEnsemble.LONG).until(() -> client.getState().isConnected());
            client.close();
            Voters voters = Voters.of(ZooCfg.read(directory.resolve("live/zoo.cfg")));
            DirectoryProof copies =
                    DirectoryProof.of(List.of(new ServerDirectory(new ServerConfig(copy, copy))), voters);

            try (Source source = follow(voters, copies)) {
                assertFails(source, "not copies");
            }
        }
    }

    /** Server 2 has no weight, so server 1 leads alone, but a proof needs both directories. */
    @ParameterizedTest
    @CsvSource({"3, do not stop ZooKeeper", "7, stop all servers"})
    void aDirectoryCountsOnlyIfItsLastZxidIsInTheNewestDirectorysLogs(int end, String advice, @TempDir Path directory)
            throws Exception {
        ZooKeeperHistory history = new ZooKeeperHistory(new Random(0), 1, true, directory);
        List<File> purged = List.of(new File(false, 6, 6), new File(true, 5, 9));
        Path live = history.write(directory.resolve("live"), 1, 9, history.contents(purged));
        Files.writeString(live.resolve("version-2/acceptedEpoch"), "1");
        Path down = history.write(directory.resolve("down"), 2, end, Map.of("log.100000001", history.log(1, end)));
        String others = unused(2, "participant") + "group.1=1:2\nweight.1=1\nweight.2=0\n";
        List<String> lines = new CopyOnWriteArrayList<>();
        LeadingZooKeeper server = LeadingZooKeeper.start(live, others);
        try (server) {
            Voters voters = Voters.of(ZooCfg.read(live.resolve("zoo.cfg")));
            DirectoryProof directories =
                    DirectoryProof.of(List.of(ServerDirectory.of(live), ServerDirectory.of(down)), voters);
            try (Source source = new FollowedEnsemble(
                            voters, QuorumAccess.PLAIN, directories, Set.of(2L), new SystemTicker(), lines::add)
                    .start()) {
                await().atMost(TestEnsemble.LONG).until(() -> lines.toString().contains("following the leader"));

                assertThat(source.instruction().text()).startsWith(advice);
                assertThat(lines.toString().contains(down + " is ignored")).isEqualTo(end < 5);
            }
        }
    }

    private static Source follow(Voters voters, DirectoryProof directories) {
        return new FollowedEnsemble(voters, QuorumAccess.PLAIN, directories, Set.of(), new SystemTicker(), line -> {})
                .start();
    }

    private static void assertFails(Source source, String message) {
        assertThatIOException()
                .isThrownBy(() -> await().atMost(TestEnsemble.LONG).until(() -> {
                    source.next();
                    return source.instruction().text().startsWith("stop");
                }))
                .withMessageContaining(message);
    }

    @Test
    void onlyServersThatRespondedKeepTheirAddressFromTheFile() throws IOException {
        Voters named = voters("server.1=0.0.0.0:1:2\nserver.2=new:1:2\nserver.4=d:1:2\ngroup.1=1:2:4");

        Voters found =
                VoterSurvey.of(voters(THREE), new TreeMap<>(Map.of(1L, named))).voters();

        assertThat(found.servers().values()).extracting(Voters.Server::host).containsExactly("a", "new", "d");
        assertThat(found.isMajority()).isFalse();
    }

    @Test
    void anOracleIsKnownOnlyFromTheFile() throws IOException {
        VoterSurvey survey = VoterSurvey.of(voters(THREE + "oraclePath=o"), new TreeMap<>(Map.of(1L, voters(THREE))));

        assertThat(survey.voters().isMajority()).isFalse();
    }

    @Test
    void serversThatDisagreeAreRejected() throws IOException {
        var responses = new TreeMap<>(Map.of(1L, voters(THREE), 2L, voters(THREE + "server.4=d:1:2")));

        assertThatIOException()
                .isThrownBy(() -> VoterSurvey.of(voters(THREE), responses))
                .withMessageContaining("server 2 runs with the voters [1, 2, 3, 4] instead of [1, 2, 3]");
    }

    @Test
    void anOldServerConfirmsNothing() throws IOException {
        assertThat(VoterSurvey.of(voters(THREE), new TreeMap<>(Map.of(1L, voters("")))))
                .isEqualTo(new VoterSurvey(voters(THREE), false, Set.of(1L), List.of(voters(THREE))));
    }
}
