package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three members whose volumes fill at the same time. */
@Tag("long")
@Timeout(180)
class FullVolumesIT {
    private static final int MIB = 1 << 20;
    private static final byte[] VALUE = new byte[900_000];

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<Path> volumes = new ArrayList<>();
    private LocalEnsemble ensemble;
    private int written;

    @BeforeEach
    void start() throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(directory, 3);
        for (String id : layout.ids()) {
            Path volume = Files.createDirectories(layout.dataDirectory(id));
            ProcessBuilder mount =
                    new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", volume.toString());
            assumeTrue(Distribution.run(mount).exitCode() == 0, "only root can mount");
            volumes.add(volume);
        }
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of("--disk.free.min=32MiB"));
        startAll();
        try (GroveClient client = connect()) {
            client.create("/value", VALUE).get();
        }
    }

    @AfterEach
    void stop() throws Exception {
        if (ensemble != null) {
            ensemble.close();
        }
        for (Path volume : volumes) {
            Distribution.run(new ProcessBuilder("umount", volume.toString()));
        }
    }

    @Test
    void membersReleaseSpaceWhileTheyRunAndWhenTheyStart() throws Exception {
        write(55);
        for (String id : ensemble.layout().ids()) {
            assertThat(ensemble.process(id).stop()).isTrue();
        }
        // Fills each volume completely, so that no snapshot can be written to let the member purge its log.
        for (Path volume : volumes) {
            oldAuditFile(volume, 1, 3);
            fill(volume);
        }
        startAll();
        assertThat(volumes)
                .allSatisfy(volume -> assertThat(auditFile(volume, 1)).doesNotExist());

        // Writes several times the free space, so the log is purged repeatedly. Purging frees enough space to keep the
        // audit files.
        for (Path volume : volumes) {
            oldAuditFile(volume, 2, 1);
        }
        write(150);
        assertThat(volumes)
                .allSatisfy(volume -> assertThat(auditFile(volume, 2)).exists());
        assertAllAgree();
    }

    @Test
    void aStartThatFailsAnywayKeepsTheAuditFiles() throws Exception {
        assertThat(ensemble.process("m1").stop()).isTrue();
        oldAuditFile(volumes.get(0), 1, 3);
        fill(volumes.get(0));

        ChildProcess member = ensemble.start("m1");

        assertThat(member.awaitExit(Distribution.longDeadline())).isTrue();
        assertThat(member.lastErrorLine()).contains("enlarge the volume");
        assertThat(auditFile(volumes.get(0), 1)).exists();
    }

    /** The volume holds two snapshots and little more, so that unthrottled writes would fill it during a snapshot. */
    @Test
    void writesWaitForASnapshotThatBarelyFits() throws Exception {
        try (GroveClient client = connect()) {
            for (int i = 0; i < 36; i++) {
                client.create("/large" + i, VALUE).get();
            }
            for (int round = 0; round < 8; round++) {
                CompletableFuture.allOf(Stream.generate(() -> client.set("/value", VALUE))
                                .limit(10)
                                .toArray(CompletableFuture<?>[]::new))
                        .get();
            }
        }
        assertAllAgree();
    }

    private void assertAllAgree() throws Exception {
        ensemble.awaitAgreement(Distribution.longDeadline());
        assertThat(ensemble.layout().ids()).allMatch(id -> ensemble.process(id).isAlive());
    }

    private void startAll() throws Exception {
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
    }

    private GroveClient connect() {
        return Grove.connect(
                ClientConfig.of(ensemble.layout().clientAddresses()).withRequestTimeout(Duration.ofSeconds(30)));
    }

    private void write(int times) throws Exception {
        try (GroveClient client = connect()) {
            for (int i = 0; i < times; i++) {
                client.set("/value", VALUE).get();
                written++;
            }
            assertThat(client.get("/value", ReadOptions.session()).get().stat().version())
                    .isEqualTo(written);
        }
    }

    private static Path auditFile(Path volume, int day) {
        return volume.resolve("audit").resolve("audit-2020010" + day + "T000000Z.jsonl");
    }

    private static void oldAuditFile(Path volume, int day, int mib) throws IOException {
        Files.createDirectories(volume.resolve("audit"));
        Files.write(auditFile(volume, day), new byte[mib * MIB]);
    }

    private static void fill(Path volume) throws IOException {
        byte[] page = new byte[4096];
        long pages = Files.getFileStore(volume).getUsableSpace() / page.length;
        try (OutputStream filler = Files.newOutputStream(volume.resolve("filler"))) {
            for (long i = 0; i < pages; i++) {
                filler.write(page);
            }
        }
    }
}
