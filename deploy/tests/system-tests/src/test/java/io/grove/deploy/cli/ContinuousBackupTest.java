package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.machine.MachineState;
import io.grove.server.testing.TestEnsemble;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Point-in-time and continuous {@code grove backup} against a real member. */
@Tag("ensemble")
@Timeout(120)
class ContinuousBackupTest {
    private static final Commands OFFLINE = new Commands(List.of());
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration OFTEN = Duration.ofMillis(100);

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;
    private String address;
    private Path files;
    private int written;
    private int backups;

    private void start(String... flags) throws Exception {
        ensemble = TestEnsemble.start(directory.resolve("members"), 1, flags);
        ensemble.awaitConfig();
        address = "127.0.0.1:" + ensemble.clientPort("m1");
        files = directory.resolve("files");
    }

    @AfterEach
    void stop() {
        if (ensemble != null) {
            ensemble.close();
        }
    }

    private RunningBackup follow(Duration every, Duration fullEvery, int keep) {
        return new RunningBackup(
                ClientConfig.of(address).withRequestTimeout(Duration.ofSeconds(2)), files, every, fullEvery, keep);
    }

    /** Creates the next {@code count} of the znodes /1, /2 and so on, and returns the last zxid. */
    private long write(int count) throws InterruptedException {
        try (GroveClient client = Grove.connect(ClientConfig.of(address))) {
            for (int i = 0; i < count; i++) {
                client.blocking().create("/" + ++written, null, CreateOptions.persistent());
            }
            return client.blocking().get("/" + written).stat().czxid();
        }
    }

    private Path backup(Commands commands, String... options) {
        Path file = directory.resolve(++backups + ".grove");
        commands.ok(Stream.concat(Stream.of("backup", file.toString()), Stream.of(options))
                .toArray(String[]::new));
        return file;
    }

    private static MachineState state(Path backup) throws IOException {
        try (InputStream in = Files.newInputStream(backup)) {
            return SnapshotReader.read(in);
        }
    }

    /** Builds a backup from the files in {@code from}, and counts its numbered znodes. */
    private int restored(Path from, String... options) throws IOException {
        MachineState state = state(backup(OFFLINE.with("--from=" + from), options));
        int count = 0;
        while (state.tree().find(new ZnodePath("/" + (count + 1))) != null) {
            count++;
        }
        return count;
    }

