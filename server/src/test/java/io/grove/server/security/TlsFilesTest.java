package io.grove.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.testing.TestAuthority;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsFilesTest {
    @TempDir
    Path directory;

    private TestAuthority authority;
    private TlsFiles files;

    @BeforeEach
    void write() throws Exception {
        authority = TestAuthority.of("ca");
        files = authority.write(directory, "m1", authority.issue("CN=m1"));
    }

    @ParameterizedTest
    @EnumSource(
            value = Algorithm.class,
            names = {"ecp256", "ecp384", "rsa2048", "ed25519"})
    void readsCertificateKeyAndCa(Algorithm algorithm) throws Exception {
        X509Bundle issued = authority.issue("CN=m1", algorithm);

        TlsMaterial read = authority.write(directory, "m1", issued).read();

        assertThat(read.chain()).first().isEqualTo(issued.getCertificate());
        assertThat(read.key()).isEqualTo(issued.getKeyPair().getPrivate());
        assertThat(read.trusted())
                .singleElement()
                .satisfies(ca -> assertThat(ca.getSubjectX500Principal()).hasToString("CN=ca"));
    }

    @Test
    void readsFilesWithAByteOrderMark() throws Exception {
        TlsMaterial before = files.read();
        for (Path file : new Path[] {files.certificate(), files.key(), files.trust()}) {
            Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
        }

        assertThat(files.read()).isEqualTo(before);
    }

    @Test
    void readsConcatenatedFilesThatEachHaveAByteOrderMark() throws Exception {
        TlsMaterial before = files.read();
        String both = "\uFEFF" + Files.readString(files.certificate()) + "\uFEFF" + Files.readString(files.key());
        Files.writeString(files.key(), both);

        assertThat(files.read()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "ISO-8859-1"})
    void rejectsPemInAnotherEncoding(String encoding) throws Exception {
        Files.write(files.key(), ("Schlüssel\n" + Files.readString(files.key())).getBytes(Charset.forName(encoding)));

        problem().startsWith(files.key() + " is neither UTF-8 text").contains("save it as UTF-8");
    }

    @Test
    void neverSkipsACertificateThatDoesNotBeginItsLine() throws Exception {
        String ca = Files.readString(files.trust());
        Files.writeString(files.trust(), ca.strip() + ca);

        problem().startsWith(files.trust() + " has a PEM block");
    }

    @Test
    void skipsACertificateThatIsCommentedOut() throws Exception {
        String ca = Files.readString(files.trust());
        Files.writeString(files.trust(), ca.replaceAll("(?m)^", "# ") + ca);

        assertThat(files.read().trusted()).hasSize(1);
    }

    @Test
    void readsDer() throws Exception {
        TlsMaterial before = files.read();
        Files.write(files.key(), before.key().getEncoded());
        Files.write(files.trust(), before.trusted().get(0).getEncoded());

        assertThat(files.read()).isEqualTo(before);
    }

    @Test
    void rereadMaterialIsEqualAndToStringHidesSecrets() throws Exception {
        assertThat(files.read()).isEqualTo(files.read()).hasToString("TlsMaterial[subject=CN=m1, trusted=1]");
    }

    @Test
    void trustFileIsOptional() throws Exception {
        assertThat(new TlsFiles(files.certificate(), files.key(), null, null, null)
                        .read()
                        .trusted())
                .isEmpty();
    }

    @Test
    void reportsWhichFileIsMissing() throws Exception {
        Files.delete(files.key());
        problem().isEqualTo(files.key() + " does not exist");

        Files.createDirectory(files.key());
        problem().startsWith(files.key() + " can't be read: ");

        Files.delete(files.certificate());
        problem().isEqualTo(files.certificate() + " does not exist");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no certificate", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"})
    void rejectsAnInvalidCertificateFile(String text) throws Exception {
        Files.writeString(files.certificate(), text);

        problem().startsWith(files.certificate() + " does not contain certificates: ");
    }

    @Test
    void rejectsAnInvalidTrustFile() throws Exception {
        Files.writeString(files.trust(), "no certificate");

        problem().startsWith(files.trust() + " does not contain certificates: ");
    }

    /**
     * The key formats that {@code openssl genrsa -traditional}, {@code openssl ecparam -genkey} and cert-manager write.
     */
    @ParameterizedTest
    @CsvSource({"rsa2048, RSA, 26", "ecp256, EC, 28", "ecp384, EC, 25"})
    void readsTheOlderFormsOfKeys(Algorithm algorithm, String kind, int headerBytes) throws Exception {
        X509Bundle issued = authority.issue("CN=m1", algorithm);
        TlsFiles written = authority.write(directory, "m1", issued);
        byte[] wrapped = issued.getKeyPair().getPrivate().getEncoded();
        byte[] bare = Arrays.copyOfRange(wrapped, headerBytes, wrapped.length);
        String older = "-----BEGIN %s PRIVATE KEY-----%n%s%n-----END %s PRIVATE KEY-----%n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(bare), kind);
        Files.writeString(written.key(), "-----BEGIN EC PARAMETERS-----\nBggq\n-----END EC PARAMETERS-----\n" + older);

        assertThat(written.read().key()).isEqualTo(issued.getKeyPair().getPrivate());
    }

    /**
     * The file also contains the key, and descriptive text such as {@code openssl x509 -text} and {@code openssl
     * pkcs12} write.
     */
    @Test
    void readsCertificatesAmongOtherText() throws Exception {
        TlsMaterial before = files.read();
        String certificate = Files.readString(files.certificate());
        Files.writeString(
                files.certificate(),
                "0 s:CN = m1 - ours\n" + Files.readString(files.key()) + "Bag Attributes\n" + certificate + "0 more\n");

        assertThat(files.read()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "CERTIFICATE REQUEST, it contains a certificate signing request",
        "OPENSSH PRIVATE KEY, ssh-keygen",
        "PUBLIC KEY, it contains a public key",
        "CERTIFICATE, it contains only certificates"
    })
    void reportsWhatAFileContainsInsteadOfAKey(String form, String instead) throws Exception {
        Files.writeString(files.key(), "-----BEGIN " + form + "-----\nAAAA\n-----END " + form + "-----\n");

        problem().startsWith(files.key() + " does not contain a private key: ").contains(instead);
    }

    @Test
    void reportsSwappedFiles() {
        files = new TlsFiles(files.key(), files.certificate(), null, null, null);

        problem().startsWith(files.certificate().toString()).contains("swapped");
    }

    @ParameterizedTest
    @EnumSource(
            value = Algorithm.class,
            names = {"ecp256", "ecp384", "rsa2048"})
    void rejectsTheKeyOfAnotherCertificate(Algorithm algorithm) throws Exception {
        Files.writeString(files.key(), authority.issue("CN=other", algorithm).getPrivateKeyPEM());

        problem()
                .isEqualTo(
                        files.key() + " does not contain the private key of the certificate in " + files.certificate());
    }

    @Test
    void rejectsAKeyThatIsCutOff() throws Exception {
        Files.writeString(files.key(), "-----BEGIN PRIVATE KEY-----\nMIGHAgEA\n-----END PRIVATE KEY-----\n");

        problem().isEqualTo(files.key() + " contains a damaged private key");
    }

    private AbstractStringAssert<?> problem() {
        try {
            files.read();
        } catch (TlsFilesException e) {
            return assertThat(e.getMessage()).doesNotContain("\n");
        }
        throw new AssertionError("nothing is wrong with the files");
    }
}
