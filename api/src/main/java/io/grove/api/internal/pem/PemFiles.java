package io.grove.api.internal.pem;

import io.grove.api.internal.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads certificates and unencrypted private keys, in PEM or DER. A file in PEM may begin with a byte order mark, and
 * may have descriptions and blocks of other kinds between those that are asked for.
 */
public final class PemFiles {
    private static final Pattern CERTIFICATE = block("(?:X509 |TRUSTED )?CERTIFICATE");
    private static final Pattern KEY = block("(?:RSA |EC )?PRIVATE KEY");

    private PemFiles() {}

    private static Pattern block(String label) {
        return Pattern.compile("-BEGIN " + label + "-++([A-Z0-9+/=\\s]*+)-++END", Pattern.CASE_INSENSITIVE);
    }

    /** The certificates in a file, in their order. There is at least one. */
    public static List<X509Certificate> certificates(Path file) throws PemException {
        byte[] content = bytes(file);
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (byte[] block : blocks(CERTIFICATE, content)) {
                found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
            }
            if (found.isEmpty()) {
                factory.generateCertificates(new ByteArrayInputStream(content))
                        .forEach(certificate -> found.add((X509Certificate) certificate));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw new PemException(file + " does not hold certificates in PEM: " + e.getMessage(), e);
        }
        if (found.isEmpty()) {
            throw new PemException(file + " does not hold certificates in PEM: it has none", null);
        }
        return found;
    }

    /** The private key of a certificate, which was read from the file {@code source}. */
    public static PrivateKey key(Path file, X509Certificate certificate, Path source) throws PemException {
        return findKey(file, certificate)
                .orElseThrow(() -> new PemException(
                        file + " does not hold the private key of the certificate in " + source, null));
    }

    /** The private key of a certificate; empty if the file has only other keys. */
    public static Optional<PrivateKey> findKey(Path file, X509Certificate certificate) throws PemException {
        PublicKey publicKey = certificate.getPublicKey();
        try {
            for (byte[] key : keys(file)) {
                // Java reads PKCS #8 alone. It wraps the bare key of PKCS #1 or SEC 1 together with the kind of the
                // key.
                byte[] wrapped = Der.sequence(Der.integer(BigInteger.ZERO), kind(publicKey), Der.octets(key));
                Optional<PrivateKey> found = decoded(key, publicKey);
                found = found.isPresent() ? found : decoded(wrapped, publicKey);
                if (found.isPresent() && isPair(found.get(), publicKey)) {
                    return found;
                }
            }
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new PemException(
                    file + " can't be used with a certificate for " + publicKey.getAlgorithm() + ": " + e.getMessage(),
                    e);
        }
    }

    private static List<byte[]> keys(Path file) throws PemException {
        byte[] content = bytes(file);
        List<byte[]> keys;
        try {
            keys = blocks(KEY, content);
        } catch (IllegalArgumentException e) {
            throw new PemException(file + " holds a private key that is damaged", e);
        }
        if (!keys.isEmpty()) {
            return keys;
        }
        // In DER, an unencrypted key is a sequence that begins with an integer, its version.
        if (content.length > 4 && content[0] == 0x30 && content[Math.min(4, start(content))] == 0x02) {
            return List.of(content);
        }
        throw new PemException(
                file + " does not hold an unencrypted private key in PEM;"
                        + " 'openssl pkcs8 -topk8 -nocrypt' makes it from others",
                null);
    }

    private static List<byte[]> blocks(Pattern pattern, byte[] content) {
        List<byte[]> blocks = new ArrayList<>();
        Matcher block = pattern.matcher(SavedText.orLatin1(content));
        while (block.find()) {
            blocks.add(Base64.getMimeDecoder().decode(block.group(1)));
        }
        return blocks;
    }

    /** A public key is a sequence that begins with its kind, which is a sequence, too. */
    private static byte[] kind(PublicKey publicKey) {
        byte[] encoded = publicKey.getEncoded();
        int start = start(encoded);
        // Only the kinds of RSA and EC have bare keys, and they are shorter than 128 bytes.
        return Arrays.copyOfRange(encoded, start, start + 2 + (encoded[start + 1] & 0x7F));
    }

    /** Where the content of an element of DER begins. A long length says first how many bytes it has. */
    private static int start(byte[] element) {
        return 2 + (element[1] < 0 ? element[1] & 0x7F : 0);
    }

    private static Optional<PrivateKey> decoded(byte[] pkcs8, PublicKey publicKey) throws GeneralSecurityException {
        try {
            KeyFactory factory = KeyFactory.getInstance(publicKey.getAlgorithm());
            return Optional.of(factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
        } catch (InvalidKeySpecException | IllegalArgumentException ofAnotherFormOrKind) {
            return Optional.empty();
        }
    }

    /** Whether the one verifies what the other signs. */
    private static boolean isPair(PrivateKey privateKey, PublicKey publicKey) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (publicKey.getAlgorithm()) {
                    case "RSA", "DSA" -> "SHA256with" + publicKey.getAlgorithm();
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                });
        byte[] anything = {1};
        try {
            signature.initSign(privateKey);
            signature.update(anything);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(anything);
            return signature.verify(signed);
        } catch (SignatureException ofAnotherSize) {
            return false;
        }
    }

    private static byte[] bytes(Path file) throws PemException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw new PemException(file + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new PemException(file + " may not be read by this user", e);
        } catch (IOException e) {
            throw new PemException(file + " can't be read: " + e.getMessage(), e);
        }
    }
}
