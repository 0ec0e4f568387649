package io.grove.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.GroveException.Reason;
import io.grove.client.fake.CertificateDirectory;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client against members that speak TLS, over real connections. */
@Tag("ensemble")
@Timeout(60)
class ClientTlsTest {
    /** Longer than the test timeout, so that no failure is caused by the request timeout. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private final FakeEnsemble ensemble = new FakeEnsemble();
    private CertificateDirectory certificates;
    private FakeGrpcMembers members;

    @BeforeEach
    void makeCertificates() throws Exception {
        certificates = new CertificateDirectory(directory);
    }

    @AfterEach
    void end() {
        if (members != null) {
            members.close();
        }
    }

    @Test
    void worksOverStreamsAndUnaryCalls() throws Exception {
        start(certificates.serving(ClientAuth.NONE));

        try (GroveClient client = Grove.connect(config(trusting("ca")))) {
            client.blocking().create("/a", "v".getBytes(UTF_8), CreateOptions.persistent());
            assertThat(client.blocking().get("/a").data()).asString(UTF_8).isEqualTo("v");
        }
        try (MemberClient member = Grove.member(first(), REQUEST_TIMEOUT, trusting("ca"))) {
            assertThat(member.status().join().id()).isEqualTo("m1");
        }
    }

    @Test
    void presentsClientCertificateWhenMemberRequiresIt() throws Exception {
        start(certificates.serving(ClientAuth.REQUIRE));

        try (GroveClient client = Grove.connect(config(showing("client")))) {
            assertThat(client.blocking().exists("/")).isTrue();
        }
    }

    @Test
    void reportsThatTheMemberRequiresACertificate() throws Exception {
        start(certificates.serving(ClientAuth.REQUIRE));

        assertRejected(trusting("ca"), "certificate_required");
    }

    @Test
    void reportsThatTheMemberIsNotTrusted() throws Exception {
        start(certificates.serving(ClientAuth.NONE));

        assertRejected(
                trusting("stranger-ca"), "presents a certificate that this client does not accept: no trusted CA");
    }

    @Test
    void reportsAnExpiredCertificate() throws Exception {
        certificates.issueExpired("member", Instant.parse("2024-02-03T04:05:06Z"));
        certificates.issueExpired("client", Instant.parse("2024-02-03T04:05:06Z"));
        start(certificates.serving(ClientAuth.NONE));

        assertRejected(trusting("ca"), "presents an expired certificate: NotAfter: Sat Feb 03");

        members.close();
        certificates.issue("member", "127.0.0.1");
        start(certificates.serving(ClientAuth.REQUIRE));
        assertRejected(showing("client"), "rejects this client's certificate, which has expired");
    }

    @Test
    void reportsAHostNameMismatch() throws Exception {
        certificates.issue("member", "10.0.0.1");
        start(certificates.serving(ClientAuth.NONE));

        assertRejected(trusting("ca"), "No subject alternative names matching IP address 127.0.0.1");
    }

    @Test
    void reportsThatTheMemberUsesPlaintext() throws Exception {
        start(InsecureServerCredentials.create());

        assertRejected(trusting("ca"), "uses plaintext on this port, but this client is configured for TLS");
    }

    @Test
    void unreachableMemberIsNotATlsFailure() throws Exception {
        start(certificates.serving(ClientAuth.NONE));
        members.close();

        ClientConfig config = config(trusting("ca")).withRequestTimeout(Duration.ofMillis(500));
        try (GroveClient client = Grove.connect(config)) {
            assertThat(failure(client.exists("/", ReadOptions.session())).reason())
                    .isEqualTo(Reason.REQUEST_TIMEOUT);
        }
    }

    @Test
    void closedConnectionIsNotATlsFailure() throws Exception {
        CompletableFuture<Void> hungUp;
        try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            hungUp = CompletableFuture.runAsync(() -> hangUp(port));
            MemberAddress address = new MemberAddress("127.0.0.1", port.getLocalPort());
            try (MemberClient member = Grove.member(address, REQUEST_TIMEOUT, trusting("ca"))) {
                assertThat(failure(member.status()).reason()).isEqualTo(Reason.REQUEST_TIMEOUT);
            }
        }
        hungUp.join();
    }

    @Test
    void findsTheOneMemberThatItCanTalkTo() throws Exception {
        start(certificates.serving(ClientAuth.NONE));
        try (FakeGrpcMembers plain = new FakeGrpcMembers(ensemble, 3)) {
            String addresses = plain.addresses() + "," + first();
            ClientConfig config = ClientConfig.of(addresses).withTls(trusting("ca"));
            try (GroveClient client = Grove.connect(config)) {
                assertThat(client.blocking().exists("/")).isTrue();
                assertThat(client.session().orElseThrow().member()).isEqualTo(first());
            }
        }
    }

    @Test
    void filesThatBecomeUnusableChangeNothing() throws Exception {
        start(certificates.serving(ClientAuth.NONE));
        try (GroveClient client = Grove.connect(config(trusting("ca")))) {
            client.connected().join();

            Files.writeString(certificates.certificate("ca"), "nonsense");
            failOver(client);
            assertThat(client.blocking().exists("/")).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", ""})
    void rejectsUnusableFilesImmediately(String text) throws Exception {
        start(certificates.serving(ClientAuth.NONE));
        Files.writeString(certificates.certificate("nonsense"), text);
        Files.writeString(certificates.key("nonsense"), text);

        assertUnusable(trusting("nonsense"), "nonsense.crt");
        assertUnusable(showing("nonsense"), "nonsense.");
        assertUnusable(trusting("missing"), "missing.crt");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ClientTls(
                        certificates.certificate("ca"), certificates.certificate("client"), null, null, null));
    }

    private void assertUnusable(ClientTls tls, String file) {
        assertThatThrownBy(() -> Grove.connect(config(tls)))
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.TLS_FAILED))
                .hasMessageContaining(file);
    }

    /**
     * Asserts that a session stream, a reader call and a call to one member all fail long before the request timeout.
     */
    private void assertRejected(ClientTls tls, String message) {
        try (GroveClient client = Grove.connect(config(tls))) {
            assertRejected(client.exists("/", ReadOptions.session()), message);
            assertThat(client.state()).isEqualTo(SessionState.CLOSED);
        }
        try (GroveReader reader = Grove.reader(config(tls))) {
            assertRejected(reader.exists("/", ReadOptions.session()), message);
        }
        try (MemberClient member = Grove.member(first(), REQUEST_TIMEOUT, tls)) {
            assertRejected(member.status(), message);
        }
    }

