package io.grove.cli.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.cli.certs.CertsException.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a CA, and whether the JDK's own validation accepts its certificates. */
class CertificateDirectoryTest {
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    @TempDir
    private Path temporary;

    private CertificateFolder directory;

    @BeforeEach
    void init() throws Exception {
        directory = at(now);
        directory.init();
        directory.add("m1", Holder.member("m1", List.of("grove-0.grove")), 90);
        directory.add("billing", Holder.client("billing"), 90);
    }

    private CertificateFolder at(Instant time) {
        return new CertificateFolder(temporary.resolve("all certificates"), Clock.fixed(time, ZoneOffset.UTC));
    }

    private X509Certificate read(String name) throws Exception {
        return Pem.certificates(directory.certificate(name)).get(0);
    }

    private static Duration validity(X509Certificate certificate) {
        return Duration.between(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** Throws an exception unless the certificate is valid with the given CA as its trust anchor. */
    private static void validate(X509Certificate certificate, X509Certificate authority) throws Exception {
        CertPath path = CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate));
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
        parameters.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX").validate(path, parameters);
    }

    private static void assertRejected(Reason reason, String text, ThrowingCallable step) {
        assertThatThrownBy(step)
                .isInstanceOfSatisfying(
                        CertsException.class, e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessageContaining(text);
    }

    @Test
    void certificatesAreForTheirHoldersAndUses() throws Exception {
        X509Certificate member = read("m1");
        X509Certificate client = read("billing");

        validate(member, read("ca"));
        validate(client, read("ca"));
        assertThat(member.getSubjectX500Principal().getName()).isEqualTo("CN=m1");
        assertThat(member.getSubjectAlternativeNames().stream().map(name -> String.valueOf(name.get(1))))
                .containsExactly("grove-0.grove", "localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(member.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(client.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(client.getSubjectAlternativeNames()).isNull();
        assertThat(member.getNotBefore().toInstant()).isBefore(now);
        assertThat(validity(member)).isEqualTo(Duration.ofDays(90));
        assertThat(member.getSerialNumber()).isPositive().isNotEqualTo(client.getSerialNumber());
        assertThat(member.getBasicConstraints()).isNegative();
        assertThat(read("ca").getBasicConstraints()).isNotNegative();
    }

    @Test
    void onlyTheOwnerReadsKeys() throws Exception {
        for (String name : List.of("ca", "m1", "billing")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.key(name))))
                    .isEqualTo("rw-------");
        }
        assertThat(directory.key("ca").getParent()).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void existingFilesAreNotOverwritten() throws Exception {
        String key = Files.readString(directory.key("m1"));

        assertRejected(Reason.EXISTS, "ca.crt exists", () -> directory.init());
        assertRejected(
                Reason.EXISTS,
                "'grove certs renew m1'",
                () -> directory.add("m1", Holder.member("m1", List.of("x")), 9));
        Files.delete(directory.certificate("m1"));
        assertRejected(Reason.EXISTS, "m1.key exists", () -> directory.add("m1", Holder.client("m1"), 9));
        assertThat(directory.key("m1")).hasContent(key);
        Files.delete(directory.certificate("ca"));
        Files.delete(directory.key("ca"));
        assertRejected(Reason.EXISTS, "has certificates already", () -> directory.init());
    }

