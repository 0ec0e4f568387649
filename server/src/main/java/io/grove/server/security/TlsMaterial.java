package io.grove.server.security;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The certificates and key of one side of a TLS connection. Immutable.
 * @param chain the own certificate first, then its intermediate certificates
 * @param key the private key of that certificate
 * @param trusted the trusted CA certificates; empty when peers need no certificate
 */
public record TlsMaterial(List<X509Certificate> chain, PrivateKey key, List<X509Certificate> trusted) {
    /** Copies the lists. */
    public TlsMaterial {
        chain = List.copyOf(chain);
        trusted = List.copyOf(trusted);
    }

    /** Whether other members accept the certificate from this host. */
    public boolean isFor(String host) {
        return MemberCertificate.objection(chain.getFirst(), List.of(host)).isEmpty();
    }

    /** Describes the material without the private key. */
    @Override
    public String toString() {
        return "TlsMaterial[subject="
                + chain.getFirst().getSubjectX500Principal().getName() + ", trusted=" + trusted.size() + "]";
    }
}
