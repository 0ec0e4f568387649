package io.grove.cli.znode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.program.ChangeRunner;
import io.grove.cli.program.CurrentZnodes;
import io.grove.cli.program.ResumeFile;
import io.grove.cli.program.ResumeFile.Position;
import io.grove.cli.program.RunTimes;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.NodeKind;
import io.grove.client.Stat;
import io.grove.client.WatchEvent;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Running a program for each watch event. */
@Tag("ensemble")
@Timeout(60)
class WatchedProgramTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    private final FakeGrpcMembers members = new FakeGrpcMembers(new FakeEnsemble(), 1);
    private final CurrentZnodes znodes = new CurrentZnodes(ClientConfig.of(members.addresses()));
    private final List<String> remarks = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private Path file;
    private List<String> words;
    private ResumeFile resume;

    @BeforeEach
    void name() {
        file = directory.resolve("runs");
        resume = new ResumeFile(directory.resolve("position"));
        words = List.of(
                "sh",
                "-c",
                "echo \"$GROVE_EVENT_TYPE $GROVE_EVENT_PATH $GROVE_EVENT_ZXID $(cat)\" >> \"$1\"",
                "sh",
                file.toString());
    }

    @AfterEach
    void end() {
        znodes.close();
        members.close();
    }

    private ChangeRunner runner(List<String> program, Duration settle, ResumeFile position, Position from) {
        RunTimes times = new RunTimes(settle, Duration.ofHours(1), 0, Duration.ofMillis(1));
        return new ChangeRunner(program, times, position, from, znodes::get, remarks::add);
    }

    /** Returns a runner whose program evaluates each event's data as a script. */
    private ChangeRunner evaluating(RunTimes times) {
        return new ChangeRunner(
                script("eval \"$(cat)\""), times, resume, new Position(4, 0), znodes::get, remarks::add);
    }

    private List<String> script(String text) {
        return List.of("sh", "-c", text, "sh", file.toString());
    }

    private static WatchEvent event(long zxid, String data) {
        Stat stat = new Stat(1, 1, 1, 1, 1, 1, 1, 1, 0, data.length(), 0, NodeKind.PERSISTENT, 0);
        return new WatchEvent(
                WatchEvent.Type.DATA_CHANGED, "/a", zxid, Optional.of(new WatchEvent.Node(stat, data.getBytes(UTF_8))));
    }

    private List<String> runs() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private void awaitPosition(Position position) {
        await().atMost(SOON).untilAsserted(() -> assertThat(resume.read()).contains(position));
    }

    @Test
    void aProgramRunsOnceForEachEventWithItsData() throws Exception {
        ChangeRunner runner = runner(words, Duration.ZERO, null, new Position(4, 0));

        runner.changed(event(5, "one two"));
        runner.changed(event(6, "* $(date)"));

        assertThat(runs()).containsExactly("DATA_CHANGED /a 5 one two", "DATA_CHANGED /a 6 * $(date)");
    }

    @Test
    void restartResumesAfterTheLastEventEvenWithinOneCommit() throws Exception {
        ChangeRunner first = runner(words, Duration.ZERO, resume, new Position(4, 0));
        first.changed(event(5, "a"));
        first.changed(event(5, "b"));
        Position last = new Position(5, 2);
        awaitPosition(last);
        assertThat(last.watchedFrom()).isEqualTo(4);

        ChangeRunner second = runner(words, Duration.ZERO, resume, last);
        second.changed(event(5, "a"));
        second.changed(event(5, "b"));
        second.changed(event(5, "c"));
        second.changed(event(7, "d"));

        assertThat(runs()).map(run -> run.substring(run.length() - 1)).containsExactly("a", "b", "c", "d");
        second.progressed(9);
        awaitPosition(new Position(9, 0));
    }

    @Test
    void aBurstLeadsToOneRun() throws Exception {
        ChangeRunner runner = runner(words, Duration.ofMillis(300), resume, new Position(4, 0));

        for (int zxid = 5; zxid < 50; zxid++) {
            runner.changed(event(zxid, "x"));
        }

        await().atMost(SOON).until(() -> resume.read().isPresent());
        assertThat(runs()).containsExactly("DATA_CHANGED /a 49 x");
        assertThat(resume.read()).contains(new Position(49, 1));
    }

    @Test
    void missingEventDataIsReplacedByCurrentDataAndNeverByEmptyInput() throws Exception {
        try (GroveClient client = Grove.connect(ClientConfig.of(members.addresses()))) {
            client.blocking().create("/a", "now".getBytes(UTF_8));
        }
        ChangeRunner runner = runner(
                script("echo $GROVE_EVENT_TYPE $GROVE_EVENT_DATA $(cat) >> \"$1\""),
                Duration.ZERO,
                resume,
                new Position(5, 1));

        runner.changed(new WatchEvent(WatchEvent.Type.RESYNC, "/a", 5, Optional.empty()));
        runner.changed(new WatchEvent(WatchEvent.Type.DATA_CHANGED, "/a", 6, Optional.empty()));
        runner.changed(new WatchEvent(WatchEvent.Type.DATA_CHANGED, "/gone", 7, Optional.empty()));
        runner.changed(new WatchEvent(WatchEvent.Type.DELETED, "/gone", 8, Optional.empty()));
        runner.changed(event(9, "kept"));
        awaitPosition(new Position(9, 1));

        assertThat(runs())
                .containsExactly(
                        "RESYNC current now", "DATA_CHANGED current now", "DELETED none", "DATA_CHANGED event kept");
        assertThat(remarks).singleElement().asString().startsWith("the program was not run for DATA_CHANGED of /gone");
    }

    @Test
    void anInterruptedRunIsRepeated() throws Exception {
        ChangeRunner runner = runner(script("eval \"$(cat)\""), Duration.ZERO, resume, new Position(4, 0));

        runner.changed(event(6, "[ -e \"$1\" ] || { touch \"$1\"; kill -KILL $$; }; echo six >> \"$1\""));
        runner.changed(event(7, "echo seven >> \"$1\""));

        awaitPosition(new Position(7, 1));
        assertThat(runs()).containsExactly("six", "seven");
        assertThat(remarks).containsExactly("sh exited with code 137 at DATA_CHANGED of /a; the run is repeated");
    }

    @Test
    void withoutRetriesResumeFileStaysBeforeAFailedRunUntilALaterRunSucceeds() {
        ChangeRunner runner = evaluating(new RunTimes(Duration.ZERO, Duration.ZERO, 0, Duration.ofMillis(1)));
        runner.changed(event(5, "exit 1"));
        runner.changed(event(6, "true"));
        runner.changed(event(7, "exit 1"));

        assertPositionStays(Optional.of(new Position(6, 1)));
    }

    @Test
    void emptyResumeFileIsAheadOfEveryZxidAndSymlinkIsPreserved() throws Exception {
        ResumeFile linked = new ResumeFile(Files.createSymbolicLink(directory.resolve("link"), resume.path()));
        Files.createFile(resume.path());
        assertThat(linked.read()).map(Position::zxid).contains(Long.MAX_VALUE);

        linked.write(new Position(5, 1));

        assertThat(resume.read()).contains(new Position(5, 1));
    }

    @Test
    void resumeFileTellsEnsemblesApart() throws Exception {
        String own = new UUID(0, 1).toString();
        resume.write(new Position(5, 1, own));
        Position saved = resume.read().orElseThrow();

        assertThat(saved.isForeignTo(new Position(9, 0, new UUID(0, 2).toString())))
                .isTrue();
        assertThat(saved.isForeignTo(new Position(9, 0, own))).isFalse();
        assertThat(saved.isForeignTo(new Position(9, 0))).isFalse();
    }

    @Test
    void withRetriesResumeFileStaysBeforeAFailedRunUntilResync() throws Exception {
        ChangeRunner runner = evaluating(new RunTimes(Duration.ZERO, Duration.ZERO, 1, Duration.ofMillis(1)));
        runner.changed(event(5, "true"));
        runner.changed(event(6, "exit 141"));
        runner.changed(event(7, "echo seven >> \"$1\""));
        runner.progressed(8);

        assertThat(runs()).containsExactly("seven");
        assertThat(remarks)
                .endsWith(
                        "sh exited with code 141 at DATA_CHANGED of /a",
                        resume.path() + " is not advanced past this event, so the next start repeats it");
        assertPositionStays(Optional.of(new Position(5, 1)));

        runner.changed(new WatchEvent(WatchEvent.Type.RESYNC, "/a", 9, Optional.empty()));
        awaitPosition(new Position(9, 0));
    }

    @Test
    void aFailedRunIsRepeatedAsOftenAsRequested() throws Exception {
        ChangeRunner runner = evaluating(new RunTimes(Duration.ZERO, Duration.ZERO, 2, Duration.ofMillis(1)));

        runner.changed(event(5, "echo five >> \"$1\"; [ $(wc -l < \"$1\") = 2 ]"));
        runner.changed(event(6, "echo six >> \"$1\"; exit 3"));

        assertThat(runs()).containsExactly("five", "five", "six", "six", "six");
        assertThat(remarks).contains("sh exited with code 3 at DATA_CHANGED of /a; retry 2 of 2 in 2 ms");
        assertPositionStays(Optional.of(new Position(5, 1)));
    }

    @Test
    void thePausesDoubleUpToALimit() {
        RunTimes times = new RunTimes(Duration.ZERO, Duration.ZERO, 0, Duration.ofSeconds(4));

        assertThat(List.of(1L, 2L, 3L, 4L, Long.MAX_VALUE))
                .map(failures -> times.pauseAfter(failures).toSeconds())
                .containsExactly(4L, 8L, 16L, 30L, 30L);
    }

    @Test
    void burstRunsAtTheMaximumDelayAndANewerEventReplacesItsRetries() throws Exception {
        Duration never = Duration.ofHours(1);
        ChangeRunner runner = evaluating(new RunTimes(never, Duration.ofMillis(1), 5, never));

        runner.changed(event(5, "exit 3"));
        await().atMost(SOON).until(() -> !remarks.isEmpty());
        runner.changed(event(6, "true"));

        awaitPosition(new Position(6, 1));
    }

    @Test
    void runsThatAreAlwaysInterruptedEndTheWatchBeforeTheirEvent() throws Exception {
        ChangeRunner runner = runner(script("eval \"$(cat)\""), Duration.ZERO, resume, new Position(4, 0));
        runner.changed(event(5, "true"));
        awaitPosition(new Position(5, 1));

        runner.changed(event(6, "echo six >> \"$1\"; kill -KILL $$"));
        runner.changed(event(7, "echo seven >> \"$1\""));

        assertThat(runner.done()).failsWithin(SOON).withThrowableThat().withMessageContaining("interrupted 3 times");
        assertThat(runs()).containsExactly("six", "six", "six");
        assertPositionStays(Optional.of(new Position(5, 1)));
    }

    /**
     * Simulates a signal that reaches both this command and its program, where the program exits first, with code 0.
     */
    @Test
    void aRunThatEndsJustBeforeTheStopIsNotHandled() {
        ChangeRunner runner = runner(List.of("true"), Duration.ZERO, resume, new Position(4, 0));

        // The runner writes the resume file under this lock, so even on a slow machine no write occurs between these
        // two calls.
        synchronized (runner) {
            runner.changed(event(5, ""));
            runner.stop();
        }

        assertPositionStays(Optional.empty());
    }

    private void assertPositionStays(Optional<Position> position) {
        await().atMost(SOON).during(Duration.ofMillis(400)).until(resume::read, position::equals);
    }

    @Test
    void stoppingEndsTheRunningProgramWhoseEventIsNotHandled() throws Exception {
        ChangeRunner runner = runner(
                script("trap 'exit 0' TERM; touch \"$1\"; while :; do sleep 0.05; done"),
                Duration.ZERO,
                resume,
                new Position(4, 0));
        Thread callback = new Thread(() -> runner.changed(event(5, "large".repeat(100_000))));
        callback.start();
        await().atMost(SOON).until(() -> Files.exists(file));

        runner.stop();

        callback.join(SOON.toMillis());
        assertThat(callback.isAlive()).isFalse();
        assertThat(runner.done().get(20, TimeUnit.SECONDS)).isNull();
        runner.progressed(9);
        assertPositionStays(Optional.empty());
    }

    @Test
    void aProgramThatCannotBeStartedEndsTheWatch() {
        ChangeRunner runner = runner(List.of("no-such-program"), Duration.ZERO, null, new Position(4, 0));

        runner.changed(event(5, ""));

        assertThat(runner.done()).isCompletedExceptionally();
    }
}
