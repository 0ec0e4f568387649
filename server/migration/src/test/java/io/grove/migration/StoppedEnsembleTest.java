package io.grove.migration;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.GroveCli;
import io.grove.client.ClientConfig;
import io.grove.machine.MachineState;
import io.grove.machine.Restoration;
import io.grove.migration.file.DataDirectory;
import io.grove.ratis.StoppedMember;
import io.grove.server.testing.TestEnsemble;
import io.grove.server.time.SystemTicker;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code grove export} of a stopped ensemble, one of whose members has missed the last write. */
@Tag("ensemble")
final class StoppedEnsembleTest {
    @TempDir
    private static Path members;

    private static Path lagging;
    private static Path current;
    private static Path alsoCurrent;
    /** A copy of {@link #current} from a stop before the last write. */
    private static Path outdated;

    @TempDir
    private Path directory;

    private final StringWriter output = new StringWriter();

    @BeforeAll
    static void stopOneMemberEarly() throws Exception {
        try (TestEnsemble grove = TestEnsemble.start(members, 3)) {
            grove.awaitConfig();
            String follower = grove.awaitFollower();
            List<String> others =
                    grove.running().stream().filter(id -> !id.equals(follower)).toList();
            grove.stopMember(others.get(0));
            outdated = copy(grove.directory(others.get(0)), members.resolve("outdated"));
            grove.startMember(others.get(0));
            grove.awaitReady();
            assertThat(grove.directory(others.get(0)).resolve("grove.stopped")).doesNotExist();
            grove.stopMember(follower);
            String servers = "--servers=127.0.0.1:" + grove.clientPort(others.get(0));
            assertThat(run(new StringWriter(), "create", "/last", servers, "--timeout=60s"))
                    .isZero();
            assertThat(run(new StringWriter(), "backup", members.resolve("live.grove"), servers, "--timeout=60s"))
                    .isZero();
            lagging = grove.directory(follower);
            current = grove.directory(others.get(0));
            alsoCurrent = grove.directory(others.get(1));
        }
    }

    private static int run(StringWriter output, Object... arguments) {
        PrintWriter writer = new PrintWriter(output, true);
        return GroveCli.commandLine(new ExportCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    }

    private int export(Object... sources) {
        Stream<String> command = Stream.of("export", "--zookeeper=" + exported());
        return run(output, Stream.concat(command, Stream.of(sources)).toArray());
    }

    private Path exported() {
        return directory.resolve("exported");
    }

    private void assertRejected(String reason, Object... sources) {
        assertThat(export(sources)).as(output::toString).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains(reason);
        assertThat(exported()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anyMajorityHasTheLastWrite(boolean isLaggingFirst) throws IOException {
        assertThat(isLaggingFirst ? export(lagging, current) : export(current, lagging))
                .as(output::toString)
                .isZero();

        assertThat(DataDirectory.read(exported(), null, line -> {}).find("/last"))
                .isNotNull();
        assertThat(output.toString()).contains("all acknowledged writes").doesNotContain("warning");
    }

    @Test
    void aHigherTermIsMoreRecentThanALongerLog() {
        assertThat(StoppedEnsemble.BY_RECENCY.compare(member(3, 10), member(2, 20)))
                .isPositive();
    }

    private static StoppedMember member(long term, long zxid) {
        MachineState state = Restoration.above(MachineState.EMPTY, zxid);
        return new StoppedMember("test", Optional.empty(), "m1", state, term, 0, 0, Optional.empty(), List.of());
    }

    @Test
    void aMinorityIsRejectedEvenIfItIsNamedTwice() {
        assertRejected("not a majority of the voters [m1, m2, m3]", lagging, lagging);
    }

    @Test
    void aDirectoryThatLacksCommittedEntriesIsRejected() throws IOException {
        Path copy = copyOf(lagging);
        // This record of the committed entries makes the lagging log look like a truncated copy of a current one.
        Files.copy(current.resolve("grove.memory"), copy.resolve("grove.memory"), REPLACE_EXISTING);

        assertRejected("this member had committed entries up to", copy, current);
    }

    @ParameterizedTest
    @ValueSource(strings = {"grove.member", "grove.memory"})
    void anIncompleteCopyIsRejected(String missing) throws IOException {
        Path copy = copyOf(current);
        Files.delete(copy.resolve(missing));

        assertRejected("is missing or damaged", copy, lagging, alsoCurrent);
    }

    @Test
    void aMemberThatHasNotStoppedDoesNotCount() throws IOException {
        Path copy = copyOf(current);
        Files.deleteIfExists(copy.resolve("grove.stopped"));

        assertRejected("did not stop cleanly", copy, lagging);
        assertThat(export(copy, lagging, alsoCurrent)).as(output::toString).isZero();
    }

    @Test
    void aCopyFromBeforeARestartDoesNotCount() {
        assertRejected("ran after this copy", outdated, alsoCurrent);
    }

    @Test
    void theFlagExportsDataThatMayBeIncomplete() {
        assertThat(export(outdated, alsoCurrent, "--allow-incomplete")).isZero();

        assertThat(output.toString()).contains("warning", "may be missing").doesNotContain("all acknowledged writes");
    }

    private Path copyOf(Path member) throws IOException {
        return copy(member, directory.resolve("copy"));
    }

    private static Path copy(Path member, Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(member)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(member.relativize(file)));
            }
        }
        return copy;
    }

    @Test
    void membersThatHaveNeverHadDataAreRejected() throws Exception {
        Path unused;
        try (TestEnsemble grove = TestEnsemble.start(directory.resolve("other"), 1)) {
            grove.awaitConfig();
            unused = grove.directory("m1");
        }

        assertRejected("no move has reached them", unused);
    }

    @Test
    void anotherEnsembleAndAnUnfinishedMoveAreRejected() throws Exception {
        Path moving;
        try (TestEnsemble grove = TestEnsemble.start(directory.resolve("other"), 1);
                MoveSteps steps = new MoveSteps(
                        ClientConfig.of("127.0.0.1:" + grove.clientPort("m1")), new SystemTicker(), line -> {})) {
            steps.begin();
            moving = grove.directory("m1");
        }

        assertRejected("different ensembles", current, alsoCurrent, moving);
        assertRejected("has not finished", moving);
    }

    @Test
    void aBackupNeedsTheFlagOnlyForZooKeeper() {
        assertThat(run(output, "export", members.resolve("live.grove"))).isZero();
        assertThat(output.toString()).doesNotContain("warning");

        assertRejected("stop the members", members.resolve("live.grove"));
        assertThat(export(members.resolve("live.grove"), "--allow-incomplete")).isZero();
    }
}
