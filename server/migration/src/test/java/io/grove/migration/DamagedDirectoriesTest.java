package io.grove.migration;

import static io.grove.migration.ZooKeeperHistory.LENGTH;
import static io.grove.migration.ZooKeeperHistory.PADDING_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.cli.GroveCli;
import io.grove.machine.MachineState;
import io.grove.migration.ZooKeeperHistory.File;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.file.ExportFile;
import io.grove.migration.file.LogFile;
import io.grove.migration.source.DirectoryProof;
import io.grove.migration.source.ServerDirectory;
import io.grove.migration.source.Source;
import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ImportedState;
import io.grove.server.endpoint.zookeeper.AclMapping;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.Stat;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Damages, omits, duplicates and rolls back the files of ZooKeeper's data directories at random. Either the command
 * fails, or its result equals the tree in ZooKeeper's own {@code DataTree}. {@code -Dmigration.seeds=N} runs more
 * cases.
 */
final class DamagedDirectoriesTest {
    private static final int SEEDS = Integer.getInteger("migration.seeds", 200);
    private static final String THREE = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";

    /** Pairs of histories from two different ensembles with the same zxids. */
    private static final List<ZooKeeperHistory> HISTORIES = new ArrayList<>();

    @TempDir
    private Path directory;

    private final StringWriter output = new StringWriter();
    private final CommandLine commands = GroveCli.commandLine(new ImportCommand())
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true));

    private enum Fault {
        OMIT,
        TRUNCATE,
        FLIP,
        ZERO,
        ROLL_BACK,
        DUPLICATE,
        FOREIGN
    }

    @BeforeAll
    static void writeHistories(@TempDir Path scratch) throws Exception {
        for (int i = 0; i < 8; i++) {
            HISTORIES.add(
                    new ZooKeeperHistory(new Random(i), List.of(3, 5, 1, 3).get(i / 2), i < 4, scratch));
        }
    }

    /** The files of one server. */
    private static final class Server {
        private final ZooKeeperHistory history;
        private final int end;
        private final List<File> files;
        private final SortedMap<String, byte[]> contents;
        private final List<String> faults = new ArrayList<>();
        /** Whether the damaged files may equal those of an earlier time, which makes the loss undetectable. */
        private boolean mayLackEnd;

        Server(ZooKeeperHistory history, int end, Random random) throws IOException {
            this.history = history;
            this.end = end;
            files = history.files(random, end);
            contents = history.contents(files);
        }

        void damage(Random random, ZooKeeperHistory foreign) throws IOException {
            // Only the newest files are read, so they are chosen more often.
            File file = files.get(random.ints(2, 0, files.size()).max().orElseThrow());
            Fault fault = List.of(Fault.values()).get(random.nextInt(Fault.values().length));
            String name = history.name(file);
            byte[] bytes = history.content(file);
            int written = bytes.length - (file.isLog() ? PADDING_BYTES : 0);
            int at = random.nextInt(written);
            switch (fault) {
                case OMIT -> {}
                case TRUNCATE -> bytes = Arrays.copyOf(bytes, at);
                case FLIP -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case ZERO -> Arrays.fill(bytes, at / 2, Math.min(at, at / 2 + 100), (byte) 0);
                case ROLL_BACK -> bytes = history.content(earlier(file, random));
                case DUPLICATE -> name = history.name(new File(file.isLog(), 1 + random.nextInt(end), 0));
                case FOREIGN -> bytes = foreign.content(file);
            }
            boolean needsDigests = fault == Fault.FOREIGN || (!file.isLog() && fault.compareTo(Fault.ROLL_BACK) >= 0);
            // Skips an undetectable fault: if the first log, or more than one file, comes from the other ensemble, the
            // whole directory may look like that ensemble's.
            boolean isTooForeign = fault == Fault.FOREIGN
                    && (file.first() <= 1 || faults.toString().contains("FOREIGN"));
            if ((needsDigests && !history.hasDigests()) || isTooForeign) {
                return;
            }
            boolean isCutCleanly = fault == Fault.TRUNCATE && (at <= LogFile.HEADER_BYTES || bytes[at - 1] == 'B');
            mayLackEnd |= file.isLog()
                    && file.last() == end
                    && (fault == Fault.OMIT || fault == Fault.ROLL_BACK || isCutCleanly);
            faults.add(fault + " " + name + " " + at);
            contents.put(name, bytes);
            if (fault == Fault.OMIT) {
                contents.remove(name);
            }
        }

        private static File earlier(File file, Random random) {
            return file.isLog()
                    ? new File(true, file.first(), random.nextInt(file.first() - 1, file.last()))
                    : new File(false, 0, random.nextInt(file.first() + 1));
        }

        Path write(Path directory, int number) throws IOException {
            return history.write(directory, number, end, contents);
        }

        @Override
        public String toString() {
            return contents.keySet() + " after " + faults;
        }
    }

    @Test
    void anImportFailsOrEqualsTheModel() throws IOException {
        int succeeded = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            ZooKeeperHistory history = HISTORIES.get(seed % 8);
            Server server = new Server(history, LENGTH, random);
            for (int faults = random.nextInt(4); faults > 0; faults--) {
                server.damage(random, HISTORIES.get((seed % 8) ^ 1));
            }
            Path backup = directory.resolve(seed + ".grove");

            int exitCode = runImport(server.write(directory.resolve("data" + seed), 1), backup);

            String context = "seed " + seed + ": " + server + "\n" + output;
            if (exitCode == 0) {
                MachineState state = read(backup);
                assertThat(znodes(state)).as(context).isEqualTo(history.at(state.zxid()));
                assertThat(server.mayLackEnd || state.zxid() == history.zxid(LENGTH))
                        .as(context)
                        .isTrue();
                succeeded++;
            } else {
                assertThat(exitCode).as(context).isEqualTo(GroveCli.REFUSED);
                assertThat(server.faults.isEmpty() && history.hasDigests())
                        .as(context)
                        .isFalse();
                assertThat(backup).doesNotExist();
            }
        }
        assertThat(succeeded).isBetween(SEEDS / 2, SEEDS * 9 / 10);
    }

    /** Two servers have every transaction, as a quorum must. The third may be behind, or of another ensemble. */
    @Test
    void aMoveFailsOrChoosesADirectoryThatEqualsTheModel() throws IOException {
        int succeeded = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            ZooKeeperHistory history = HISTORIES.get(seed % 8);
            ZooKeeperHistory foreign = HISTORIES.get((seed % 8) ^ 1);
            List<Server> servers =
                    new ArrayList<>(List.of(new Server(history, LENGTH, random), new Server(history, LENGTH, random)));
            for (int faults = random.nextInt(5); faults > 0; faults--) {
                servers.get(random.nextInt(2)).damage(random, foreign);
            }
            // If one server has lost its last transactions undetectably, only the other server's logs can reveal the
            // loss.
            boolean mayLackEnd = servers.stream().anyMatch(server -> server.mayLackEnd)
                    && servers.stream()
                            .allMatch(server -> server.faults.toString().contains("log."));
            boolean isForeign = random.nextInt(4) == 0 && !servers.toString().contains("FOREIGN");
            Server third = new Server(isForeign ? foreign : history, LENGTH - random.nextInt(3) * 5, random);
            servers.add(random.nextInt(3), third);
            String context = "seed " + seed + ": " + servers;
            ForeignTree tree;
            try {
                tree = move(servers, directory.resolve("move" + seed));
            } catch (IOException rejected) {
                boolean isSound = servers.stream().allMatch(server -> server.faults.isEmpty());
                assertThat(isSound && history.hasDigests())
                        .as("%s: %s", context, rejected)
                        .isFalse();
                continue;
            }
            assertThat(mayLackEnd || tree.zxid() == history.zxid(LENGTH))
                    .as(context)
                    .isTrue();
            Map<String, String> expected = history.at(tree.zxid());
            assertThat(znodes(ImportedState.of(tree, Long.MAX_VALUE)))
                    .as(context)
                    .isEqualTo(expected);
            succeeded++;
        }
        assertThat(succeeded).isBetween(SEEDS * 2 / 3, SEEDS - 1);
    }

    /** The server missed the end of the first epoch, and the snapshot that its leader sent instead is lost. */
    private static Server withGap(ZooKeeperHistory history) throws IOException {
        Server server = new Server(history, LENGTH, new Random(1));
        server.contents.clear();
        server.contents.putAll(
                history.contents(List.of(new File(false, 0, 0), new File(true, 1, 5), new File(true, 15, LENGTH))));
        return server;
    }

    @Test
    void aGapBeforeAnElectionIsRejectedUnlessDigestsAreIgnored() throws IOException {
        Path backup = directory.resolve("backup");
        Path withDigests = withGap(HISTORIES.get(0)).write(directory.resolve("new"), 1);
        Path without = withGap(HISTORIES.get(6)).write(directory.resolve("old"), 1);

        assertThat(runImport(withDigests, backup)).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("differs from ZooKeeper's digest");
        assertThat(runImport(without, backup)).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("before the election at zxid 0x200000001");

        Files.write(without.resolve("version-2/log.100000001"), HISTORIES.get(6).log(1, 14));
        assertThat(runImport(without, backup, "--ignore-digest")).isZero();
        assertThat(znodes(read(backup)))
                .isEqualTo(HISTORIES.get(6).at(HISTORIES.get(6).zxid(LENGTH)));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 7", "9, 0", "9, 16", "9, 100"})
    void anEmptyNextLogLosesNothing(int snapshot, int bytes) throws IOException {
        ZooKeeperHistory history = HISTORIES.get(0);
        Path backup = directory.resolve("backup");
        List<File> files = List.of(new File(false, snapshot, snapshot), new File(true, 1, 9));
        Path data = history.write(directory.resolve("data"), 1, 9, history.contents(files));
        Path empty = Files.write(data.resolve("version-2/log.10000000b"), Arrays.copyOf(history.log(10, 9), bytes));
        assertThat(runImport(data, backup)).as("a log is missing before it").isEqualTo(GroveCli.REFUSED);

        Files.move(empty, empty.resolveSibling("log.10000000a"));

        assertThat(runImport(data, backup)).as(output::toString).isZero();
        assertThat(znodes(read(backup))).isEqualTo(history.at(history.zxid(9)));
    }

    @Test
    void aMoveUsesTheIntactDirectoryWhenAnotherHasAGap() throws IOException {
        ZooKeeperHistory history = HISTORIES.get(0);

        ForeignTree tree = move(List.of(withGap(history), new Server(history, LENGTH, new Random(1))), directory);

        assertThat(znodes(ImportedState.of(tree, Long.MAX_VALUE))).isEqualTo(history.at(history.zxid(LENGTH)));
    }

    @Test
    void twoDirectoriesOfOneServerAreRejected() throws IOException {
        Server server = withGap(HISTORIES.get(0));
        ServerDirectory one = ServerDirectory.of(server.write(directory.resolve("one"), 1));
        ServerDirectory copy = ServerDirectory.of(server.write(directory.resolve("copy"), 1));

        assertThat(DirectoryProof.of(List.of(one, one), voters()).directories()).hasSize(1);
        assertThatIOException()
                .isThrownBy(() -> DirectoryProof.of(List.of(one, copy), voters()))
                .withMessageContaining("both belong to server 1");
    }

    @Test
    void snapshotOnlyImportRequiresARestorableNewestSnapshot() throws IOException {
        ZooKeeperHistory history = HISTORIES.get(0);
        Path backup = directory.resolve("backup");
        Path data = history.write(directory.resolve("data"), 1, 9, history.contents(List.of(new File(false, 3, 9))));

        assertThat(runImport(data, backup, "--snapshot-only")).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("could not be restored");
        assertThat(backup).doesNotExist();

        Files.write(data.resolve("version-2/snapshot.100000009"), history.snapshot(9));
        Files.createFile(data.resolve("version-2/snapshot.10000000a"));
        assertThat(runImport(data, backup, "--snapshot-only")).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("the newest snapshot is damaged");
    }

    @Test
    void anExportThatIsCutOffAnywhereIsRejected() throws IOException {
        Path backup = directory.resolve("backup");
        Server server = new Server(HISTORIES.get(0), LENGTH, new Random(1));
        assertThat(runImport(server.write(directory.resolve("data"), 1), backup))
                .isZero();
        for (String format : List.of("json", "yaml")) {
            StringWriter text = new StringWriter();
            GroveCli.commandLine(new ExportCommand())
                    .setOut(new PrintWriter(text, true))
                    .execute("export", backup.toString(), "-o", format);
            byte[] export = text.toString().strip().getBytes(StandardCharsets.UTF_8);
            assertThat(znodes(ExportFile.read(new ByteArrayInputStream(export), line -> {})))
                    .isEqualTo(znodes(read(backup)));
            for (int length = 0; length < export.length; length++) {
                InputStream cut = new ByteArrayInputStream(export, 0, length);
                assertThatThrownBy(() -> ExportFile.read(cut, line -> {}), "%s, %s bytes", format, length)
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    private static Voters voters() throws IOException {
        return Voters.of(ZooCfg.parse(Path.of("zoo.cfg"), THREE));
    }

    /** The tree that a move of a stopped ensemble would copy. */
    private static ForeignTree move(List<Server> servers, Path parent) throws IOException {
        List<ServerDirectory> directories = new ArrayList<>();
        for (int number = 1; number <= servers.size(); number++) {
            directories.add(ServerDirectory.of(servers.get(number - 1).write(parent.resolve("data" + number), number)));
        }
        List<Source.Item> items = DirectoryProof.of(directories, voters()).rest(voters(), -1, 0, line -> {});
        ForeignTree tree = ((Source.Tree) items.get(0)).tree();
        tree.digest().requireNoDoubt();
        return tree;
    }

    private int runImport(Path data, Path backup, String... options) {
        output.getBuffer().setLength(0);
        return commands.execute(
                Stream.concat(Stream.of("import", data.toString(), backup.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static MachineState read(Path backup) throws IOException {
        try (InputStream in = Files.newInputStream(backup)) {
            return SnapshotReader.read(in);
        }
    }

    private static Map<String, String> znodes(MachineState state) {
        Map<String, String> znodes = new TreeMap<>();
        for (TreeWalk walk = state.tree().walk(ZnodePath.ROOT); walk.advance(); ) {
            Stat stat = walk.znode().stat();
            if (!walk.path().isRoot() && !walk.path().value().startsWith("/zookeeper")) {
                znodes.put(
                        walk.path().value(),
                        ZooKeeperHistory.describe(
                                walk.znode().data(),
                                AclMapping.toJute(walk.znode().acl()),
                                stat.mzxid(),
                                stat.pzxid(),
                                stat.ctimeMs(),
                                stat.version(),
                                stat.cversion()));
            }
        }
        return znodes;
    }
}