    @Test
    void aRenewedCertificateHasTheSameHolderAndAnotherKey() throws Exception {
        X509Certificate old = read("m1");

        at(now.plus(Duration.ofDays(80))).renew("m1", 90);

        X509Certificate renewed = read("m1");
        assertThat(Holder.of(renewed)).isEqualTo(Holder.of(old));
        assertThat(renewed.getExtendedKeyUsage()).isEqualTo(old.getExtendedKeyUsage());
        assertThat(renewed.getPublicKey()).isNotEqualTo(old.getPublicKey());
        assertThat(renewed.getNotAfter().toInstant()).isAfter(now.plus(Duration.ofDays(169)));
        assertThat(Pem.key(directory.key("m1"), List.of(renewed)).certificate()).isEqualTo(renewed);
        directory.renew("billing", 90);
        assertThat(read("billing").getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
    }

    @Test
    void expiringCertificateOrMismatchedKeyIsDueForRenewal() throws Exception {
        assertThat(directory.due()).isEmpty();
        directory.add("m2", Holder.member("m2", List.of("grove-1.grove")), 300);
        CertificateFolder later = at(now.plus(Duration.ofDays(60)));
        assertThat(later.due()).containsExactly("billing", "m1");
        assertThat(later.content())
                .filteredOn(file -> file.subject().equals("CN=m1"))
                .singleElement()
                .satisfies(file -> assertThat(file.concern()).isEqualTo("ends in 29 days"));
        assertThat(at(now.plus(Duration.ofDays(91))).content())
                .extracting(CertificateFile::concern)
                .containsExactly("has ended", "", "has ended", "");

        // Simulates a renewal that was interrupted between writing the key and writing the certificate.
        Files.copy(directory.key("m1"), directory.key("m2"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(directory.due()).containsExactly("m2");
        directory.renew("m2", 300);
        assertThat(directory.due()).isEmpty();
    }

    @Test
    void oldAndNewCaAreBothTrustedDuringRotation() throws Exception {
        X509Certificate first = read("ca");

        directory.renewAuthority();
        List<X509Certificate> both = Pem.certificates(directory.certificate("ca"));
        assertThat(both).hasSize(2).contains(first);
        X509Certificate second = both.get(0);
        assertThat(second.getSubjectX500Principal()).isNotEqualTo(first.getSubjectX500Principal());
        validate(read("m1"), first);
        assertRejected(Reason.TOO_EARLY, "billing.crt is not from the new authority yet", directory::finishAuthority);

        for (String name : directory.names()) {
            directory.renew(name, 90);
        }
        validate(read("m1"), second);
        directory.finishAuthority();
        assertThat(Pem.certificates(directory.certificate("ca"))).containsExactly(second);
    }

    @Test
    void noCertificateOutlivesItsCa() throws Exception {
        Instant end = read("ca").getNotAfter().toInstant();

        at(end.minus(Duration.ofDays(5))).renew("m1", 90);

        assertThat(read("m1").getNotAfter().toInstant()).isEqualTo(end);
        assertRejected(Reason.UNUSABLE, "'grove certs authority renew'", () -> at(end).renew("m1", 90));
        CertificateFolder afterwards = at(end.plusSeconds(1));
        afterwards.renewAuthority();
        assertThat(Pem.certificates(directory.certificate("ca"))).hasSize(1);
    }

    @Test
    void timesAfter2049AreEncodedCorrectly() throws Exception {
        CertificateFolder late = new CertificateFolder(
                temporary.resolve("late"), Clock.fixed(Instant.parse("2049-06-01T00:00:00Z"), ZoneOffset.UTC));
        late.init();

        assertThat(late.content().get(0).end()).isEqualTo(Instant.parse("2059-05-30T00:00:00Z"));
    }

    @Test
    void foreignDamagedOrMissingFilesAreRejected() throws Exception {
        CertificateFolder other = new CertificateFolder(temporary.resolve("other"), Clock.systemUTC());
        other.init();
        other.add("m9", Holder.member("m9", List.of("m9")), 90);
        Files.copy(other.certificate("m9"), directory.certificate("m9"));
        assertRejected(Reason.UNUSABLE, "is from another authority, CN=Grove CA", () -> directory.renew("m9", 90));

        Files.copy(other.key("ca"), directory.key("ca"), StandardCopyOption.REPLACE_EXISTING);
        assertRejected(Reason.UNUSABLE, "ca.key does not hold the key", () -> directory.renew("m1", 90));
        Files.writeString(directory.key("ca"), "-----BEGIN EC PRIVATE KEY-----");
        assertRejected(Reason.UNUSABLE, "ca.key has a PEM block that is truncated", () -> directory.renew("m1", 90));
        Files.writeString(directory.certificate("ca"), "nonsense");
        assertRejected(Reason.UNUSABLE, "ca.crt does not contain certificates", () -> directory.renew("m1", 90));
        Files.delete(directory.certificate("ca"));
        assertRejected(Reason.NOT_FOUND, "'grove certs init'", () -> directory.add("m2", Holder.client("m2"), 90));
        assertRejected(Reason.NOT_FOUND, "none.crt does not exist", () -> directory.renew("none", 90));
    }

    @Test
    void realWorldHostNamesAreAcceptedAndInvalidOnesRejected() throws Exception {
        List<String> given = List.of(
                "stack_grove_1",
                "[2001:db8::7]",
                "::1",
                "10.0.0.7",
                "grove.2024prod",
                "*.grove.svc",
                "b\u00fccher.example.");
        directory.add("m2", Holder.member("m2", given), 90);

        assertThat(CertificateFile.read(directory.certificate("m2"), now).get(0).names())
                .containsExactly(
                        "stack_grove_1",
                        "2001:db8::7",
                        "::1",
                        "10.0.0.7",
                        "grove.2024prod",
                        "*.grove.svc",
                        "xn--bcher-kva.example",
                        "localhost",
                        "127.0.0.1");
        validate(read("m2"), read("ca"));
        directory.renew("m2", 90);
        for (String wrong : List.of("", "two hosts", "10.0.0", "1.2.3.256", "host:80", "a..b", "x".repeat(64))) {
            assertRejected(Reason.WRONG_NAME, "is no host name", () -> Holder.member("m3", List.of(wrong)));
        }
        for (String wrong : List.of("", "ca", "CA", "a/b", "..", "-x", "CN=x", "x".repeat(64))) {
            assertRejected(Reason.WRONG_NAME, "can't name a certificate", () -> Holder.client(wrong));
        }
    }

    @Test
    void membersAreNamedAsInTheConfiguration() throws Exception {
        assertThat(MemberNames.parse("m1=grove-0.grove:4101:4102:4103, m2=[::7]:4101:4102:4103,h3 ,m4=::8,h5:4101"))
                .extractingFromEntries(entry -> entry.getKey() + " at "
                        + entry.getValue().hosts().get(0).text())
                .containsExactly("m1 at grove-0.grove", "m2 at ::7", "h3 at h3", "m4 at ::8", "h5 at h5");
        assertRejected(Reason.WRONG_NAME, "such as m1=::1", () -> MemberNames.parse("[::1]"));
        assertRejected(Reason.WRONG_NAME, "two members", () -> MemberNames.parse("h1,h1"));
        assertRejected(Reason.WRONG_NAME, "is no host name", () -> MemberNames.parse("h1,,h2"));
        assertRejected(Reason.WRONG_NAME, "can't name a certificate", () -> MemberNames.parse("=h1"));
    }

    @Test
    void caWithUnsupportedKeyTypeIsRejected() throws Exception {
        // A certificate signed by this CA, but with a key type that only another tool would use.
        var pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        CertifiedKey own = Pem.key(directory.key("ca"), List.of(read("ca")));
        X509Certificate other = new CertificateForm(
                        Holder.client("other"), true, pair.getPublic(), now, now.plusSeconds(9))
                .signed(own.certificate(), own.key());
        Files.writeString(directory.certificate("ca"), Pem.of(List.of(other)));
        Files.writeString(directory.key("ca"), Pem.of(pair.getPrivate()));

        assertRejected(Reason.UNUSABLE, "of the kind EdDSA", () -> directory.add("m2", Holder.client("m2"), 90));
    }
}
