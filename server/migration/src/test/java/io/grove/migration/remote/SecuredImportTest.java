package io.grove.migration.remote;

import static io.grove.migration.remote.SecuredZooKeeper.JAAS;
import static io.grove.migration.remote.SecuredZooKeeper.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.api.internal.net.FreePorts;
import io.grove.cli.GroveCli;
import io.grove.migration.ImportCommand;
import io.grove.migration.config.ZooCfg;
import io.grove.server.testing.KeyForms;
import io.netty.pkitesting.X509Bundle;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a real ZooKeeper that requires TLS and SASL. deploy/tests/zookeeper/check-sasl covers Kerberos. */
@Tag("ensemble")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SecuredImportTest {
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";

    private Path directory;
    private SecuredZooKeeper server;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        directory = shared;
        server = new SecuredZooKeeper(directory);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void nameTheJaasFile() {
        System.setProperty(JAAS_PROPERTY, directory.resolve("jaas.conf").toString());
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty(JAAS_PROPERTY);
        System.clearProperty("zookeeper.ssl.quorum.keyStore.password");
    }

    private String run(int exitCode, String from, String... options) throws IOException {
        Path backup = directory.resolve("imported.grove");
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exit = GroveCli.commandLine(new ImportCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.concat(Stream.of("import", from, backup.toString()), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(exit).as(output.toString()).isEqualTo(exitCode);
        assertThat(Files.deleteIfExists(backup)).isEqualTo(exitCode == 0);
        assertThat(output.toString()).doesNotContain(PASSWORD, "guess", "Exception");
        return output.toString();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    /** Imports through the quorum port, using the server's zoo.cfg with the given lines as overrides. */
    private String importFromQuorumPort(int exitCode, String... lines) throws IOException {
        Path config = write("other.cfg", Files.readString(directory.resolve("zoo.cfg")) + String.join("\n", lines));
        return run(exitCode, "127.0.0.1:" + server.quorumPort, "--config=" + config);
    }

    @Test
    void theConfigurationOfAServerIsEnough() throws IOException {
        assertThat(importFromQuorumPort(0)).contains("4 znodes");
        importFromQuorumPort(
                0, "ssl.quorum.protocol=TLSv1.3", "ssl.quorum.ciphersuites=TLS_AES_128_GCM_SHA256,OF_ANOTHER_JAVA");

        importFromQuorumPort(0, "ssl.quorum.enabledProtocols=TLSv1.3");
        importFromQuorumPort(0, "ssl.quorum.ciphersuites=TLS_AES_128_GCM_SHA256");

        System.setProperty("zookeeper.ssl.quorum.keyStore.password", PASSWORD);
        importFromQuorumPort(0, "ssl.quorum.keyStore.password=");
    }

    @Test
    void anEncryptedKeyInPemIsOpenedWithAPasswordFile() throws Exception {
        byte[] key = KeyForms.encrypted(server.own, "PBEWithSHA1AndDESede", PASSWORD);
        write(
                "own.pem",
                server.own.getCertificatePEM() + "-----BEGIN ENCRYPTED PRIVATE KEY-----\n"
                        + Base64.getMimeEncoder().encodeToString(key) + "\n-----END ENCRYPTED PRIVATE KEY-----\n");
        write("password", PASSWORD + "\r\n");
        importFromQuorumPort(
                0,
                "ssl.quorum.keyStore.location=own.pem",
                "ssl.quorum.keyStore.password=guess",
                "ssl.quorum.keyStore.passwordPath=password");
    }

    @Test
    void tlsMisconfigurationsAreReported() throws Exception {
        X509Bundle stranger = SecuredZooKeeper.issue(SecuredZooKeeper.authority());
        write("stranger.pem", stranger.getCertificatePathPEM() + stranger.getPrivateKeyPEM());

        assertThat(importFromQuorumPort(1, "ssl.quorum.keyStore.password=guess"))
                .contains("own.jks", "is wrong");
        assertThat(importFromQuorumPort(1, "ssl.quorum.keyStore.location=none.jks"))
                .contains("none.jks does not exist");
        assertThat(importFromQuorumPort(1, "ssl.quorum.keyStore.location=stranger.pem"))
                .contains("does not accept this client's");
        assertThat(importFromQuorumPort(1, "ssl.quorum.trustStore.location=stranger.pem"))
                .contains("is not trusted");
        assertThat(importFromQuorumPort(1, "ssl.quorum.ciphersuites=NONE")).contains("none of the ciphersuites");
        assertThat(importFromQuorumPort(1, "sslQuorum=yes")).contains("sslQuorum is neither true nor false");
        assertThat(importFromQuorumPort(1, "sslQuorum=false")).contains("sslQuorum");
        assertThat(run(1, "127.0.0.1:" + server.quorumPort)).contains("need --config");
    }

    @Test
    void saslMisconfigurationsAreReported() throws IOException {
        assertThat(importFromQuorumPort(1, "quorum.auth.learner.saslLoginContext=Other"))
                .contains("has no section Other");
        assertThat(importFromQuorumPort(1, "quorum.auth.learner.saslLoginContext=Server"))
                .contains("neither a username");

        System.setProperty(
                JAAS_PROPERTY,
                write("wrong.conf", JAAS.replace(PASSWORD, "guess")).toString());
        assertThat(importFromQuorumPort(1))
                .contains("does not accept the username and the password in the section QuorumLearner");

        System.clearProperty(JAAS_PROPERTY);
        assertThat(importFromQuorumPort(1)).contains("GROVE_JAVA_OPTS=-D" + JAAS_PROPERTY);
    }

    @Test
    void theElectionPortTakesTheSameLogin() throws IOException {
        QuorumAccess access = QuorumAccess.of(ZooCfg.read(directory.resolve("zoo.cfg")));
        try (Socket socket =
                access.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.electionPort), 20_000)) {
            new DataOutputStream(socket.getOutputStream()).writeLong(77);
            access.authenticate(socket, "127.0.0.1");
            assertThat(socket.getSoTimeout()).isEqualTo(20_000);
            assertThat(socket.getTcpNoDelay()).isTrue();
        }
        assertThatThrownBy(() -> access.connect(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next()), 20_000))
                .isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> access.connect(InetSocketAddress.createUnresolved("zk1", 1), 20_000))
                .isInstanceOf(UnknownHostException.class);
    }

    @Test
    void aCertificateMustMatchTheAddressOrHostName() throws Exception {
        InetAddress other = InetAddress.getByAddress("zk1.test", new byte[] {127, 0, 0, 2});
        assertThat(HostNames.fit(server.own.getCertificate(), "zk1.test", other, true))
                .isFalse();
        assertThat(HostNames.fit(server.own.getCertificate(), "zk1.test", InetAddress.getLoopbackAddress(), false))
                .isTrue();
        assertThat(HostNames.fit(server.authority.getCertificate(), "Authority", other, false))
                .isTrue();
        assertThat(HostNames.matches("*.zk.test", "a.ZK.test")).isTrue();
        assertThat(HostNames.matches("zk-*.test", "zk-1.test")).isTrue();
        assertThat(HostNames.matches("*.zk.test", "a.b.zk.test")).isFalse();
        assertThat(HostNames.matches("*.zk.test", "zk.test")).isFalse();
        assertThat(HostNames.matches("*", "zk1")).isFalse();
    }

    @Test
    void theClientPortIsReadWithTlsAndSasl() throws IOException {
        String secure = "127.0.0.1:" + server.secureClientPort;
        String plain = "127.0.0.1:" + server.clientPort;
        String client = "--client-port";
        String jaas = "--jaas-file=" + directory.resolve("jaas.conf");
        String authority = "--tls-ca=" + write("ca.pem", server.authority.getCertificatePEM());
        String certificate = "--tls-cert=" + write("own.crt", server.own.getCertificatePEM());
        String key = "--tls-key=" + write("own.key", server.own.getPrivateKeyPEM());

        assertThat(run(0, secure, client, jaas, authority, certificate, key)).contains("4 znodes");
        assertThat(run(1, secure, client, jaas, authority)).contains("certificate");
        assertThat(run(1, secure, client, jaas, "--tls")).contains("is not trusted");
        assertThat(run(1, secure, client, jaas)).contains("needs TLS");
        assertThat(run(1, plain, client, jaas, authority)).contains("does not use TLS on this port");
        assertThat(run(1, plain, client)).contains("serves only authenticated clients");
        assertThat(run(1, plain, client, "--jaas-file=" + write("wrong.conf", JAAS.replace(PASSWORD, "guess"))))
                .contains("does not accept the username and the password in the section Client");
    }
}
