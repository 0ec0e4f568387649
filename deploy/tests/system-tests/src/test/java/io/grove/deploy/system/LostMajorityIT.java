package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.deploy.system.Distribution.Outcome;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.machine.MachineState;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two of three members are lost with their disks. The test follows {@code docs/operate/recovery.md}. */
@Tag("long")
class LostMajorityIT {
    private static final List<String> EARLY =
            IntStream.range(0, 30).mapToObj(i -> "/early" + i).toList();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private EnsembleLayout old;
    private Path copy;

    @BeforeEach
    void layOut() {
        old = EnsembleLayout.atFreePorts(directory.resolve("old"), 3);
        copy = directory.resolve("last.grove");
    }

    @Test
    void aNewEnsembleHasAllThatTheSurvivorHad() throws Exception {
        try (LocalEnsemble lost = LocalEnsemble.at(old, Distribution.launcher(), List.of())) {
            beginWithEarlyWrites(lost);
            for (String id : old.ids()) {
                lost.kill(id);
            }
        }

        assertThat(backup("m1").out())
                .contains("last.grove", "Writes that other members acknowledged without this one");

        EnsembleLayout restored = EnsembleLayout.atFreePorts(directory.resolve("new"), 3);
        try (LocalEnsemble ensemble =
                LocalEnsemble.at(restored, Distribution.launcher(), List.of("--restore.file=" + copy))) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            try (GroveClient client = Grove.connect(ClientConfig.of(restored.clientAddresses()))) {
                assertThat(client.blocking().children("/"))
                        .containsAll(
                                EARLY.stream().map(path -> path.substring(1)).toList());
            }
        }
    }

    @Test
    void backupOfLaggingRestartedSurvivorHasOnlyWritesItReceived() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.at(old, Distribution.launcher(), List.of())) {
            beginWithEarlyWrites(ensemble);
            String leader = ensemble.awaitLeader(Distribution.longDeadline());
            String survivor = leader.equals("m1") ? "m2" : "m1";
            ensemble.kill(survivor);
            write(List.of("/late"));
            for (String id : old.ids()) {
                if (!id.equals(survivor)) {
                    ensemble.kill(id);
                }
            }
            ensemble.start(survivor);
            Distribution.longDeadline()
                    .await(
                            "an answer of " + survivor,
                            () -> !ensemble.statuses().isEmpty());

            Outcome tooEarly = Distribution.run("backup", copy.toString(), "--data=" + old.dataDirectory(survivor));
            assertThat(tooEarly.errorLines()).singleElement().asString().contains("FOLDER_IN_USE");
            assertThat(tooEarly.exitCode()).isEqualTo(1);
            ensemble.kill(survivor);
            backup(survivor);
        }

        MachineState state = read(copy);
        assertThat(EARLY).allMatch(path -> state.tree().find(new ZnodePath(path)) != null);
        assertThat(state.tree().find(new ZnodePath("/late"))).isNull();
    }

    /** Starts all members and waits until each has the written znodes. */
    private void beginWithEarlyWrites(LocalEnsemble ensemble) throws Exception {
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        write(EARLY);
        ensemble.awaitAgreement(Distribution.longDeadline());
    }

    private void write(List<String> paths) throws Exception {
        try (GroveClient client = Grove.connect(ClientConfig.of(old.clientAddresses()))) {
            for (String path : paths) {
                client.blocking().create(path, null, CreateOptions.persistent());
            }
        }
    }

    private Outcome backup(String survivor) throws IOException, InterruptedException {
        Outcome outcome = Distribution.run("backup", copy.toString(), "--data=" + old.dataDirectory(survivor));
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome;
    }

    private static MachineState read(Path backup) throws IOException {
        try (InputStream in = Files.newInputStream(backup)) {
            return SnapshotReader.read(in);
        }
    }
}
