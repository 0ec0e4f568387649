package io.grove.server.sasl;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * This member's Kerberos service identity. It only decrypts tickets with its keytab, so it does not log in, and needs
 * no KDC. Thread-safe.
 */
final class KerberosService {
    private static final String ANY_PRINCIPAL = "*";
    private static final int KEYTAB_FIRST_BYTE = 5;

    private final Subject subject;
    private final String service;
    private final String ownRealm;

    /** Takes the options of a Krb5LoginModule. */
    KerberosService(Map<String, String> options) throws SaslSetupException {
        String path = options.get("keyTab");
        String name = options.get("principal");
        if (path == null || name == null) {
            throw new SaslSetupException("its Krb5LoginModule needs the options keyTab and principal");
        }
        File file = keytab(path);
        if (name.equals(ANY_PRINCIPAL)) {
            subject = new Subject(true, Set.of(), Set.of(), Set.of(KeyTab.getUnboundInstance(file)));
            service = Negotiation.SERVICE;
            ownRealm = "";
        } else {
            KerberosPrincipal principal = principal(name);
            KeyTab keys = KeyTab.getInstance(principal, file);
            if (keys.getKeys(principal).length == 0) {
                throw new SaslSetupException(
                        "the keytab " + file + " has no key for " + principal + " that this JVM can use");
            }
            subject = new Subject(true, Set.of(principal), Set.of(), Set.of(keys));
            service = name.replaceFirst("[/@].*", "");
            ownRealm = principal.getRealm();
        }
        try {
            server(callbacks -> {}).dispose();
        } catch (SaslException e) {
            throw new SaslSetupException("Kerberos can't be used: " + Negotiation.cause(e));
        }
    }

    private static File keytab(String path) throws SaslSetupException {
        File file = new File(path.replaceFirst("^(?i:file):", ""));
        if (!file.isFile() || !file.canRead()) {
            throw new SaslSetupException("the keytab " + file + " is not a file that the member can read");
        }
        try (InputStream in = Files.newInputStream(file.toPath())) {
            if (in.read() != KEYTAB_FIRST_BYTE) {
                throw new SaslSetupException(file + " is not a keytab");
            }
        } catch (IOException | InvalidPathException e) {
            throw new SaslSetupException("the keytab " + file + " can't be read: " + e.getMessage());
        }
        return file;
    }

    private static KerberosPrincipal principal(String name) throws SaslSetupException {
        try {
            return new KerberosPrincipal(name);
        } catch (IllegalArgumentException e) {
            throw new SaslSetupException("the principal " + name + " can't be used: " + e.getMessage());
        }
    }

    /** The default realm of Java's Kerberos configuration; failing that, this service's realm, which may be empty. */
    String defaultRealm() {
        try {
            return new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException none) {
            return ownRealm;
        }
    }

    /**
     * Creates the server side of one SASL negotiation, which takes the keytab's keys from the JAAS subject at this
     * point.
     */
    SaslServer server(CallbackHandler handler) throws SaslException {
        Callable<SaslServer> create = () -> Sasl.createSaslServer("GSSAPI", service, null, null, handler);
        SaslServer server;
        try {
            server = Subject.callAs(subject, create);
        } catch (CompletionException e) {
            throw new SaslException("the keytab can't be used", e.getCause());
        }
        if (server == null) {
            throw new SaslException("this JVM lacks the module jdk.security.jgss");
        }
        return server;
    }
}
