package io.grove.api.internal.pem;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.Provider;
import java.util.HexFormat;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.EncryptionException;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.bouncycastle.util.io.pem.PemHeader;
import org.bouncycastle.util.io.pem.PemObject;

/** Decrypts private keys with Bouncy Castle. Java rejects PBES2 with Triple DES, which {@code openssl req} writes. */
final class EncryptedKey {
    /** The PEM label of an encrypted key in PKCS #8. */
    static final String LABEL = PEMParser.TYPE_ENCRYPTED_PRIVATE_KEY;

    /** Never registered, because that would change the cryptography of the whole application. */
    private static final Provider PROVIDER = new BouncyCastleProvider();

    private EncryptedKey() {}

    /**
     * The key in DER; empty if the password is wrong.
     *
     * @throws IOException if the key is damaged
     * @throws OperatorCreationException if the encryption method is unknown
     */
    static Optional<byte[]> decrypt(PemObject key, String password) throws IOException, OperatorCreationException {
        return key.getType().equals(LABEL) ? ofPkcs8(key, password) : ofOpenSsl(key, password);
    }

    private static Optional<byte[]> ofPkcs8(PemObject key, String password)
            throws IOException, OperatorCreationException {
        try {
            PrivateKeyInfo plain = new PKCS8EncryptedPrivateKeyInfo(key.getContent())
                    .decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                            .setProvider(PROVIDER)
                            .build(password.toCharArray()));
            return Optional.of(plain.getEncoded());
        } catch (PKCSException e) {
            // Bouncy Castle also fails to create a cipher for an empty password.
            if (e.getCause() instanceof OperatorCreationException unknown && !password.isEmpty()) {
                throw unknown;
            }
            return Optional.empty();
        }
    }

    /** Decrypts a key in OpenSSL's legacy format, which names its cipher in the header DEK-Info. */
    private static Optional<byte[]> ofOpenSsl(PemObject key, String password)
            throws IOException, OperatorCreationException {
        for (Object any : key.getHeaders()) {
            if (any instanceof PemHeader header && header.getName().equals("DEK-Info")) {
                String[] cipherAndIv = header.getValue().split(",", -1);
                // OpenSSL uses the password's UTF-8 bytes, and Bouncy Castle takes one byte from each character.
                char[] bytes = new String(password.getBytes(UTF_8), ISO_8859_1).toCharArray();
                try {
                    byte[] plain = new BcPEMDecryptorProvider(bytes)
                            .get(cipherAndIv[0])
                            .decrypt(key.getContent(), HexFormat.of().parseHex(cipherAndIv[1]));
                    // Also checks the DER structure, because one wrong password in 256 gives a valid padding.
                    return Optional.of(ASN1Sequence.getInstance(plain).getEncoded());
                } catch (EncryptionException e) {
                    if (e.getCause() == null) {
                        throw new OperatorCreationException("unknown cipher", e);
                    }
                    return Optional.empty();
                } catch (IllegalArgumentException | IllegalStateException _) {
                    return Optional.empty();
                }
            }
        }
        throw new IOException("the header DEK-Info is missing");
    }
}
