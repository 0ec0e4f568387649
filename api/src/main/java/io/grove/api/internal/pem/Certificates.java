package io.grove.api.internal.pem;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.io.pem.PemObject;

/** Reads certificates in PEM or DER, individually or in PKCS #7 bundles. */
final class Certificates {
    private static final String LABELS = "(X509 |TRUSTED )?CERTIFICATE|PKCS7|PKCS #7 SIGNED DATA|CMS";

    private Certificates() {}

    /** Whether the content appears to contain certificates. */
    static boolean areIn(Content content) {
        return !content.blocks(LABELS).isEmpty();
    }

    /** Returns the certificates in file order; never empty. */
    static List<X509Certificate> in(Content content) throws PemException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (PemObject block : content.blocks(LABELS)) {
                InputStream in = new ByteArrayInputStream(block.getContent());
                // In OpenSSL's TRUSTED CERTIFICATE format, trust settings follow the certificate.
                boolean hasSettings = block.getType().equals(PEMParser.TYPE_TRUSTED_CERTIFICATE);
                (hasSettings ? List.of(factory.generateCertificate(in)) : factory.generateCertificates(in))
                        .forEach(certificate -> found.add((X509Certificate) certificate));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw none(content, "one is damaged (" + e.getMessage() + ")");
        }
        if (found.isEmpty()) {
            throw none(content, instead(content));
        }
        return found;
    }

    private static String instead(Content content) {
        return PrivateKeys.areIn(content) ? "it has only a private key; are two files swapped?" : content.description();
    }

    private static PemException none(Content content, String why) {
        return new PemException(content.file() + " does not contain certificates: " + why, null);
    }
}
