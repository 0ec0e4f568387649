package io.grove.migration.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.grove.migration.remote.ServerMonitor;
import io.grove.migration.remote.Standing;
import io.grove.migration.source.ServerDirectory;
import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which servers are voters, and when the stopped servers prove that no quorum can commit. */
class VotersTest {
    private static final String THREE = """
            server.1=zk1:2888:3888
            server.2 = [::1]:2888:3888:participant;0.0.0.0:2181
            server.3=zk3:2888:3888|other:2889:3889;2181
            server.4=zk4:2888:3888:observer
            """;

    private static Voters voters(String text) throws IOException {
        return Voters.of(ZooCfg.parse(Path.of("zoo.cfg"), text));
    }

    @Test
    void readsEveryFormOfALine() throws IOException {
        assertThat(voters(THREE).servers().values())
                .containsExactly(
                        new Voters.Server(1, "zk1", 2888, 3888, "", 0),
                        new Voters.Server(2, "[::1]", 2888, 3888, "0.0.0.0", 2181),
                        new Voters.Server(3, "zk3", 2888, 3888, "", 2181));
        assertThatIOException()
                .isThrownBy(() -> voters("server.1=zk1:2888:99999"))
                .withMessageContaining("server.1");
    }

    @Test
    void aDamagedConfigurationIsReadOrRejected() {
        Random random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 5_000; i++) {
            char[] text = THREE.toCharArray();
            text[random.nextInt(text.length)] = ":;|[]=9\\ x".charAt(random.nextInt(10));
            try {
                assertThat(voters(new String(text)).servers()).hasSizeBetween(1, 4);
            } catch (IOException e) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1, 4_999);
    }

    @Test
    void withWeightsAnyServerMayCommit() throws IOException {
        assertThat(voters(THREE).mayCommitWithout(Set.of(1L, 2L))).isFalse();
        assertThat(voters(THREE).mayCommitWithout(Set.of(1L, 4L))).isTrue();
        assertThat(voters(THREE + "weight.3=5").mayCommitWithout(Set.of(1L, 2L)))
                .isTrue();
    }

    @Test
    void aPortThatWasNeverOpenProvesNothing() throws IOException {
        Standing standing = new Standing(voters(THREE), Set.of(1L), Set.of());
        standing.setState(3, ServerMonitor.State.RUNS);
        standing.linked(3, true);
        standing.setState(1, ServerMonitor.State.STOPPED);
        stop(standing, 2);

        assertThat(standing.dueMark()).isZero();
        standing.setState(3, ServerMonitor.State.STOPPED);
        assertThat(standing.isProven()).isFalse();
    }

    @Test
    void aServerThatReturnsOrALaterCommitEndsTheProof() throws IOException {
        Standing standing = new Standing(voters(THREE), Set.of(), Set.of(1L));
        standing.linked(3, true);
        standing.setState(1, ServerMonitor.State.SILENT);
        stop(standing, 2);
        long first = standing.dueMark();
        stop(standing, 2);

        standing.marked(first, 10);
        assertThat(standing.isProven()).isFalse();
        standing.marked(standing.dueMark(), 10);
        standing.committed(10);
        assertThat(standing.isProven()).isTrue();
        standing.committed(11);
        assertThat(standing.isProven()).isFalse();
        assertThat(standing.stopped()).isEmpty();
    }

    @Test
    void aReopenedPortInvalidatesTheProof() throws IOException {
        Standing standing = new Standing(voters(THREE), Set.of(), Set.of());
        standing.linked(3, true);
        stop(standing, 1);
        stop(standing, 2);
        standing.marked(standing.dueMark(), 10);
        assertThat(standing.isProven()).isTrue();

        standing.setState(2, ServerMonitor.State.SILENT);

        assertThat(standing.isProven()).isFalse();
    }

    @Test
    void serversDeclaredStoppedCountOnlyAfterAProbe() throws IOException {
        Standing standing = new Standing(voters(THREE), Set.of(), Set.of(1L, 2L, 3L));
        assertThat(standing.isDown()).isFalse();

        standing.setState(1, ServerMonitor.State.SILENT);
        standing.setState(2, ServerMonitor.State.STOPPED);

        assertThat(standing.isDown()).isTrue();
    }

    @Test
    void aCommandStartedDuringAnOutageAdvisesRestartingTheServers() throws IOException {
        Standing standing = new Standing(voters(THREE), Set.of(), Set.of());
        standing.setState(1, ServerMonitor.State.STOPPED);
        standing.setState(2, ServerMonitor.State.STOPPED);
        standing.setState(3, ServerMonitor.State.RUNS);

        assertThat(standing.instruction().text()).endsWith("Start the other servers again");
    }

    @Test
    void aDeposedLeaderIsNotFollowed() throws IOException {
        Standing standing = new Standing(voters(THREE), Set.of(), Set.of());

        assertThat(Stream.of(1L, 2L, 1L, 2L).map(standing::leadsIn)).containsExactly(true, true, false, true);
    }

    @Test
    void aWildcardAddressIsValidOnlyForTheLocalServer() throws IOException {
        Voters voters = voters(THREE.replace("zk1", "0.0.0.0"));

        voters.requireAddresses(1);
        assertThatIOException().isThrownBy(() -> voters.requireAddresses(2)).withMessageContaining("server.1");
    }

    @Test
    void aStoppedEnsembleNeedsAProofForTheVotersOfItsTree() throws IOException {
        ForeignTree tree = ForeignTree.initial();
        tree.setData("/zookeeper/config", THREE.getBytes(StandardCharsets.UTF_8), -1, 1, 1);

        Voters.requireProofFor(ForeignTree.initial(), Set.of(1L));
        Voters.requireProofFor(tree, Set.of(1L, 2L));
        assertThatIOException()
                .isThrownBy(() -> Voters.requireProofFor(tree, Set.of(1L, 5L)))
                .withMessageContaining("has the voters [1, 2, 3]");
    }

    @Test
    void aDirectoryWhoseLogsAreElsewhereIsRejected(@TempDir Path directory) throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("version-2")).resolve("snapshot.0"));

        assertThatIOException().isThrownBy(() -> ServerDirectory.of(directory)).withMessageContaining("dataLogDir");
    }

    private static void stop(Standing standing, long server) {
        standing.setState(server, ServerMonitor.State.RUNS);
        standing.setState(server, ServerMonitor.State.STOPPED);
    }
}
