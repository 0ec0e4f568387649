package io.grove.api.internal.pem;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the CAs in a trust file whose expiry matters. */
public final class TrustedCas {
    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(X509Certificate::getNotAfter);

    private TrustedCas() {}

    /**
     * The trusted CA that expires last, and the one that has signed this chain, which may be empty. Other trusted CAs
     * are ignored, because an old CA may stay in the file beside its successor.
     */
    public static List<X509Certificate> needed(List<X509Certificate> trusted, List<X509Certificate> chain) {
        // A CA that was renewed with its old key is in the file twice, and either certificate verifies the chain.
        Optional<X509Certificate> signer = trusted.stream()
                .filter(authority -> !chain.isEmpty() && hasSigned(authority, chain.getLast()))
                .max(BY_END);
        return Stream.concat(trusted.stream().max(BY_END).stream(), signer.stream())
                .distinct()
                .toList();
    }

    private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
