package io.grove.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.style.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/run} in a small repository whose stages record that they ran. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "CI needs bash 5 and GNU tools")
@Timeout(120)
class CiRunTest {
    @TempDir
    Path checkout;

    @TempDir
    Path scratch;

    @BeforeEach
    void createRepository() throws IOException {
        Files.createDirectories(checkout.resolve(".ci/stages"));
        Files.copy(Repository.ROOT.resolve(".ci/run"), checkout.resolve(".ci/run"));
        Files.writeString(checkout.resolve(".gitignore"), "target/\n");
        Files.writeString(checkout.resolve(".ci/table"), "");
    }

    @Test
    void aRunContinuesAfterAFailureAndPrintsOnlyThatLog() throws Exception {
        stage("broken 100 100 -", "echo the cause; exit 3");
        stage("sound 100 100 broken", "echo noise; echo '[INFO] Tests run: 1, Time elapsed: 12.50 s -- in a.SlowTest'");
        stage("long - 100 -", "");

        assertThat(run()).isEqualTo(1);

        assertThat(ran()).containsExactly("broken false", "sound false");
        assertThat(output())
                .contains("the cause", "12  a.SlowTest (sound)", "1 passed, 1 failed")
                .containsPattern("broken +FAILED +\\d+ +\\d+\n")
                .containsPattern("sound +passed +\\d+ +\\d+\n")
                .doesNotContain("noise");
    }

    @Test
    void stagesOverlapAndPassOnVariables() throws Exception {
        assertThat(shell("mkfifo \"$SCRATCH/meeting\"")).isZero();
        stage("reader 25 25 -", "read -r word <\"$SCRATCH/meeting\"; echo \"export WORD=$word\" >target/ci/reader.env");
        stage("writer 25 25 -", "echo hello >\"$SCRATCH/meeting\"");
        stage("later 25 25 writer reader", "[[ $WORD == hello ]]");

        assertThat(run()).isZero();
    }

    @Test
    void aStageThatRunsAloneWaitsForTheOthers() throws Exception {
        stage("first 25 25 -", "");
        stage("alone alone alone -", "");

        assertThat(run()).isZero();

        assertThat(output()).containsSubsequence("first passed", "alone started");
    }

    @Test
    void runAllSkipsOnlyStagesThatPassedAtFullLengthOnThisCommit() throws Exception {
        stage("first 100 100 -", "");
        stage("second - 100 first", "[[ -e $SCRATCH/repaired ]]");
        commit();
        assertThat(run()).isZero();
        assertThat(run("all", "first")).isZero();
        assertThat(run("all")).isEqualTo(1);
        assertThat(ran()).containsExactly("first false", "first true", "first true", "second true");

        Files.createFile(scratch.resolve("repaired"));
        assertThat(run("all")).isZero();
        assertThat(ran()).containsExactly("second true");
        assertThat(output()).containsPattern("first +passed earlier").contains("2 passed, 0 failed");

        Files.createFile(checkout.resolve("change"));
        assertThat(run("all")).isZero();
        assertThat(ran()).as("with uncommitted changes").containsExactly("first true", "second true");

        commit();
        assertThat(run("all")).isZero();
        assertThat(ran()).as("on another commit").containsExactly("first true", "second true");
    }

    @Test
    void anInterruptedRunStopsItsStagesAndCanBeResumed() throws Exception {
        stage("first 100 100 -", "");
        stage("waits 100 100 first", """
                [[ ! -e $SCRATCH/stopped ]] || exit 0
                echo the last words
                trap 'touch "$SCRATCH/stopped"' EXIT
                bash -c 'touch "$SCRATCH/waiting"; exec tail -f /dev/null'
                """);
        commit();
        Process run = start("exec bash .ci/run all");
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(scratch.resolve("waiting")));
        List<ProcessHandle> processes = run.descendants().toList();

        run.destroy();

        assertThat(run.waitFor()).isEqualTo(130);
        assertThat(output()).contains("the last words").containsPattern("waits +interrupted");
        assertThat(scratch.resolve("stopped")).exists();
        await().atMost(Duration.ofMinutes(1)).until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
        assertThat(run("all")).isZero();
        assertThat(ran()).containsExactly("first true", "waits true", "waits true");
    }

    @Test
    void aNamedStageRunsWithoutTheOthers() throws Exception {
        stage("first 100 100 -", "");
        stage("second 100 100 first", "echo visible");

        assertThat(run("second")).isZero();
        assertThat(output()).contains("visible");
        assertThat(run("second", "third")).isEqualTo(2);
        assertThat(output()).contains("no stage \"third\"");

        assertThat(ran()).containsExactly("second false");
    }

    @Test
    void aStageThatNeverStartsFailsTheRun() throws Exception {
        stage("orphan 100 100 missing", "");

        assertThat(run()).isEqualTo(1);

        assertThat(output()).containsPattern("orphan +not started");
    }

    @Test
    void aStageWhoseFilesCannotBeWrittenFails() throws Exception {
        stage("first 100 100 -", "");
        Files.createDirectories(checkout.resolve("target/ci/first.time"));

        assertThat(run()).isEqualTo(1);

        assertThat(output()).containsPattern("first +FAILED");
    }

    @Test
    void theLastRowNeedsNoLineEnd() throws Exception {
        stage("last 100 100 -", "");
        Files.writeString(checkout.resolve(".ci/table"), "last 100 100 -");

        assertThat(run()).isZero();

        assertThat(ran()).containsExactly("last false");
    }

    @Test
    void theTableAndThePageListExactlyTheScripts() throws IOException {
        List<String> names = Repository.read(Repository.ROOT.resolve(".ci/table"))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
        try (Stream<Path> scripts = Files.list(Repository.ROOT.resolve(".ci/stages"))) {
            assertThat(scripts.map(script -> script.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(names);
        }
        assertThat(Repository.read(Repository.ROOT.resolve("docs/internals/testing.md")))
                .contains(names.stream().map(name -> "`" + name + "`").toList());
    }

    private void stage(String row, String script) throws IOException {
        String name = row.substring(0, row.indexOf(' '));
        Path table = checkout.resolve(".ci/table");
        Files.writeString(table, Files.readString(table) + row + "\n");
        Files.writeString(
                checkout.resolve(".ci/stages").resolve(name),
                "echo " + name + " $FULL >>\"$SCRATCH/ran\"\n" + script + "\n");
    }

    private void commit() throws Exception {
        assertThat(shell(
                        "git init -q && git add . && git -c user.name=ci -c user.email=ci@example.com commit -qm test"))
                .isZero();
    }

    private int run(String... arguments) throws Exception {
        return shell("exec bash .ci/run " + String.join(" ", arguments));
    }

    private int shell(String command) throws Exception {
        return start(command).waitFor();
    }

    private Process start(String command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(scratch.resolve("output").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        builder.environment().put("SCRATCH", scratch.toString());
        return builder.start();
    }

    private String output() throws IOException {
        return Files.readString(scratch.resolve("output"));
    }

    /** The stages that have run since the last call, each with the value of FULL. */
    private List<String> ran() throws IOException {
        List<String> stages = Files.readAllLines(scratch.resolve("ran"));
        Files.delete(scratch.resolve("ran"));
        return stages;
    }
}
