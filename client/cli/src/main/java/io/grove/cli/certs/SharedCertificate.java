package io.grove.cli.certs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * One certificate for all members, in PEM. The key of its authority is not kept, so no other certificate can be signed.
 *
 * @param authority the certificate of the authority
 * @param certificate that of the members
 * @param key its private key
 */
public record SharedCertificate(String authority, String certificate, String key) {
    private static final Duration LIFE = Duration.ofDays(3650);

    /** Makes an authority, and a certificate for these hosts that ends with it. */
    public static SharedCertificate make(List<String> hosts, Instant now) throws CertsException {
        CertifiedKey authority = CertifiedKey.authority(now);
        CertifiedKey members = authority.issue(Holder.member("members", hosts), now, LIFE);
        return new SharedCertificate(
                Pem.of(List.of(authority.certificate())),
                Pem.of(List.of(members.certificate())),
                Pem.of(members.key()));
    }

    /** Without the key. */
    @Override
    public String toString() {
        return certificate;
    }
}
