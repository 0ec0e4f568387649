package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.MemberPorts;
import io.grove.server.testing.KeyForms;
import io.grove.server.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests key stores in a member and a command, and the signals that certificate renewal and log rotation tools send. */
class KeyStoresIT {
    @TempDir
    private Path directory;

    @Test
    void memberReloadsKeyStoresOnSighupAndSurvivesOtherSignals() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "secret\n");
        Path keys = directory.resolve("keys.p12");
        Path trust = directory.resolve("trust.jks");
        writeStores("CN=first", keys, trust);
        MemberPorts ports = EnsembleLayout.atFreePorts(directory, 1).members().get(0);
        Process member = Distribution.start(
                directory.resolve("out"),
                directory.resolve("err"),
                "server",
                "--member=m1",
                "--members=m1=127.0.0.1:%d:%d:%d".formatted(ports.client(), ports.peer(), ports.raft()),
                "--data=" + directory.resolve("data"),
                "--bootstrap=true",
                "--admin.port=0",
                "--client.tls.certificate.file=" + keys,
                "--client.tls.key.password.file=" + password,
                "--client.tls.trust.file=" + trust,
                "--client.tls.client.auth=required",
                "--client.tls.reload.interval=1h");
        try {
            awaitLine(member, "event=config");
            signal(member, "HUP");
            awaitLine(member, "event=member_started");
            signal(member, "USR1");
            signal(member, "USR2");
            writeStores("CN=second", keys, trust);
            signal(member, "HUP");
            awaitLine(member, "event=certificates_renewed now=TlsMaterial[subject=CN=second");

            Distribution.Outcome outcome = Distribution.run(
                    "whoami",
                    "--servers=127.0.0.1:" + ports.client(),
                    "--timeout=2m",
                    "--tls-ca=" + trust,
                    "--tls-cert=" + keys,
                    "--tls-key-password-file=" + password);

            assertThat(outcome.out()).as(outcome.err()).contains("CN=second");
            assertThat(log()).doesNotContain("certificate_unfit");
        } finally {
            member.destroyForcibly().waitFor();
        }
    }

    @Test
    void aPasswordMayComeFromAPipe() throws Exception {
        Path keys = directory.resolve("keys.p12");
        writeStores("CN=first", keys, directory.resolve("trust.jks"));
        ProcessBuilder builder = Distribution.launcher()
                .command(List.of("certs", "show", keys.toString(), "--password-file=/dev/stdin"));
        builder.command().addAll(0, List.of("sh", "-c", "echo secret | \"$@\"", "sh"));

        Distribution.Outcome outcome = Distribution.run(builder);

        assertThat(outcome.out()).as(outcome.err()).contains("CN=first");
    }

    /** Writes a key store and a trust store, with a new CA on each call. */
    private void writeStores(String subject, Path keys, Path trust) throws Exception {
        TestAuthority authority = TestAuthority.of("ca");
        X509Certificate trusted = authority
                .write(directory, "any", authority.issue(subject))
                .read()
                .trusted()
                .get(0);
        Files.write(keys, KeyForms.keyStore("PKCS12", "secret", Map.of("m1", authority.issue(subject))));
        Files.write(trust, KeyForms.trustStore("JKS", "secret", trusted));
    }

    private static void signal(Process member, String name) throws Exception {
        assertThat(Distribution.run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + member.pid()))
                        .exitCode())
                .isZero();
    }

    private void awaitLine(Process member, String text) throws IOException {
        await().atMost(Distribution.longDeadline().remaining()).until(() -> !member.isAlive() || log().contains(text));
        assertThat(log()).contains(text);
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("out")) + Files.readString(directory.resolve("err"));
    }
}
