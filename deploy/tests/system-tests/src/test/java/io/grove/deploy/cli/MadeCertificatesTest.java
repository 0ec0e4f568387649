package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.cli.GroveCli;
import io.grove.server.testing.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Certificates from {@code grove certs} work between a real member and its clients, including during rotation. */
@Tag("ensemble")
@Timeout(120)
class MadeCertificatesTest {
    @TempDir
    private Path temporary;

    private Path directory;
    private TestEnsemble member;
    private String err = "";

    @BeforeEach
    void start() throws Exception {
        directory = temporary.resolve("my certs");
        certs("init", "--members=m1=stack_grove_1");
        member = TestEnsemble.start(
                temporary,
                1,
                "--client.tls.certificate.file=" + directory.resolve("m1.crt"),
                "--client.tls.key.file=" + directory.resolve("m1.key"),
                "--client.tls.trust.file=" + directory.resolve("ca.crt"),
                "--client.tls.client.auth=required",
                "--client.tls.reload.interval=100ms");
    }

    @AfterEach
    void stop() {
        member.close();
    }

    private int grove(String... arguments) {
        StringWriter errors = new StringWriter();
        CommandLine line = GroveCli.commandLine();
        line.setOut(new PrintWriter(new StringWriter()));
        line.setErr(new PrintWriter(errors));
        int code = line.execute(arguments);
        err = errors.toString();
        return code;
    }

    private void certs(String... arguments) {
        String[] all = Stream.of(List.of("certs"), List.of(arguments), List.of("--folder=" + directory))
                .flatMap(List::stream)
                .toArray(String[]::new);
        assertThat(grove(all)).as(err).isZero();
    }

    private int connectAs(String client, Path authority) {
        return grove(
                "stat",
                "/",
                "--servers=localhost:" + member.clientPort("m1"),
                "--timeout=60s",
                "--tls-ca=" + authority,
                "--tls-cert=" + directory.resolve(client + ".crt"),
                "--tls-key=" + directory.resolve(client + ".key"));
    }

    private int connectAs(String client) {
        return connectAs(client, directory.resolve("ca.crt"));
    }

    @Test
    void clientAndMemberAcceptEachOther() {
        assertThat(connectAs("client")).as(err).isZero();
        certs("add", "billing", "--client");
        assertThat(connectAs("billing")).as(err).isZero();
    }

    @Test
    void caIsRotatedWhileMemberRuns() throws Exception {
        Path before = Files.copy(directory.resolve("ca.crt"), temporary.resolve("before.crt"));

        certs("authority", "renew");
        assertThat(connectAs("client")).as("a certificate of the old authority").isZero();
        certs("add", "late", "--client");
        await("the member trusts both").atMost(TestEnsemble.LONG).until(() -> connectAs("late") == 0);
        assertThat(connectAs("late", before)).as("the member's old certificate").isZero();

        certs("renew", "--all");
        assertThat(connectAs("client")).as("one of the new authority").isZero();
        await("the member shows its new one").atMost(TestEnsemble.LONG).until(() -> connectAs("late", before) == 3);
        certs("authority", "finish");
        assertThat(connectAs("client")).as("only the new authority is left").isZero();
    }
}
