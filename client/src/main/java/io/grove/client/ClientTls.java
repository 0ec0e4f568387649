package io.grove.client;

import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client's TLS settings, as files in PEM, DER, PKCS #7, PKCS #12 or JKS. The client reads the files when it is
 * created, and fails if they cannot be used. It rereads them for each connection: a renewed file applies from the next
 * connection on, and a file that has become unusable is ignored. A member must have a certificate for the host name in
 * its {@link MemberAddress}. Immutable.
 *
 * @param trust the certificates of the CAs that the client trusts to sign members' certificates
 * @param certificate the client certificate and any intermediate certificates; null for none
 * @param key the certificate's private key, which may be in the same file; null if there is no certificate
 * @param trustPasswordFile a file whose first line is the trust store's password; null for none
 * @param keyPasswordFile a file whose first line is the password of the key store or encrypted key; null for none
 */
public record ClientTls(
        Path trust,
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path trustPasswordFile,
        @Nullable Path keyPasswordFile) {
    /** Throws {@link IllegalArgumentException} for a certificate without a key, and for a key without a certificate. */
    public ClientTls {
        MisplacedSecrets.rejectInFileName(Objects.requireNonNull(trust, "trust"));
        MisplacedSecrets.rejectInFileName(certificate);
        MisplacedSecrets.rejectInFileName(key);
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a client certificate and its key must be given together");
        }
    }

    /** Verifies members against these CAs, and sends no client certificate. */
    public static ClientTls trusting(Path trust) {
        return new ClientTls(trust, null, null, null, null);
    }

    /** Returns a copy with a client certificate and its key, for mutual TLS (mTLS). */
    public ClientTls showing(Path ownCertificate, Path ownKey) {
        return new ClientTls(trust, ownCertificate, ownKey, trustPasswordFile, keyPasswordFile);
    }

    /** Returns a copy with a client key store, or another file that has both the certificate and its key. */
    public ClientTls showing(Path keyStore) {
        return showing(keyStore, keyStore);
    }

    /** Returns a copy with the trust store's password file. */
    public ClientTls withTrustPasswordFile(Path file) {
        return new ClientTls(trust, certificate, key, file, keyPasswordFile);
    }

    /** Returns a copy with the password file of the key store or the encrypted key. */
    public ClientTls withKeyPasswordFile(Path file) {
        return new ClientTls(trust, certificate, key, trustPasswordFile, file);
    }
}
