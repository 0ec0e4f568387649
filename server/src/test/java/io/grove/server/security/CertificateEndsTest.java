package io.grove.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class CertificateEndsTest {
    private static final Instant END = Instant.parse("2030-01-31T00:00:00Z");
    private static final TlsFiles FILES =
            new TlsFiles(Path.of("m1.crt"), Path.of("m1.key"), Path.of("ca.crt"), null, null);

    private final Logger logger = (Logger) LoggerFactory.getLogger(CertificateExpiryTracker.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final CertificateExpiryTracker ends = new CertificateExpiryTracker();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void end() {
        logger.detachAppender(log);
    }

    private static X509Bundle ending(Instant end) throws Exception {
        return new CertificateBuilder()
                .subject("CN=m1")
                .notBefore(Instant.parse("2020-01-01T00:00:00Z"))
                .notAfter(end)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private List<String> warningsAt(Instant now) {
        log.list.clear();
        ends.check(now);
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void warnsInTheLastThirtyDaysOnceADay() throws Exception {
        X509Bundle own = ending(END);
        ends.use(
                FILES,
                FILES,
                new TlsMaterial(List.of(own.getCertificate()), own.getKeyPair().getPrivate(), List.of()));

        assertThat(warningsAt(END.minus(Duration.ofDays(31)))).isEmpty();
        Instant early = END.minus(Duration.ofDays(29));
        assertThat(warningsAt(early))
                .singleElement()
                .asString()
                .contains("event=certificate_ends_soon file=m1.crt subject=\"CN=m1\" valid_until=2030-01-31T00:00:00Z");
        assertThat(warningsAt(early.plus(Duration.ofHours(23)))).isEmpty();
        assertThat(warningsAt(early.plus(Duration.ofHours(25)))).hasSize(1);
        assertThat(warningsAt(END.plus(Duration.ofDays(1))))
                .singleElement()
                .asString()
                .contains("event=certificate_has_ended");
        assertThat(ends.remainingSeconds(END.minusSeconds(60))).isEqualTo(60);
    }

    @Test
    void theCaThatHasSignedTheCertificateCountsDespiteASuccessor() throws Exception {
        X509Bundle signer = ending(END);
        X509Bundle successor = ending(END.plus(Duration.ofDays(4_000)));
        X509Bundle own = new CertificateBuilder()
                .subject("CN=own")
                .notAfter(END.plus(Duration.ofDays(400)))
                .buildIssuedBy(signer);
        List<X509Certificate> trusted = List.of(signer.getCertificate(), successor.getCertificate());

        ends.use(
                FILES,
                FILES,
                new TlsMaterial(List.of(own.getCertificate()), own.getKeyPair().getPrivate(), trusted));

        assertThat(ends.remainingSeconds(END.minusSeconds(60))).isEqualTo(60);
        assertThat(ends.expiries()).first().isEqualTo(new CertificateExpiry("CN=m1", true, END));
    }

    @Test
    void expiryOfASupersededCaIsIgnored() throws Exception {
        X509Bundle own = ending(END.plus(Duration.ofDays(400)));
        X509Certificate former = ending(END).getCertificate();
        TlsMaterial material = new TlsMaterial(
                List.of(own.getCertificate()), own.getKeyPair().getPrivate(), List.of(former, own.getCertificate()));

        ends.use(FILES, FILES, material);

        assertThat(warningsAt(END)).isEmpty();
        assertThat(new CertificateExpiryTracker().remainingSeconds(END)).isInfinite();
    }
}
