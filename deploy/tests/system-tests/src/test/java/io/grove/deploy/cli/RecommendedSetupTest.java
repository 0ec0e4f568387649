package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.cli.GroveCli;
import io.grove.server.GroveServer;
import io.grove.server.config.ConfigLoader;
import io.grove.server.testing.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Members that run on the files of {@code grove certs init --cluster}, with only their paths and ports changed. */
@Tag("ensemble")
@Timeout(180)
class RecommendedSetupTest {
    private final List<GroveServer> members = new ArrayList<>();
    private final int clientPort = FreePorts.next();

    @TempDir
    private Path directory;

    private String out = "";
    private String err = "";

    @AfterEach
    void stop() {
        members.forEach(GroveServer::close);
    }

    @Test
    void onlyTheNamedAdministratorAdministersAndAnotherMemberJoins() throws Exception {
        certs("init", "--cluster=prod", "--members=m1=127.0.0.1:" + clientPort + ":" + twoPorts());
        GroveServer first = start("m1", "");
        assertThat(grove(certificate("client"), "init")).isOne();
        assertThat(err).contains("NO_AUTH");
        administer("init");
        await().atMost(TestEnsemble.LONG).until(first::isReady);
        assertThat(grove(List.of(), "ls", "/")).as("without credentials").isNotZero();
        assertThat(err).contains("AUTH_FAILED");

        assertUnmet(certificate("admin"), "no administrator is named");
        assertUnmet(List.of(), "GroveNotChecked");
        assertThat(out).doesNotContain("GroveOpenAdministration");

        administer("apply", "-f", file("policy.yaml"));
        administer("tenant", "add", "billing", "--owner=user:billing", "--bytes=1MiB", "--folder=" + directory);
        administer("user", "rotate", "admin", "--folder=" + directory);
        certs("add", "later", "--client");

        assertThat(grove(secret("billing"), "create", "/billing/rates", "1"))
                .as(err)
                .isZero();
        assertThat(grove(secret("admin"), "user", "add", "shipping")).as(err).isZero();
        for (List<String> other :
                List.of(secret("billing"), certificate("client"), certificate("later"), certificate("m1"))) {
            assertThat(grove(other, "user", "add", "intruder")).as("%s", other).isOne();
            assertThat(err).contains("NO_AUTH");
        }

        await("the first backup")
                .atMost(TestEnsemble.LONG)
                .until(() -> grove(certificate("admin"), "doctor", "--production") == 0);
        assertThat(grove(secret("admin"), "doctor", "--production")).as(out).isZero();
        assertUnmet(secret("billing"), "GroveNotChecked");

        certs("add", "m4", "--host=localhost");
        int peerPort = FreePorts.next();
        start("m4", FreePorts.next() + ":" + peerPort + ":" + FreePorts.next());
        administer("members", "add", "localhost:" + peerPort);
        assertThat(out).contains("m4");
    }

    @Test
    void doctorDetectsMisconfiguration() throws Exception {
        certs("init", "--cluster=prod", "--members=m1=127.0.0.1:" + clientPort + ":" + twoPorts());
        GroveServer first = start("m1", "", "--backup.folder=" + file("unmounted"));
        administer("init");
        await().atMost(TestEnsemble.LONG).until(first::isReady);
        administer("apply", "-f", file("policy.yaml"));
        administer("tenant", "add", "billing", "--owner=ip:10.1.0.0/16", "--bytes=1000GiB");
        administer("role", "bind", "admins", "ip:10.2.0.0/16");
        administer("role", "bind", "admins", "group:k8s/system:serviceaccounts");

        await().atMost(TestEnsemble.LONG)
                .untilAsserted(() -> assertUnmet(certificate("admin"), "the last scheduled backup failed"));

        assertThat(out)
                .contains("unmounted", "GroveTenantsOvercommitted", "ip:10.2.0.0/16", "system:serviceaccounts")
                .doesNotContain("10.1.0.0");

        Files.delete(directory.resolve("m1.key"));
        assertUnmet(certificate("admin"), "m1.key");
        assertThat(grove(certificate("client"), "doctor")).isEqualTo(5);
        assertThat(out).contains("a problem with its certificates").doesNotContain("m1.key");
    }

    private void assertUnmet(List<String> credentials, String finding) {
        assertThat(grove(credentials, "doctor", "--production")).as(out + err).isEqualTo(5);
        assertThat(out).contains(finding);
    }

    private static String twoPorts() {
        return FreePorts.next() + ":" + FreePorts.next();
    }

    /** Starts a member, with these ports in place of the default ones. */
    private GroveServer start(String id, String ports, String... moreFlags) throws Exception {
        Path home = Files.createDirectories(directory.resolve(id).resolve("backups"))
                .getParent();
        String settings = Files.readString(directory.resolve(id + ".properties"))
                .replace("/etc/grove/tls", directory.toString())
                .replace("/var/lib/grove", home.toString())
                .replace("4101:4102:4103", ports);
        List<String> flags = new ArrayList<>(List.of(
                "--config=" + Files.writeString(home.resolve("grove.properties"), settings),
                "--listen.host=127.0.0.1",
                "--admin.port=0",
                "--console.port=" + FreePorts.next()));
        flags.addAll(List.of(moreFlags));
        GroveServer member = new GroveServer(ConfigLoader.load(flags).config(), end -> {});
        members.add(member);
        member.start();
        return member;
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private List<String> certificate(String name) {
        return List.of("--tls-cert=" + file(name + ".crt"), "--tls-key=" + file(name + ".key"));
    }

    private List<String> secret(String user) {
        return List.of("--auth-file=" + file(user + ".auth"));
    }

    private void certs(String... arguments) {
        assertThat(run(List.of("certs"), List.of(arguments), List.of("--folder=" + directory)))
                .as(err)
                .isZero();
    }

    private void administer(String... arguments) {
        assertThat(grove(certificate("admin"), arguments)).as(out + err).isZero();
    }

    private int grove(List<String> credentials, String... arguments) {
        return run(
                List.of(arguments),
                credentials,
                List.of("--servers=127.0.0.1:" + clientPort, "--timeout=60s", "--tls-ca=" + file("ca.crt")));
    }

    private int run(List<String> first, List<String> second, List<String> third) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        CommandLine line = GroveCli.commandLine();
        line.setOut(new PrintWriter(output));
        line.setErr(new PrintWriter(errors));
        int code = line.execute(
                Stream.of(first, second, third).flatMap(List::stream).toArray(String[]::new));
        out = output.toString();
        err = errors.toString();
        return code;
    }
}
