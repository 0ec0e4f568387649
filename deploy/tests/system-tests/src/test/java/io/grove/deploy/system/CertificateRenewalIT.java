package io.grove.deploy.system;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two renewals at once must not leave the key of one beside the certificate of the other. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux lists the processes that wait for a file lock")
class CertificateRenewalIT {
    @TempDir
    private Path directory;

    @Test
    void aRenewalWaitsForTheOneInProgress() throws Exception {
        Path certs = directory.resolve("certs");
        Distribution.Outcome created = Distribution.run("certs", "init", "--folder=" + certs, "--members=m1=localhost");
        assertThat(created.exitCode()).as(created.err()).isZero();
        Path key = certs.resolve("m1.key");
        String before = Files.readString(key);

        try (FileChannel other = FileChannel.open(certs.resolve(".lock"), CREATE, WRITE)) {
            var lock = other.lock();
            Process renewal = Distribution.start(
                    directory.resolve("out"), directory.resolve("err"), "certs", "renew", "m1", "--folder=" + certs);
            try {
                await().atMost(Distribution.longDeadline().remaining())
                        .until(() -> !renewal.isAlive() || waitsForLock(renewal));
                assertThat(key).hasContent(before);

                lock.release();

                assertThat(renewal.waitFor()).isZero();
                assertThat(key).content().isNotEqualTo(before);
            } finally {
                renewal.destroyForcibly().waitFor();
            }
        }
    }

    private static boolean waitsForLock(Process process) throws IOException {
        return Files.readAllLines(Path.of("/proc/locks")).stream()
                .anyMatch(line -> line.contains("->") && line.contains(" " + process.pid() + " "));
    }
}
