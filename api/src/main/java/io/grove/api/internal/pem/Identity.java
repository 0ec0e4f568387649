package io.grove.api.internal.pem;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate chain and private key of one TLS endpoint.
 * @param chain the endpoint's certificate first, then the issuers that lead to a CA
 * @param key the private key of the endpoint's certificate
 */
public record Identity(List<X509Certificate> chain, PrivateKey key) {
    /** Copies the chain. */
    public Identity {
        chain = List.copyOf(chain);
    }

    /**
     * Builds the chain from a certificate and its issuers, without duplicates. The peer would reject a chain with
     * unrelated certificates.
     */
    static Identity of(X509Certificate own, List<X509Certificate> others, PrivateKey key) {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        for (int i = 0; i < chain.size(); i++) {
            X500Principal issuer = chain.get(i).getIssuerX500Principal();
            for (X509Certificate other : others) {
                if (other.getSubjectX500Principal().equals(issuer) && !chain.contains(other)) {
                    chain.add(other);
                }
            }
        }
        return new Identity(chain, key);
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return chain.getFirst().getSubjectX500Principal().getName();
    }
}
