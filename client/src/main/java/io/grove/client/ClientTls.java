package io.grove.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How a client secures its connections, with files in PEM, DER, PKCS #7, PKCS #12 or JKS. The client reads them when it
 * is created, and fails if they cannot be used; and again for each connection: a renewed file applies from the next
 * connection on, while one that has become unusable is ignored. A member must have a certificate for the host name in
 * its {@link MemberAddress}. Immutable.
 *
 * @param trust certificates of the authorities that the client trusts to sign members' certificates
 * @param certificate the client's certificate and the intermediate ones; null for none
 * @param key the private key of the certificate, which may be the same file; null if there is no certificate
 * @param trustPasswordFile has the password of a trust store in its first line; null for none
 * @param keyPasswordFile has the password of a key store or an encrypted key in its first line; null for none
 */
public record ClientTls(
        Path trust,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path trustPasswordFile,
        @Nullable Path keyPasswordFile) {
    /** Throws {@link IllegalArgumentException} for a certificate without a key, and for a key without a certificate. */
    public ClientTls {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a client certificate and its key must be given together");
        }
    }

    /** Files without passwords. */
    public ClientTls(Path trust, @Nullable Path certificate, @Nullable Path key) {
        this(trust, certificate, key, null, null);
    }

    /** Verifies members, and sends no certificate. */
    public static ClientTls trusting(Path trust) {
        return new ClientTls(trust, null, null);
    }

    /** The same with a certificate of the client. */
    public ClientTls showing(Path ownCertificate, Path ownKey) {
        return new ClientTls(trust, ownCertificate, ownKey, trustPasswordFile, keyPasswordFile);
    }

    /** The same with a key store, or another file that has both the certificate and its key. */
    public ClientTls showing(Path keyStore) {
        return showing(keyStore, keyStore);
    }

    /** The same with the password of the trust store. */
    public ClientTls withTrustPasswordFile(Path file) {
        return new ClientTls(trust, certificate, key, file, keyPasswordFile);
    }

    /** The same with the password of the key store or the encrypted key. */
    public ClientTls withKeyPasswordFile(Path file) {
        return new ClientTls(trust, certificate, key, trustPasswordFile, file);
    }
}
