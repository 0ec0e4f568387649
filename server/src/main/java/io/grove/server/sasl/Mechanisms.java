package io.grove.server.sasl;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.SaslSettings;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A member's SASL configuration: users with passwords, a keytab, and the name mapping rules. Thread-safe. */
public final class Mechanisms {
    private static final String USER = "user_";

    private final Map<String, String> passwords = new HashMap<>();
    private final @Nullable KerberosService kerberos;
    private final PrincipalNames names;
    private final List<String> superusers;

    /** Reads the JAAS file and checks the keytab. Returns null if the member has no SASL. */
    public static @Nullable Mechanisms read(GroveConfig config) throws SaslSetupException {
        Path file = config.get(SaslSettings.JAAS_FILE).orElse(null);
        return file == null ? null : new Mechanisms(file, config);
    }

    private Mechanisms(Path file, GroveConfig config) throws SaslSetupException {
        try {
            kerberos = take(entries(file, config.get(SaslSettings.JAAS_SECTION)));
        } catch (SaslSetupException e) {
            throw new SaslSetupException("sasl.jaas.file " + file + " can't be used: " + e.getMessage());
        }
        names = new PrincipalNames(
                config.get(SaslSettings.RULES),
                kerberos == null ? "" : kerberos.defaultRealm(),
                kerberos != null && config.get(SaslSettings.REMOVE_HOST),
                kerberos != null && config.get(SaslSettings.REMOVE_REALM));
        superusers = config.get(SaslSettings.SUPERUSERS);
    }

    private static List<JaasFile.Entry> entries(Path file, String section) throws SaslSetupException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new SaslSetupException("it is not a file that the member can read");
        }
        return JaasFile.section(file, section);
    }

    /** Takes the users of all entries, as ZooKeeper does. Returns the Kerberos service, if there is one. */
    private @Nullable KerberosService take(List<JaasFile.Entry> entries) throws SaslSetupException {
        KerberosService service = null;
        for (JaasFile.Entry entry : entries) {
            if (entry.module().endsWith(".Krb5LoginModule")) {
                if (service != null) {
                    throw new SaslSetupException("its section has two Krb5LoginModules; use one with principal=\"*\"");
                }
                service = new KerberosService(entry.options());
            }
            for (Map.Entry<String, String> option : entry.options().entrySet()) {
                if (option.getKey().startsWith(USER)) {
                    addUser(option.getKey().substring(USER.length()), option.getValue());
                }
            }
        }
        if (service == null && passwords.isEmpty()) {
            throw new SaslSetupException("its section has neither an option user_NAME nor a Krb5LoginModule");
        }
        return service;
    }

    private void addUser(String name, String password) throws SaslSetupException {
        if (name.isEmpty() || password.isEmpty()) {
            throw new SaslSetupException("the option " + USER + name + " needs a name and a password");
        }
        passwords.put(name, password);
    }

    /** Begins the negotiation of one connection. */
    public Negotiation negotiate() {
        return new Negotiation(this);
    }

    boolean hasUsers() {
        return !passwords.isEmpty();
    }

    @Nullable String password(String user) {
        return passwords.get(user);
    }

    @Nullable KerberosService kerberos() {
        return kerberos;
    }

    String nameOf(String principal) {
        return names.of(principal);
    }

    /** The identities of a client that has proven this name. */
    Caller identities(String name) {
        Caller caller = Caller.ANONYMOUS.with(new Identity(Identity.SASL, name));
        return superusers.contains(name) ? caller.with(new Identity(Identity.SUPER, name)) : caller;
    }
}
