package io.grove.server.testing;

import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;

/** Keys and certificates in other forms than plain PEM. */
public final class KeyForms {
    private KeyForms() {}

    /** A key store with these keys, by alias. */
    public static byte[] keyStore(String type, String password, Map<String, X509Bundle> keys) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        for (Map.Entry<String, X509Bundle> entry : keys.entrySet()) {
            X509Bundle own = entry.getValue();
            store.setKeyEntry(
                    entry.getKey(), own.getKeyPair().getPrivate(), password.toCharArray(), own.getCertificatePath());
        }
        return bytes(store, password);
    }

    /** A trust store with one CA. */
    public static byte[] trustStore(String type, String password, X509Certificate authority) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setCertificateEntry("ca", authority);
        return bytes(store, password);
    }

    private static byte[] bytes(KeyStore store, String password) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, password.toCharArray());
        return out.toByteArray();
    }

    /** A key in encrypted PKCS #8, in DER. The method is one of PBES2, or {@code PBEWithSHA1AndDESede}. */
    public static byte[] encrypted(X509Bundle own, String method, String password) throws Exception {
        Cipher cipher = Cipher.getInstance(method);
        cipher.init(
                Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(method).generateSecret(new PBEKeySpec(password.toCharArray())));
        byte[] data = cipher.doFinal(own.getKeyPair().getPrivate().getEncoded());
        String identifier = method.contains("Hmac") ? "1.2.840.113549.1.5.13" : "1.2.840.113549.1.12.1.3";
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(
                new ASN1ObjectIdentifier(identifier),
                ASN1Primitive.fromByteArray(cipher.getParameters().getEncoded()));
        return new EncryptedPrivateKeyInfo(algorithm, data).getEncoded();
    }
}
