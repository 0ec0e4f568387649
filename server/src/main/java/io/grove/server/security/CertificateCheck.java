package io.grove.server.security;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Detects early why peers would reject a member's own certificate. Existing connections continue, so a handshake might
 * reveal the problem only at the next election.
 */
@FunctionalInterface
public interface CertificateCheck {
    /** Why the other side would reject this certificate now, as a sentence; empty if no reason is known. */
    Optional<String> objection(TlsMaterial material, Instant now);

    /** The check for client ports. A member does not know which CAs and host names clients use. */
    static CertificateCheck forClients() {
        return (material, now) -> ofTime(material, now)
                .or(() -> ofPurpose(material, "serverAuth", "1.3.6.1.5.5.7.3.1", "a member needs"))
                .or(() -> ofKeyUsage(material));
    }

    /** The check for the ports between members, where each member is also a TLS client. */
    static CertificateCheck forMembers(String host) {
        return (material, now) -> forClients()
                .objection(material, now)
                .or(() -> ofPurpose(material, "clientAuth", "1.3.6.1.5.5.7.3.2", "a member needs to connect to others"))
                .or(() -> ofAuthority(material))
                .or(() -> MemberCertificate.objection(material.chain().getFirst(), List.of(host)));
    }

    private static Optional<String> ofTime(TlsMaterial material, Instant now) {
        X509Certificate own = material.chain().getFirst();
        Instant from = own.getNotBefore().toInstant();
        Instant until = own.getNotAfter().toInstant();
        if (now.isBefore(from)) {
            return about(material, "is not valid before " + from + ": are the clocks synchronized?");
        }
        return now.isAfter(until) ? about(material, "expired at " + until) : Optional.empty();
    }

    private static Optional<String> ofPurpose(TlsMaterial material, String name, String identifier, String need) {
        try {
            List<String> allowed = material.chain().getFirst().getExtendedKeyUsage();
            String any = "2.5.29.37.0";
            return allowed == null || allowed.contains(identifier) || allowed.contains(any)
                    ? Optional.empty()
                    : about(material, "has an extended key usage without " + name + ", which " + need);
        } catch (CertificateParsingException e) {
            return about(material, "has an extended key usage that can't be read");
        }
    }

    private static Optional<String> ofKeyUsage(TlsMaterial material) {
        boolean[] allowed = material.chain().getFirst().getKeyUsage();
        return allowed == null || allowed[0]
                ? Optional.empty()
                : about(material, "has a key usage without digitalSignature, which TLS needs");
    }

    /** Checks the chain against this member's own CAs, because members usually trust the same CAs. */
    private static Optional<String> ofAuthority(TlsMaterial material) {
        try {
            new MemberTrust(material.trusted())
                    .checkClientTrusted(material.chain().toArray(X509Certificate[]::new), "UNKNOWN");
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.of("this member would not trust itself: " + e.getMessage());
        }
    }

    private static Optional<String> about(TlsMaterial material, String problem) {
        return Optional.of("its certificate "
                + material.chain().getFirst().getSubjectX500Principal().getName() + " " + problem);
    }
}
