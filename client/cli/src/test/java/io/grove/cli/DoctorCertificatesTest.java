package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The warnings of {@code grove doctor} about the caller's own TLS files. */
@Timeout(60)
class DoctorCertificatesTest {
    private static final String FINDING = "GroveCertificateEnds";

    private final Map<String, String> tlsOptions = new HashMap<>();

    @TempDir
    private Path directory;

    private X509Bundle authority;
    private FakeGrpcMembers members;
    private String out = "";

    @BeforeEach
    void start() throws Exception {
        authority = ca("root", 400).buildSelfSigned();
        X509Bundle member = valid("member", 400).addSanIpAddress("127.0.0.1").buildIssuedBy(authority);
        Path trust = write("ca.crt", authority.getCertificatePEM());
        tlsOptions.put("--tls-ca", trust.toString());
        members = new FakeGrpcMembers(
                new FakeEnsemble(),
                3,
                TlsServerCredentials.newBuilder()
                        .keyManager(
                                write("member.crt", member.getCertificatePEM()).toFile(),
                                write("member.key", member.getPrivateKeyPEM()).toFile())
                        .trustManager(trust.toFile())
                        .clientAuth(ClientAuth.OPTIONAL)
                        .build());
    }

    @AfterEach
    void end() {
        members.close();
    }

    @Test
    void warnsOfTheClientCertificateInEveryFormat() throws Exception {
        Path file = use(valid("admin", 13).buildIssuedBy(authority));
        String sentence = "your client certificate, CN=admin in " + file + ", expires in 13 days";

        assertThat(doctor()).isEqualTo(GroveCli.DEGRADED);
        assertThat(out).contains(FINDING + ": " + sentence, "next: grove certs renew ");
        doctor("--json");
        assertThat(out).contains(FINDING, "expires in 13 days", "warning");
    }

    @Test
    void isSilentWithoutACertificateAndFarFromItsExpiry() throws Exception {
        assertThat(doctor()).as(out).isZero();
        assertThat(out).doesNotContain(FINDING);

        use(valid("admin", 14).buildIssuedBy(authority));
        assertThat(doctor()).as(out).isZero();
        assertThat(out).doesNotContain(FINDING);
    }

    @Test
    void namesAnExpiredCertificateAlthoughNoMemberAnswers() throws Exception {
        Path file = use(valid("admin", -1).buildIssuedBy(authority));

        assertThat(doctor()).isEqualTo(GroveCli.NO_CONNECTION);
        assertThat(out).contains("CN=admin in " + file + ", has expired");
    }

    @Test
    void warnsOfAnIntermediateCaInAKeyStore() throws Exception {
        X509Bundle admin = valid("admin", 300).buildIssuedBy(ca("issuing", 3).buildIssuedBy(authority));
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("admin", admin.getKeyPair().getPrivate(), password, admin.getCertificatePath());
        Path file = directory.resolve("admin.p12");
        try (OutputStream stream = Files.newOutputStream(file)) {
            store.store(stream, password);
        }

        doctor("--tls-cert=" + file, "--tls-key-password-file=" + write("password", "secret"));

        assertThat(out)
                .containsOnlyOnce(FINDING)
                .contains("a CA certificate of your chain, CN=issuing in " + file + ", expires in 3 days");
    }

    @Test
    void warnsOfATrustedCaOnlyIfItIsStillNeeded() throws Exception {
        X509Bundle old = ca("old", 3).buildIssuedBy(authority);
        Path file = write("both.crt", old.getCertificatePEM() + authority.getCertificatePEM());
        tlsOptions.put("--tls-ca", file.toString());
        use(valid("admin", 300).buildIssuedBy(authority));
        assertThat(doctor()).as(out).isZero();
        assertThat(out).doesNotContain(FINDING);

        X509Bundle admin = valid("admin", 300).buildIssuedBy(old);
        Files.writeString(use(admin), admin.getCertificatePEM());
        doctor();

        assertThat(out).contains("a CA certificate that you trust, CN=old in " + file + ", expires in 3 days");
    }

    @Test
    void doesNotChangeTheAnswerToStop() throws Exception {
        use(valid("admin", 300).buildIssuedBy(authority));
        int usual = doctor("--stop", "m1");
        assertThat(usual).as(out).isZero();

        use(valid("admin", 1).buildIssuedBy(authority));

        assertThat(doctor("--stop", "m1", "--allow-unchecked")).isEqualTo(usual);
        assertThat(out).doesNotContain(FINDING);
    }

    /** The additional hour keeps the number of whole days constant during a test. */
    private static CertificateBuilder valid(String name, int days) {
        Instant now = Instant.now();
        return new CertificateBuilder()
                .subject("CN=" + name)
                .notBefore(now.minus(Duration.ofDays(30)))
                .notAfter(now.plus(Duration.ofDays(days).plusHours(1)));
    }

    private static CertificateBuilder ca(String name, int days) {
        return valid(name, days).setIsCertificateAuthority(true);
    }

    private Path use(X509Bundle client) throws IOException {
        Path file = write("admin.crt", client.getCertificatePathPEM());
        tlsOptions.put("--tls-cert", file.toString());
        tlsOptions.put(
                "--tls-key", write("admin.key", client.getPrivateKeyPEM()).toString());
        return file;
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private int doctor(String... options) {
        StringWriter output = new StringWriter();
        CommandLine line = GroveCli.commandLine();
        line.setOut(new PrintWriter(output));
        line.setErr(new PrintWriter(output));
        List<String> all = new ArrayList<>(List.of("doctor", "--servers", members.addresses()));
        tlsOptions.forEach((name, file) -> all.add(name + "=" + file));
        all.addAll(List.of(options));
        int code = line.execute(all.toArray(String[]::new));
        out = output.toString();
        return code;
    }
}
