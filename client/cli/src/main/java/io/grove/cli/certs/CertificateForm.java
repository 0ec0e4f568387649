package io.grove.cli.certs;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The content of a certificate (RFC 5280) before it is signed.
 * @param holder the certificate's subject and hosts
 * @param isAuthority whether it is a CA certificate
 * @param key the holder's public key
 * @param begin the start of the validity period
 * @param end the expiry time
 */
record CertificateForm(Holder holder, boolean isAuthority, PublicKey key, Instant begin, Instant end) {
    private static final int SERIAL_BITS = 127;

    /**
     * Signs the certificate.
     * @param issuer the CA certificate; null for a self-signed certificate
     * @param issuerKey the signer's private key, which must be an EC key
     */
    X509Certificate signed(@Nullable X509Certificate issuer, PrivateKey issuerKey) throws GeneralSecurityException {
        X500Principal issuerName = issuer == null ? holder.subject() : issuer.getSubjectX500Principal();
        BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0);
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuerName, serial, Date.from(begin), Date.from(end), holder.subject(), key);
        try {
            addKeyIds(builder, issuer);
            addUses(builder);
            ContentSigner signer = new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey);
            X509Certificate certificate = new JcaX509CertificateConverter().getCertificate(builder.build(signer));
            certificate.verify(issuer == null ? key : issuer.getPublicKey());
            return certificate;
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /** Identifies the keys, so that a certificate's issuer can be found among several CAs. */
    private void addKeyIds(X509v3CertificateBuilder builder, @Nullable X509Certificate issuer)
            throws GeneralSecurityException, IOException {
        builder.addExtension(
                Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
        SubjectKeyIdentifier ofIssuer = issuer == null
                ? null
                : SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(issuer).getExtensions());
        if (ofIssuer != null) {
            builder.addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(ofIssuer.getKeyIdentifier()));
        }
    }

    private void addUses(X509v3CertificateBuilder builder) throws IOException {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
        if (isAuthority) {
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return;
        }
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        if (holder.isMember()) {
            KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            GeneralName[] hosts =
                    holder.hosts().stream().map(Host::alternativeName).toArray(GeneralName[]::new);
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts));
        } else {
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
        }
    }
}
