package io.grove.api.internal.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A key store or trust store in PKCS #12 or JKS. */
record Store(Content content, Password password) {
    private static final String WHAT = "is a key store";

    /** The key store in this content; empty if the content is PEM, DER or other text. */
    static Optional<Store> of(Content content, Password password) {
        return content.isStore() ? Optional.of(new Store(content, password)) : Optional.empty();
    }

    /**
     * The certificates that Java trusts: the trusted certificate entries, and the first certificate of each key's
     * chain.
     */
    List<X509Certificate> trusted() throws PemException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            KeyStore store = open(password.candidates(), true);
            for (String alias : aliases(store)) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    found.add(certificate);
                }
            }
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
        if (found.isEmpty()) {
            throw problem(
                    "without a trusted certificate: add one with 'keytool -importcert', or convert the store to PEM"
                            + " with 'openssl pkcs12 -nokeys'");
        }
        return found;
    }

    /** The private keys with their certificates, sorted by alias. Never empty. */
    List<Entry> entries() throws PemException {
        List<String> candidates = password.candidates();
        List<Entry> found = new ArrayList<>();
        try {
            KeyStore store = open(candidates, false);
            for (String alias : aliases(store)) {
                Certificate[] chain = store.getCertificateChain(alias);
                if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class) && chain != null) {
                    List<X509Certificate> certificates =
                            Stream.of(chain).map(X509Certificate.class::cast).toList();
                    found.add(new Entry(alias, new Identity(certificates, key(store, alias, candidates))));
                }
            }
        } catch (GeneralSecurityException e) {
            throw unreadable(e);
        }
        if (found.isEmpty()) {
            throw problem(
                    "without a private key that Java can read: is it the trust store? If not, convert it to PEM with"
                            + " 'openssl pkcs12 -nodes'");
        }
        return found;
    }

    /** All certificates of these entries. */
    static List<X509Certificate> chains(List<Entry> entries) {
        return entries.stream()
                .flatMap(entry -> entry.identity().chain().stream())
                .toList();
    }

    /** A private key of a store. */
    record Entry(String alias, Identity identity) {}

    private static List<String> aliases(KeyStore store) throws GeneralSecurityException {
        return Collections.list(store.aliases()).stream().sorted().toList();
    }

    private PrivateKey key(KeyStore store, String alias, List<String> candidates)
            throws GeneralSecurityException, PemException {
        for (String candidate : candidates) {
            try {
                return (PrivateKey) store.getKey(alias, candidate.toCharArray());
            } catch (UnrecoverableKeyException wrongPassword) {
                // Try the next password.
            }
        }
        throw password.file() == null
                ? password.rejection(content.file(), WHAT)
                : problem("whose key '" + alias + "' cannot be opened with the password in " + password.file()
                        + ": if the key has a separate password, change it to the store's password with"
                        + " 'keytool -keypasswd'");
    }

    /**
     * Opens the store with the first password that works. Unencrypted certificates can also be read without a password,
     * which would only verify the file's integrity.
     */
    private KeyStore open(List<String> candidates, boolean isForCertificates)
            throws GeneralSecurityException, PemException {
        for (String candidate : candidates) {
            Optional<KeyStore> store = load(candidate.toCharArray());
            if (store.isPresent()) {
                return store.get();
            }
        }
        if (isForCertificates && password.file() == null) {
            Optional<KeyStore> store = load(null);
            if (store.isPresent() && hasCertificate(store.get())) {
                return store.get();
            }
        }
        throw password.rejection(content.file(), WHAT);
    }

    private static boolean hasCertificate(KeyStore store) throws GeneralSecurityException {
        for (String alias : aliases(store)) {
            if (store.getCertificate(alias) != null) {
                return true;
            }
        }
        return false;
    }

    /** Loads the store with this password; empty if the password is wrong. */
    private Optional<KeyStore> load(char @Nullable [] candidate) throws GeneralSecurityException, PemException {
        // This type also reads JKS. KeyStore.getInstance(File, char[]) would open the file again for each password.
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(new ByteArrayInputStream(content.bytes()), candidate);
            return Optional.of(store);
        } catch (IOException | RuntimeException e) {
            boolean isPassword = e.getCause() instanceof GeneralSecurityException
                    && !(e.getCause() instanceof NoSuchAlgorithmException);
            if (isPassword || String.valueOf(e.getMessage()).contains("password")) {
                return Optional.empty();
            }
            throw unreadable(e);
        }
    }

    private PemException problem(String rest) {
        return new PemException(content.file() + " " + WHAT + " " + rest, null);
    }

    private PemException unreadable(Exception cause) {
        return new PemException(
                content.file() + " is neither UTF-8 text nor a DER, PKCS #12 or JKS file that Java can read: if it is"
                        + " PEM, save it as UTF-8; otherwise it is truncated, damaged or of another type",
                cause);
    }
}
