package io.grove.api.internal.pem;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.util.io.pem.PemObject;

/** The private keys in a file. Some formats omit the key algorithm, so it is taken from a certificate. */
final class PrivateKeys {
    private static final String LABELS = "(RSA |EC |ENCRYPTED )?PRIVATE KEY";

    private final Path file;
    private final List<byte[]> keys;

    /** The certificates that a key store holds with its keys. */
    private final List<X509Certificate> stored;

    private PrivateKeys(Path file, List<byte[]> keys, List<X509Certificate> stored) {
        this.stored = stored;
        this.file = file;
        this.keys = keys;
    }

    /** Whether the content has a key in PEM or DER. */
    static boolean areIn(Content content) {
        return !content.blocks(LABELS).isEmpty();
    }

    /** Reads the keys; fails unless there is at least one. */
    static PrivateKeys in(Content content, Password password) throws PemException {
        Path file = content.file();
        Optional<Store> store = Store.of(content, password);
        List<byte[]> keys = new ArrayList<>();
        if (store.isPresent()) {
            List<Store.Entry> entries = store.get().entries();
            entries.forEach(entry -> keys.add(entry.identity().key().getEncoded()));
            return new PrivateKeys(file, keys, Store.chains(entries));
        }
        if (!areIn(content)) {
            String instead = Certificates.areIn(content) ? "it contains only certificates" : content.description();
            throw new PemException(file + " does not contain a private key: " + instead, null);
        }
        List<String> candidates = password.candidates();
        try {
            for (PemObject block : content.blocks(LABELS)) {
                plain(block, candidates).ifPresent(keys::add);
            }
        } catch (OperatorCreationException e) {
            throw new PemException(
                    file
                            + " contains a key with an unsupported encryption method; convert it with 'openssl pkcs8"
                            + " -topk8 -v2 aes256'",
                    e);
        } catch (IOException | RuntimeException e) {
            throw new PemException(file + " contains a damaged private key", e);
        }
        if (keys.isEmpty()) {
            throw password.rejection(file, "contains an encrypted key");
        }
        return new PrivateKeys(file, keys, List.of());
    }

    private static Optional<byte[]> plain(PemObject key, List<String> passwords)
            throws IOException, OperatorCreationException {
        if (!key.getType().equals(EncryptedKey.LABEL) && key.getHeaders().isEmpty()) {
            try (ASN1InputStream in = new ASN1InputStream(key.getContent())) {
                return Optional.of(in.readObject().getEncoded());
            }
        }
        Optional<byte[]> plain = Optional.empty();
        for (int i = 0; i < passwords.size() && plain.isEmpty(); i++) {
            plain = EncryptedKey.decrypt(key, passwords.get(i));
        }
        return plain;
    }

    /** The first of these certificates whose key is here, with its issuers. */
    Optional<Identity> identityAmong(List<X509Certificate> certificates) throws PemException {
        for (X509Certificate certificate : certificates) {
            Optional<PrivateKey> key = keyOf(certificate.getPublicKey());
            if (key.isPresent()) {
                List<X509Certificate> all =
                        Stream.concat(certificates.stream(), stored.stream()).toList();
                return Optional.of(Identity.of(certificate, all, key.get()));
            }
        }
        return Optional.empty();
    }

    private Optional<PrivateKey> keyOf(PublicKey publicKey) throws PemException {
        AlgorithmIdentifier kind =
                SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getAlgorithm();
        try {
            for (byte[] key : keys) {
                // Java reads only PKCS #8, which wraps a bare PKCS #1 or SEC 1 key together with its algorithm.
                byte[] wrapped = new PrivateKeyInfo(kind, key).getEncoded();
                Optional<PrivateKey> found = decoded(key, publicKey);
                found = found.isPresent() ? found : decoded(wrapped, publicKey);
                if (found.isPresent() && isPair(found.get(), publicKey)) {
                    return found;
                }
            }
            return Optional.empty();
        } catch (GeneralSecurityException | IOException e) {
            throw new PemException(
                    file + " can't be used with a certificate for " + publicKey.getAlgorithm() + ": " + e.getMessage(),
                    e);
        }
    }

    private static Optional<PrivateKey> decoded(byte[] pkcs8, PublicKey publicKey) throws GeneralSecurityException {
        try {
            KeyFactory factory = KeyFactory.getInstance(publicKey.getAlgorithm());
            return Optional.of(factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
        } catch (InvalidKeySpecException | IllegalArgumentException ofAnotherFormOrKind) {
            return Optional.empty();
        }
    }

    /** Whether the public key verifies a signature made with the private key. */
    private static boolean isPair(PrivateKey privateKey, PublicKey publicKey) throws GeneralSecurityException {
        if (publicKey.getAlgorithm().equals("RSASSA-PSS")) {
            return ((RSAKey) privateKey).getModulus().equals(((RSAKey) publicKey).getModulus());
        }
        Signature signature = Signature.getInstance(
                switch (publicKey.getAlgorithm()) {
                    case "RSA", "DSA" -> "SHA256with" + publicKey.getAlgorithm();
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                });
        byte[] anything = {1};
        signature.initSign(privateKey);
        signature.update(anything);
        byte[] signed = signature.sign(); // Throws if Java does not support the key's elliptic curve.
        try {
            signature.initVerify(publicKey);
            signature.update(anything);
            return signature.verify(signed);
        } catch (SignatureException ofAnotherSize) {
            return false;
        }
    }
}
