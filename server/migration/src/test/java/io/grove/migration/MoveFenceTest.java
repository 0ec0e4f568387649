package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.grove.cli.GroveCli;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.file.DataDirectory;
import io.grove.migration.remote.VoterSurvey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which directories are fenced, and what ZooKeeper's own classes make of them. */
final class MoveFenceTest {
    @TempDir
    private Path directory;

    private final StringWriter output = new StringWriter();

    private int fence(Object... arguments) {
        PrintWriter writer = new PrintWriter(output, true);
        return GroveCli.commandLine(new MoveFenceCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.concat(
                                Stream.of("move-fence"), Stream.of(arguments).map(String::valueOf))
                        .toArray(String[]::new));
    }

    /** Loads the data as a server does at its start, and returns the last zxid. */
    private static long start(Path data, Path logs) throws IOException {
        FileTxnSnapLog files = new FileTxnSnapLog(logs.toFile(), data.toFile());
        try {
            return files.restore(new DataTree(), new ConcurrentHashMap<>(), (_, _, _) -> {});
        } finally {
            files.close();
        }
    }

    /** Writes the files of a server with one transaction, and returns its configuration file. */
    private Path server(int number, Path data, Path logs) throws IOException {
        start(data, logs);
        FileTxnSnapLog files = new FileTxnSnapLog(logs.toFile(), data.toFile());
        TxnHeader header = new TxnHeader(1, 1, 1, 1, OpCode.createSession);
        files.append(new Request(1, 1, OpCode.createSession, header, new CreateSessionTxn(1_000), 1));
        files.commit();
        files.close();
        Files.writeString(data.resolve("myid"), number + "\n");
        return Files.writeString(
                directory.resolve(number + ".cfg"),
                "dataDir=" + data.getFileName() + "\ndataLogDir=" + logs.getFileName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "logs"})
    void zooKeeperStartsOnlyAfterTheFenceIsUndone(String logName) throws IOException {
        Path data = directory.resolve("data");
        Path logs = directory.resolve(logName);
        Path config = server(2, data, logs);

        assertThat(fence(config)).as(output::toString).isZero();
        assertThat(fence(data, "--logs", logs)).as("a repetition").isZero();

        assertThat(output.toString()).startsWith("Fenced server 2:");
        assertThatIOException().isThrownBy(() -> start(data, logs));
        assertThatIOException().as("a second start").isThrownBy(() -> start(data, logs));
        assertThat(DataDirectory.read(data, logs, _ -> {}).zxid()).isOne();

        assertThat(fence(config, "--undo")).isZero();

        assertThat(start(data, logs)).isOne();
    }

    @Test
    void aMistakenDirectoryIsRejected() throws IOException {
        Path data = directory.resolve("data");
        server(1, data, directory.resolve("logs"));
        Path empty = Files.createDirectory(directory.resolve("empty"));

        assertThat(fence(data)).as("its logs are elsewhere").isOne();
        assertThat(fence(data, "--logs", empty)).isOne();
        assertThat(fence(empty)).isOne();
        assertThat(fence(directory.resolve("missing"))).isOne();

        assertThat(output.toString()).doesNotContain("Fenced");
        assertThat(empty).isEmptyDirectory();
        assertThat(start(data, directory.resolve("logs"))).isOne();
    }

    @Test
    void aMoveFencesOnlyDirectoriesThatCannotBeCopiesOrAnotherZooKeepers() throws IOException {
        Path own = server(1, directory.resolve("1"), directory.resolve("1"));
        Path second = server(2, directory.resolve("2"), directory.resolve("2"));
        server(3, directory.resolve("3"), directory.resolve("3"));
        List<Path> others = List.of(second, directory.resolve("3"));

        assertThat(fenced(own, "127.0.0.1", others, Set.of(3L))).containsExactly(1L, 2L, 3L);
        assertThat(fenced(own, "127.0.0.1", others, Set.of(1L, 2L))).containsExactly(1L, 2L);
        // No machine has this address, which is reserved for documentation. It is only compared, never contacted.
        assertThat(fenced(own, "203.0.113.1", others, Set.of(1L))).containsExactly(2L);
    }

    private static Set<Long> fenced(Path own, String host, List<Path> others, Set<Long> running) throws IOException {
        Voters voters = Voters.of(ZooCfg.parse(own, "server.1=" + host + ":1:2\nserver.2=b:1:2\nserver.3=c:1:2"));
        VoterSurvey survey = new VoterSurvey(voters, true, running, List.of(voters));
        return new MoveDirectories(ZooCfg.read(own), others, survey)
                .fences(false)
                .keySet();
    }
}
