package io.grove.api.internal.pem;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Reads certificates from PEM and DER, alone or in bundles of PKCS #7. */
final class Certificates {
    private static final String LABELS = "(X509 |TRUSTED )?CERTIFICATE|PKCS7|PKCS #7 SIGNED DATA|CMS";

    private Certificates() {}

    /** Whether the content begins as certificates do. */
    static boolean areIn(Content content) {
        return !content.blocks(LABELS).isEmpty()
                || Element.isSequenceOf(content.bytes(), Element.SEQUENCE, Element.SEQUENCE)
                || isBundle(content.bytes());
    }

    private static boolean isBundle(byte[] der) {
        return Element.isSequenceOf(der, Element.IDENTIFIER);
    }

    /** In their order. There is at least one. */
    static List<X509Certificate> in(Content content) throws PemException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Content.Block block : content.blocks(LABELS)) {
                byte[] der = block.bytes();
                InputStream in = new ByteArrayInputStream(der);
                // A trusted certificate of OpenSSL is followed by its purposes.
                (isBundle(der) ? factory.generateCertificates(in) : List.of(factory.generateCertificate(in)))
                        .forEach(certificate -> found.add((X509Certificate) certificate));
            }
            if (found.isEmpty()) {
                factory.generateCertificates(new ByteArrayInputStream(content.bytes()))
                        .forEach(certificate -> found.add((X509Certificate) certificate));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw none(content, areIn(content) ? "one is damaged (" + e.getMessage() + ")" : instead(content));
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