    private String rejection(Path from, String... options) {
        Path file = directory.resolve("refused.grove");
        Outcome outcome = OFFLINE.with("--from=" + from)
                .run(Stream.concat(Stream.of("backup", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(outcome.exitCode()).as("%s", outcome).isOne();
        assertThat(file).doesNotExist();
        return outcome.err();
    }

    private static List<Path> named(Path top, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(path -> path.toString().endsWith(suffix)).sorted().toList();
        }
    }

    /**
     * Makes {@code count} writes under a continuous backup, each in a separate backup file of log entries, and returns
     * their zxids.
     */
    private List<Long> record(int count, Duration fullEvery, int keep) throws InterruptedException {
        try (RunningBackup following = follow(OFTEN, fullEvery, keep)) {
            following.awaitZxid(0);
            List<Long> zxids = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                zxids.add(write(1));
                following.awaitZxid(zxids.get(i));
            }
            return zxids;
        }
    }

    @Test
    void subtreeIsRestoredFromBackupDirectoryOnlyForCoveredTimes() throws Exception {
        start();
        record(2, DAY, 7);
        Commands live = Commands.at(address);
        live.ok("rm", "/2");
        Commands saved = live.with("--from=" + files);

        assertThat(saved.run("history", "diff", "/2").out()).contains("- /2");
        assertThat(saved.run("history", "restore", "/2", "--at=" + Instant.now(), "--yes")
                        .err())
                .contains("does not cover");
        saved.ok("history", "restore", "/2", "--yes");
        saved.ok("history", "diff", "/2");
    }

    @Test
    void allThreeSourcesGiveTheSameBackupOfAMoment() throws Exception {
        start();
        List<Long> zxids = record(3, DAY, 7);
        String at = "--at=" + zxids.get(1);

        Path live = backup(Commands.at(address), at);
        ensemble.stopMember("m1");

        assertThat(state(live).zxid()).isEqualTo(zxids.get(1));
        assertThat(OFFLINE.ok("snapshot", "verify", live.toString()))
                .contains(
                        named(files, ".grove").get(0).getParent().getFileName().toString());
        assertThat(backup(OFFLINE, "--data=" + ensemble.directory("m1"), at)).hasSameBinaryContentAs(live);
        assertThat(backup(OFFLINE, "--from=" + files, at)).hasSameBinaryContentAs(live);
        assertThat(restored(files)).isEqualTo(3);
        assertThat(backup(OFFLINE, "--from=" + live)).hasSameBinaryContentAs(live);
        assertThat(OFFLINE.ok("history", "show", "/", "--from=" + files, "--at=" + zxids.get(1), "--json"))
                .contains("\"2\"")
                .doesNotContain("\"3\"");
        assertThat(OFFLINE.ok("history", "list", "/", "--from=" + files)).contains("/1", "/2", "/3");
        assertThat(restored(files, "--before=" + zxids.get(1))).isEqualTo(1);
        assertThat(restored(files, "--at=" + Instant.ofEpochMilli(state(live).timeMs())))
                .isEqualTo(2);
        assertThat(rejection(files, "--at=" + Instant.now())).contains("this history ends at zxid");
        assertThat(rejection(files, "--at=999999")).contains("there is no zxid 999999");
        assertThat(rejection(files, "--at=2020-01-01 09:00")).contains("do not reach back");
        assertThat(OFFLINE.run(
                                "backup",
                                directory + "/late",
                                "--data=" + ensemble.directory("m1"),
                                "--at=" + Instant.now())
                        .err())
                .contains("this history ends at zxid");
        assertThat(named(files, ".commands"))
                .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------"));
    }

    @Test
    void restoredEnsembleStartsAboveGivenZxidAndGetsSeparateBackupDirectory() throws Exception {
        start();
        long above = 8_000_000_000_000_000L;
        long last;
        try (RunningBackup following = follow(OFTEN, DAY, 1)) {
            following.awaitZxid(write(2));
            Path backup = backup(OFFLINE, "--from=" + files, "--above=" + above);
            ensemble.stopMember("m1");
            following.awaitLine("is lagging, and will retry");
            assertThat(following.metric("lag_seconds")).isGreaterThan(1);
            Files.move(ensemble.directory("m1"), directory.resolve("old"));
            ensemble.startMember("m1", "--restore.file=" + backup);
            ensemble.awaitReady();

            last = write(1);
            following.awaitZxid(last);
            assertThat(following.metric("copy_lag_seconds")).isInfinite();
            Files.createFile(files.resolve("copied"));
            assertThat(following.metric("copy_lag_seconds")).isLessThan(60);
        }

        assertThat(last).isGreaterThan(above);
        List<Path> fulls = named(files, ".grove");
        assertThat(rejection(files))
                .contains("several ensembles", fulls.get(0).getParent().toString());
        assertThat(List.of(
                        restored(fulls.get(0).getParent()),
                        restored(fulls.get(1).getParent())))
                .containsExactlyInAnyOrder(2, 3);

        Path own = fulls.get(0).getParent();
        Path foreign = Files.copy(fulls.get(1), own.resolve("9" + fulls.get(1).getFileName()));
        assertThat(rejection(own)).contains(foreign.toString());
        assertThat(rejection(Files.move(own, directory.resolve("copy")))).contains("different ensembles");
    }

    @Test
    void theBackupContinuesOnANewTimelineWhenTheVolumeIsRolledBack() throws Exception {
        start();
        ensemble.stopMember("m1");
        Path volume = ensemble.directory("m1");
        Path snapshot = directory.resolve("snapshot");
        for (Path path : named(volume, "")) {
            Files.copy(path, snapshot.resolve(volume.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
        }
        ensemble.startMember("m1");
        ensemble.awaitReady();
        try (RunningBackup following = follow(OFTEN, DAY, 1)) {
            following.awaitZxid(write(30));
            ensemble.stopMember("m1");
            Files.move(volume, directory.resolve("abandoned"));
            Files.move(snapshot, volume);
            ensemble.startMember("m1");
            following.awaitLine("a new timeline begins");
            written = 0;
            write(1);
        }

        List<Path> timelines =
                named(files, ".grove").stream().map(Path::getParent).sorted().toList();
        assertThat(List.of(restored(timelines.get(0)), restored(timelines.get(1))))
                .containsExactly(30, 1);
        assertThat(OFFLINE.ok("snapshot", "verify", files.toString()).lines())
                .filteredOn(line -> line.contains("covers zxid"))
                .hasSize(2);
        Files.write(named(timelines.get(1), ".commands").get(0), new byte[0]);
        Outcome damaged = OFFLINE.run("snapshot", "verify", files.toString(), "--json");
        assertThat(damaged.exitCode()).isOne();
        assertThat(damaged.out()).contains("\"ok\":true", "\"ok\":false", "cannot be used");
    }

    @Test
    void restoredEnsembleRejectsHistoryRequestsForLostPeriod() throws Exception {
        start();
        write(1);
        Commands live = Commands.at(address);
        Path night = backup(live);
        write(1);
        String lost = Instant.now().toString();
        ensemble.stopMember("m1");
        Files.move(ensemble.directory("m1"), directory.resolve("old"));
        ensemble.startMember("m1", "--restore.file=" + night);
        ensemble.awaitReady();

        for (Outcome outcome : List.of(
                live.run("history", "show", "/1", "--at=" + lost),
                live.run("history", "list", "/", "--since=" + lost),
                live.run("history", "list", "/", "--until=" + lost),
                live.run("history", "restore", "/", "--at=" + lost, "--prune", "--yes"),
                live.run("backup", directory + "/morning.grove", "--at=" + lost))) {
            assertThat(outcome.exitCode()).as("%s", outcome).isOne();
            assertThat(outcome.err()).contains("was restored or imported");
        }
        live.ok("history", "show", "/1", "--at=" + Instant.now());
    }

    @Test
    void damagedFileIsReportedWithLastRestorablePoint() throws Exception {
        start();
        record(4, DAY, 7);
        List<Path> parts = named(files, ".commands");
        Path part = parts.get(parts.size() - 2);
        byte[] intact = Files.readAllBytes(part);
        byte[] flipped = intact.clone();
        flipped[intact.length - 9] ^= 1;

        for (byte[] content : List.of(
                flipped,
                new byte[0],
                Arrays.copyOf(intact, 12),
                Arrays.copyOf(intact, intact.length - 1),
                Arrays.copyOf(intact, intact.length + 1),
                Files.readAllBytes(parts.get(0)),
                Files.readAllBytes(parts.get(parts.size() - 1)))) {
            Files.write(part, content);
            assertThat(rejection(files)).contains(part + " cannot be used", "The last moment before it");
        }
        Files.move(part, part.resolveSibling("renamed.commands"));
        String missing = rejection(files);
        assertThat(missing)
                .contains(
                        "renamed.commands is not read",
                        part.getFileName().toString().substring(0, 13) + "*.commands is missing");
        assertThat(restored(files, "--at=" + missing.replaceAll("(?s).*--at ([0-9]+).*", "$1")))
                .isBetween(1, 4);
        Files.write(part, intact);
        assertThat(restored(files)).isEqualTo(4);

        Path full = named(files, ".grove").get(0);
        Path renamed = Files.move(full, full.resolveSibling("9" + full.getFileName()));
        assertThat(rejection(files)).contains(renamed + " cannot be used: it was renamed", "nothing can be restored");
        assertThat(rejection(directory.resolve("members"))).contains("has no files of");
        assertThat(rejection(directory.resolve("nothing"))).contains("does not exist");
    }

    @Test
    void aRestartContinuesTheFilesAndAStopPollsOnceMore() throws Exception {
        start();
        record(1, DAY, 7);
        Path own = named(files, ".grove").get(0).getParent();
        Files.writeString(own.resolve("full.0123abcd.part"), "left by kill -9");
        write(2);

        try (RunningBackup following = follow(DAY, DAY, 7)) {
            following.awaitZxid(0);
            assertThat(Commands.at(address).run("backup", "--follow=" + files).err())
                    .contains("IN_USE");
            write(1);
        }
        List<Path> before = named(files, "");
        follow(DAY, DAY, 7).close();

        assertThat(restored(files)).isEqualTo(4);
        assertThat(named(files, ".grove")).hasSize(1);
        assertThat(named(files, ".part")).isEmpty();
        assertThat(named(files, "")).as("nothing has happened").isEqualTo(before);
    }

    @Test
    void aFileThatCouldNotBeWrittenIsWrittenLater() throws Exception {
        start();
        try (RunningBackup following = follow(OFTEN, DAY, 7)) {
            following.awaitZxid(0);
            Path obstacle = named(files, ".grove").get(0).resolveSibling("commands.0123abcd.part");
            Files.move(
                    Files.createDirectories(directory.resolve("obstacle/inner")).getParent(), obstacle);
            long zxid = write(2);
            following.awaitLine("is lagging, and will retry");
            Files.move(obstacle, directory.resolve("obstacle"));

            following.awaitZxid(zxid);
            assertThat(following.metric("gaps_total")).isZero();
        }
        assertThat(restored(files)).isEqualTo(2);
    }

    @Test
    void failedFullBackupIsLoggedOnceAndRetried() throws Exception {
        start();
        try (RunningBackup following = follow(OFTEN, DAY, 7)) {
            following.awaitZxid(0);
            Path full = named(files, ".grove").get(0);
            Path obstacle = full.resolveSibling("full.0123abcd.part");
            Files.createDirectories(obstacle.resolve("inner"));
            Files.delete(full);
            following.awaitLine("failed, and will be retried");
            RunningBackup.eventually().until(() -> following.metric("lag_seconds") > 1);
            long zxid = write(1);
            Files.move(obstacle, directory.resolve("obstacle"));

            following.awaitZxid(zxid);
            assertThat(following.lines())
                    .filteredOn(line -> line.contains("failed, and will be retried"))
                    .singleElement()
                    .asString()
                    .doesNotContain("null");
        }
        assertThat(restored(files)).isOne();
    }

    @Test
    void gapIsReportedWhenItOccursAndOnEachRead() throws Exception {
        start("--history.age.max=0s", "--snapshot.entries=10", "--log.entries.kept=0");
        long early = record(1, DAY, 7).get(0);
        long lost = write(1);
        write(20);
        Commands.at(address).ok("history", "purge", "--yes");

        try (RunningBackup following = follow(OFTEN, DAY, 7)) {
            following.awaitLine("there is a gap after");
            following.awaitZxid(lost);
            following.awaitZxid(write(1));
            assertThat(following.metric("gaps_total")).isOne();
        }

        assertThat(restored(files)).isEqualTo(written);
        assertThat(restored(files, "--at=" + early)).isOne();
        Outcome list = OFFLINE.run("history", "list", "/", "--from=" + files);
        assertThat(list.out() + list.err()).contains("there is a gap before", "/" + written);
        assertThat(list.exitCode()).isNotZero();
        assertThat(rejection(files, "--at=" + lost)).contains("there is a gap before", "the next is zxid");
    }

    @Test
    void oldFilesAreDeletedAndDamagedFullBackupFallsBackToPreviousBackup() throws Exception {
        start();
        List<Long> zxids = record(5, Duration.ofMillis(1), 2);

        List<Path> fulls = named(files, ".grove");
        assertThat(fulls).hasSize(2);
        assertThat(named(files, ".commands").get(0).getFileName().toString())
                .startsWith(fulls.get(0).getFileName().toString().substring(0, 13));
        assertThat(rejection(files, "--at=" + zxids.get(0))).contains("do not reach back");
        Files.write(fulls.get(1), new byte[100]);
        assertThat(restored(files)).isEqualTo(5);
    }

    @Test
    void missingPermissionFailsBackupAtStartupButIsRetriedLater() throws Exception {
        start("--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        Commands root = Commands.at(address).with("--auth=digest:super:admin");
        try (RunningBackup following = follow(OFTEN, DAY, 7)) {
            following.awaitZxid(0);
            root.ok("acl", "set", "/zookeeper", "world:anyone:r");
            following.awaitLine("NO_AUTH");

            Outcome rejected = Commands.at(address).run("backup", "--follow=" + directory.resolve("other"));
            assertThat(rejected.err()).contains("NO_AUTH");
            assertThat(rejected.exitCode()).isOne();

            root.ok("role", "duties", "backups", "backup");
            root.ok("role", "bind", "backups", "ip:127.0.0.1");
            following.awaitZxid(write(1));
            assertThat(following.lines()).noneMatch(line -> line.contains("gap"));
        }
    }

    @Test
    void usageErrorsAreReported() {
        Map<String, String> cases = Map.of(
                "", "missing 'FILE'",
                "x --follow=y", "accepts no FILE",
                "--follow=y --at=1", "--at cannot be combined with --follow",
                "--follow=y --keep=0", "--keep must be at least 1",
                "--follow=y --metrics=9290", "HOST:PORT",
                "x --keep=2", "--keep requires --follow",
                "x --from=y --data=z", "--from cannot be combined with --data",
                "x --from=y --stale", "--from needs no ensemble",
                "x --data=y --above=1", "with --data first",
                "x --from=y --above=-1", "--above must be a zxid");
        cases.forEach((arguments, message) -> {
            Outcome outcome = OFFLINE.run(("backup " + arguments).split(" ", arguments.isEmpty() ? 0 : -1));
            assertThat(outcome.err()).contains(message);
            assertThat(outcome.exitCode()).isEqualTo(2);
        });
    }
}
