package io.grove.cli.certs;

import io.grove.api.internal.pem.Identity;
import io.grove.api.internal.pem.Password;
import io.grove.api.internal.pem.PemException;
import io.grove.api.internal.pem.PemFiles;
import io.grove.cli.certs.CertsException.Reason;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;

/** Reads and writes certificates and keys in PEM, the format that members, clients and other tools read. */
final class Pem {
    private static final String OTHER_KEY = " does not hold the key of the certificate beside it";
    private static final Password NONE = Password.none("'openssl pkey' and 'openssl pkcs12 -nodes' remove it");

    private Pem() {}

    static String of(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("a certificate was made from its encoded form", e);
            }
        }
        return text.toString();
    }

    static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    private static String block(String what, byte[] content) {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(what, content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** The certificates in a file, at least one. */
    static List<X509Certificate> certificates(Path file) throws CertsException {
        return certificates(file, NONE);
    }

    /** Reads the password from a file; no password if the file is null. */
    static Password password(@Nullable Path file) throws CertsException {
        try {
            return Password.read(file, "give --password-file");
        } catch (PemException e) {
            throw rejection(e);
        }
    }

    /** The certificates in a file that may be a key store. */
    static List<X509Certificate> certificates(Path file, Password password) throws CertsException {
        try {
            return PemFiles.certificates(file, password);
        } catch (PemException e) {
            throw rejection(e);
        }
    }

    /** Reads the private key in a file, and pairs it with the matching certificate. */
    static CertifiedKey key(Path file, List<X509Certificate> certificates) throws CertsException {
        try {
            Identity found = PemFiles.findKey(file, certificates, NONE)
                    .orElseThrow(() -> new CertsException(Reason.UNUSABLE, file + OTHER_KEY));
            return new CertifiedKey(found.chain().getFirst(), found.key());
        } catch (PemException e) {
            throw rejection(e);
        }
    }

    /**
     * Why a file lacks the key of any of these certificates; empty if it has a matching key, or is password-protected.
     */
    static Optional<String> problemOfKey(Path file, List<X509Certificate> certificates) {
        try {
            return PemFiles.findKey(file, certificates, NONE).isPresent()
                    ? Optional.empty()
                    : Optional.of(file + OTHER_KEY);
        } catch (PemException e) {
            return e.needsPassword() ? Optional.empty() : Optional.of(e.getMessage());
        }
    }

    private static CertsException rejection(PemException e) {
        return new CertsException(e.isMissing() ? Reason.NOT_FOUND : Reason.UNUSABLE, e.getMessage());
    }
}
