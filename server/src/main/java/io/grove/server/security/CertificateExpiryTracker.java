package io.grove.server.security;

import io.grove.api.internal.pem.TrustedCas;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks when a member's certificates expire, and warns in advance, once a day. It considers the member's own chain,
 * and the trusted CAs that {@link TrustedCas#needed} selects. Thread-safe.
 */
final class CertificateExpiryTracker {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiryTracker.class);
    private static final Duration WARNED_BEFORE = Duration.ofDays(30);
    private static final Duration WARNED_AGAIN = Duration.ofDays(1);

    private final Map<Object, List<End>> ends = new HashMap<>();
    private Instant nextWarning = Instant.MIN;

    /** A tracked certificate and its file. */
    private record End(Path file, X509Certificate certificate) {
        Instant at() {
            return certificate.getNotAfter().toInstant();
        }
    }

    /**
     * Replaces the tracked certificates of one component that uses these TLS files. Another component may still use the
     * files' previous content.
     */
    synchronized void use(Object user, TlsFiles files, TlsMaterial material) {
        List<End> found = new ArrayList<>();
        material.chain().forEach(certificate -> found.add(new End(files.certificate(), certificate)));
        Path trust = files.trust();
        if (trust != null) {
            TrustedCas.needed(material.trusted(), material.chain())
                    .forEach(authority -> found.add(new End(trust, authority)));
        }
        ends.put(user, found);
        nextWarning = Instant.MIN;
    }

    /** All tracked certificates, the earliest expiry first. */
    synchronized List<CertificateExpiry> expiries() {
        return distinct().stream()
                .map(end -> new CertificateExpiry(
                        end.certificate().getSubjectX500Principal().getName(),
                        end.certificate().getBasicConstraints() >= 0,
                        end.at()))
                .distinct()
                .sorted(Comparator.comparing(CertificateExpiry::at))
                .toList();
    }

    /** Warns of certificates that expire soon or have expired, at most once a day. */
    synchronized void check(Instant now) {
        if (now.isBefore(nextWarning)) {
            return;
        }
        nextWarning = now.plus(WARNED_AGAIN);
        for (End end : distinct()) {
            if (end.at().isBefore(now.plus(WARNED_BEFORE))) {
                LOG.warn(
                        "event={} file={} subject=\"{}\" valid_until={}: renew the file; the member reloads it"
                                + " automatically",
                        end.at().isAfter(now) ? "certificate_ends_soon" : "certificate_has_ended",
                        end.file(),
                        end.certificate().getSubjectX500Principal().getName(),
                        end.at());
            }
        }
    }

    /** The tracked certificates without duplicates, because several ports may use the same files. */
    private List<End> distinct() {
        return ends.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** Seconds until the first certificate expires, negative afterwards; infinite when there is none. */
    synchronized double remainingSeconds(Instant now) {
        return distinct().stream()
                .mapToDouble(end -> Duration.between(now, end.at()).toSeconds())
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }
}
