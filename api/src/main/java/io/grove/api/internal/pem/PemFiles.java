package io.grove.api.internal.pem;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The only reader of certificate and private key files. Detects the format from the content: PEM in UTF-8, with
 * any surrounding text and any block order; DER; PKCS #7; or a PKCS #12 or JKS key store.
 */
public final class PemFiles {
    private PemFiles() {}

    /** The certificates in a file, in order; for a key store, the certificates that Java trusts. Never empty. */
    public static List<X509Certificate> certificates(Path file, Password password) throws PemException {
        Content content = Content.read(file);
        Optional<Store> store = Store.of(content, password);
        return store.isPresent() ? store.get().trusted() : Certificates.in(content);
    }

    /** A certificate with its issuers and its private key. Both files may be the same. */
    public static Identity identity(Path certificate, Path key, Password password) throws PemException {
        Content shown = Content.read(certificate);
        Optional<Store> store = Store.of(shown, password);
        boolean isOneFile = key.equals(certificate);
        if (store.isPresent() && isOneFile) {
            return only(store.get().entries(), certificate);
        }
        List<X509Certificate> certificates =
                store.isPresent() ? Store.chains(store.get().entries()) : Certificates.in(shown);
        return PrivateKeys.in(isOneFile ? shown : Content.read(key), password)
                .identityAmong(certificates)
                .orElseThrow(() -> new PemException(
                        key + " does not contain the private key of the certificate in " + certificate, null));
    }

    /** The first of these certificates whose private key is in a file; empty if the file has only other keys. */
    public static Optional<Identity> findKey(Path file, List<X509Certificate> certificates, Password password)
            throws PemException {
        return PrivateKeys.in(Content.read(file), password).identityAmong(certificates);
    }

    /** Selects the single usable identity. A store may also hold a CA key, and keys whose certificates have expired. */
    private static Identity only(List<Store.Entry> entries, Path file) throws PemException {
        List<Store.Entry> fit = entries.size() == 1
                ? entries
                : entries.stream()
                        .filter(entry -> isInUse(entry.identity().chain().getFirst()))
                        .toList();
        if (fit.size() != 1) {
            throw new PemException(
                    file + " has several keys, "
                            + entries.stream().map(Store.Entry::alias).toList()
                            + ": to choose one, export its certificate ('keytool -exportcert'), and use that file as"
                            + " the certificate and the store as the key",
                    null);
        }
        return fit.getFirst().identity();
    }

    private static boolean isInUse(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return certificate.getBasicConstraints() < 0;
        } catch (CertificateException notNow) {
            return false;
        }
    }
}
