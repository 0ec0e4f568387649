package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.ratis.directory.InitFile;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members with empty data directories create an ensemble only when an operator orders it. */
@Tag("ensemble")
@Timeout(120)
class InitTest {
    private static final List<String> ALL = List.of("m1", "m2", "m3");
    private static final String NO_BOOTSTRAP = "--bootstrap=false";

    @TempDir
    Path directory;

    @Test
    void initCreatesAnEnsembleOnlyWhileItRunsAndOnlyOnce() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(directory, 3, NO_BOOTSTRAP)) {
            ensemble.startMember("m1");
            ensemble.startMember("m2");
            Outcome early = new Commands(List.of("--timeout=4s", "--servers=" + address(ensemble, "m1"))).run("init");
            assertThat(early.exitCode()).as("%s", early).isEqualTo(3);
            assertThat(early.err()).contains("no answer from m3");
            ensemble.startMember("m3");
            ALL.forEach(id -> awaitInitAdvice(ensemble, id));

            assertThat(at(ensemble, "m2").ok("init")).contains("created");
            ensemble.awaitReady();
            at(ensemble, "m1").ok("create", "/kept");

            ensemble.stopMember("m3");
            loseVolume(ensemble, "m3");
            ensemble.startMember("m3");
            for (String id : ALL) {
                assertThat(at(ensemble, id).ok("init")).as(id).contains("already exists");
            }
            at(ensemble, "m1").ok("stat", "/kept");
        }
    }

    @Test
    void aLeftoverRestoreFileCreatesNothing() throws Exception {
        Path backup = directory.resolve("backup.grove");
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 1)) {
            at(ensemble, "m1").ok("create", "/kept");
            at(ensemble, "m1").ok("backup", backup.toString());
            ensemble.stopMember("m1");
            loseVolume(ensemble, "m1");

            ensemble.startMember("m1", NO_BOOTSTRAP, "--restore.file=" + backup);

            awaitInitAdvice(ensemble, "m1");
            at(ensemble, "m1").ok("init");
            at(ensemble, "m1").ok("stat", "/kept");
        }
    }

    @Test
    void onlyTheOperatorCreatesAProtectedEnsemble() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                1,
                NO_BOOTSTRAP,
                "--bootstrap.closed.path=/",
                "--authentication.required=true",
                "--super.digest=admin:x1nq8J5GOJVPY6zgzhtTtA9izLc=")) {
            ensemble.startMember("m1");

            assertThat(at(ensemble, "m1").run("init").err()).contains("NO_AUTH", "operator.auth");
            for (String wrong : List.of("digest:admin:wrong", "digest:ann:grove-secret-unknown")) {
                assertThat(at(ensemble, "m1").run("init", "--auth=" + wrong).err())
                        .contains("NO_AUTH");
            }
            awaitInitAdvice(ensemble, "m1");

            at(ensemble, "m1").ok("init", "--auth-file=" + ensemble.operatorFile("m1"));
            ensemble.awaitReady();
        }
    }

    @Test
    void twoMembersAreNoEnsemble() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(directory, 2)) {
            ensemble.startMember("m1");
            ensemble.startMember("m2");

            assertThat(at(ensemble, "m1").run("init").err()).contains("BAD_ARGUMENTS", "1, 3 or 5 members");
        }
    }

    @Test
    void anInitFileIsUsedUp() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(directory, 1, NO_BOOTSTRAP)) {
            ensemble.startMember("m1");
            awaitInitAdvice(ensemble, "m1");
            InitFile file = new InitFile(ensemble.directory("m1"));

            file.create();

            ensemble.awaitReady();
            await().atMost(TestEnsemble.LONG).until(() -> !file.exists());
        }
    }

    private static void loseVolume(TestEnsemble ensemble, String id) throws IOException {
        Files.move(ensemble.directory(id), ensemble.directory(id).resolveSibling(id + "-unmounted"));
    }

    private static void awaitInitAdvice(TestEnsemble ensemble, String id) {
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(() ->
                        assertThat(ensemble.status(id).getNotReady()).contains("no member has data", "grove init"));
    }

    private static Commands at(TestEnsemble ensemble, String id) {
        return Commands.at(address(ensemble, id));
    }

    private static String address(TestEnsemble ensemble, String id) {
        return "127.0.0.1:" + ensemble.clientPort(id);
    }
}
