package io.grove.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.server.testing.KeyForms;
import io.grove.server.testing.TestAuthority;
import io.netty.pkitesting.X509Bundle;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.Arrays;
import java.util.Map;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests key stores, trust stores, encrypted keys and PEM bundles. */
class KeyFormsTest {
    private static final String SECRET = "open sesame";

    @TempDir
    Path directory;

    private TestAuthority authority;
    private X509Bundle issued;
    private TlsFiles pem;
    private Path password;
    private Path wrong;

    @BeforeEach
    void write() throws Exception {
        authority = TestAuthority.of("ca");
        issued = authority.issue("CN=m1");
        pem = authority.write(directory, "m1", issued);
        password = Files.writeString(directory.resolve("password"), "\uFEFF" + SECRET + " \r\n");
        wrong = Files.writeString(directory.resolve("wrong"), "barley\n");
    }

    private Path file(byte[] content) throws Exception {
        return Files.write(Files.createTempFile(directory, "form", ""), content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PKCS12", "JKS"})
    void readsStoresAndNamesWhatIsWrongWithThem(String type) throws Exception {
        Path keys = file(KeyForms.keyStore(type, SECRET, Map.of("m1", issued)));
        Path trust = file(KeyForms.trustStore(type, SECRET, pem.read().trusted().get(0)));
        Path cut = file(Arrays.copyOf(Files.readAllBytes(keys), 200));

        TlsMaterial read = new TlsFiles(keys, keys, trust, password, password).read();

        assertThat(read.chain()).first().isEqualTo(issued.getCertificate());
        assertThat(read.trusted()).isEqualTo(pem.read().trusted());
        assertRejected(
                new TlsFiles(keys, keys, null, null, null), "needs a password: set client.tls.key.password.file");
        assertRejected(new TlsFiles(keys, keys, null, wrong, null), "the password in " + wrong + " is wrong");
        assertRejected(new TlsFiles(trust, trust, null, password, null), "is it the trust store?");
        assertRejected(new TlsFiles(cut, cut, null, password, null), "truncated");
    }

    @Test
    void storesNeedNoPasswordWhereJavaNeedsNone() throws Exception {
        Path keys = file(KeyForms.keyStore("PKCS12", "", Map.of("m1", issued)));
        Path trust = file(KeyForms.trustStore("JKS", SECRET, issued.getCertificate()));

        assertThat(new TlsFiles(keys, keys, trust, null, null).read().trusted())
                .containsExactly(issued.getCertificate());
    }

    @Test
    void aCertificateChoosesAmongSeveralKeys() throws Exception {
        Path keys = file(KeyForms.keyStore("JKS", SECRET, Map.of("a", authority.issue("CN=a"), "b", issued)));

        assertRejected(new TlsFiles(keys, keys, null, password, null), "has several keys, [a, b]");
        assertThat(new TlsFiles(pem.certificate(), keys, null, password, null)
                        .read()
                        .key())
                .isEqualTo(pem.read().key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PBEWithHmacSHA256AndAES_256", "PBEWithHmacSHA1AndAES_128", "PBEWithSHA1AndDESede"})
    void readsEncryptedKeys(String method) throws Exception {
        Path key = file(KeyForms.encrypted(issued, method, SECRET));

        assertThat(new TlsFiles(pem.certificate(), key, pem.trust(), password, null).read())
                .isEqualTo(pem.read());
        assertRejected(
                new TlsFiles(pem.certificate(), key, null, null, null),
                "contains an encrypted key, which needs a password");
        assertRejected(new TlsFiles(pem.certificate(), key, null, wrong, null), "is wrong");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES-128-CBC", "AES-256-CBC", "DES-EDE3-CBC"})
    void readsKeysInTheLegacyEncryptionOfOpenSsl(String cipher) throws Exception {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(
                    issued.getKeyPair().getPrivate(),
                    new JcePEMEncryptorBuilder(cipher)
                            .setProvider(new BouncyCastleProvider())
                            .build(SECRET.toCharArray()));
        }
        Path key = file(text.toString().getBytes(StandardCharsets.UTF_8));
        Path unknown = file(text.toString().replace(cipher, "ARIA-128-CBC").getBytes(StandardCharsets.UTF_8));

        assertThat(new TlsFiles(pem.certificate(), key, null, password, null)
                        .read()
                        .chain())
                .contains(issued.getCertificate());
        assertRejected(new TlsFiles(pem.certificate(), key, null, null, null), "needs a password");
        assertRejected(new TlsFiles(pem.certificate(), key, null, wrong, null), "is wrong");
        assertRejected(new TlsFiles(pem.certificate(), unknown, null, password, null), "unsupported encryption");
        assertThat(Security.getProvider(BouncyCastleProvider.PROVIDER_NAME)).isNull();
    }

    @Test
    void rejectsAPasswordFileInUtf16() throws Exception {
        Files.writeString(password, SECRET, StandardCharsets.UTF_16LE);

        assertRejected(new TlsFiles(pem.certificate(), pem.key(), null, password, null), password + " is not UTF-8");
    }

    @Test
    void sortsABundleAndOmitsUnrelatedCertificates() throws Exception {
        String text = issued.getPrivateKeyPEM()
                + Files.readString(pem.trust())
                + TestAuthority.of("other").issue("CN=stranger").getCertificatePEM()
                + issued.getCertificatePathPEM();
        Path bundle = file(text.getBytes(StandardCharsets.UTF_8));

        assertThat(new TlsFiles(bundle, bundle, null, null, null).read().chain())
                .containsExactly(issued.getCertificate(), pem.read().trusted().get(0));
    }

    private static void assertRejected(TlsFiles files, String message) {
        assertThatThrownBy(files::read)
                .isInstanceOf(TlsFilesException.class)
                .hasMessageContaining(message)
                .hasMessageNotContainingAny(SECRET, "barley");
    }
}