    private static void assertRejected(CompletableFuture<?> response, String message) {
        GroveException failure = failure(response);
        assertThat(failure.reason()).isEqualTo(Reason.TLS_FAILED);
        assertThat(failure).hasMessageStartingWith("member 127.0.0.1:").hasMessageContaining(message);
    }

    private static GroveException failure(CompletableFuture<?> response) {
        try {
            response.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof GroveException failure) {
                return failure;
            }
            throw e;
        }
        throw new AssertionError("it has not failed");
    }

    /** Stops the client's current member, and waits until the client connects to another member. */
    private void failOver(GroveClient client) {
        int port = client.session().orElseThrow().member().port();
        members.stop(List.of(members.addresses().split(",")).indexOf("127.0.0.1:" + port));
        await().until(() -> client.state() == SessionState.CONNECTED
                && client.session().orElseThrow().member().port() != port);
    }

    private static void hangUp(ServerSocket port) {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException closed) {
            // The test has ended and closed the server socket.
        }
    }

    private ClientConfig config(ClientTls tls) {
        return ClientConfig.of(members.addresses())
                .withRequestTimeout(REQUEST_TIMEOUT)
                .withTls(tls);
    }

    private MemberAddress first() {
        return MemberAddress.parseList(members.addresses()).get(0);
    }

    private void start(ServerCredentials credentials) {
        members = new FakeGrpcMembers(ensemble, 3, credentials);
    }

    private ClientTls trusting(String ca) {
        return ClientTls.trusting(certificates.certificate(ca));
    }

    private ClientTls showing(String own) {
        return trusting("ca").showing(certificates.certificate(own), certificates.key(own));
    }
}
