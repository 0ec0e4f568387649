package io.grove.migration.remote;

import io.grove.server.sasl.JaasFile;
import io.grove.server.sasl.SaslSetupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** The SASL identity in a section of a JAAS file: a DIGEST-MD5 user, or a Kerberos principal. Thread-safe. */
final class SaslLogin {
    private final String origin;
    private final JaasFile.Entry entry;

    private SaslLogin(String origin, JaasFile.Entry entry) {
        this.origin = origin;
        this.entry = entry;
    }

    /** The JAAS file that Java's system property names; empty if there is none. */
    static String jaasFile() {
        return System.getProperty("java.security.auth.login.config", "").replaceFirst("^=?(file:)?", "");
    }

    /** Reads a section. With Kerberos it also logs in, so that a wrong keytab is detected immediately. */
    static SaslLogin read(Path file, String section) throws IOException {
        if (!Files.isReadable(file) || !Files.isRegularFile(file)) {
            throw new IOException("the JAAS file " + file + " is not a file that this user can read");
        }
        List<JaasFile.Entry> entries;
        try {
            entries = JaasFile.section(file, section);
        } catch (SaslSetupException e) {
            String problem = String.valueOf(e.getMessage()).replace(", see sasl.jaas.section", "");
            throw new IOException("the JAAS file " + file + " can't be used: " + problem, e);
        }
        String origin = "the section " + section + " of " + file;
        for (JaasFile.Entry entry : entries) {
            SaslLogin login = new SaslLogin(origin, entry);
            if (login.isKerberos()) {
                login.logIn();
                return login;
            }
            if (entry.options().keySet().containsAll(List.of("username", "password"))) {
                return login;
            }
        }
        throw new IOException(origin + " has neither a username and a password nor a Krb5LoginModule");
    }

    private boolean isKerberos() {
        return entry.module().endsWith(".Krb5LoginModule");
    }

    private Subject logIn() throws AccessDenied {
        Map<String, String> options = new HashMap<>(entry.options());
        options.put("doNotPrompt", "true");
        options.remove("debug"); // Debug mode prints to standard output.
        AppConfigurationEntry module =
                new AppConfigurationEntry(entry.module(), LoginModuleControlFlag.REQUIRED, options);
        Configuration only = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {module};
            }
        };
        try {
            LoginContext context = new LoginContext("grove", new Subject(), callbacks -> {}, only);
            context.login();
            return context.getSubject();
        } catch (LoginException | IllegalArgumentException e) {
            String reason = AccessDenied.reason(e);
            throw new AccessDenied(
                    "the Kerberos login with " + origin + " failed: "
                            + (reason.startsWith("Unable to obtain")
                                    ? "neither its keytab nor a ticket cache has a key for its principal"
                                    : reason),
                    e);
        }
    }

    /**
     * Begins the negotiation for one connection. Each connection logs in again, so no ticket expires.
     *
     * @param principal the server's Kerberos principal, as SERVICE/HOST with or without a realm
     * @param protocol what DIGEST-MD5 calls the service
     * @param name what DIGEST-MD5 calls the server
     */
    Attempt begin(String principal, String protocol, String name) throws IOException {
        if (!isKerberos()) {
            String user = entry.options().get("username");
            String[] mechanism = {"DIGEST-MD5"};
            return new Attempt(
                    new Subject(), () -> Sasl.createSaslClient(mechanism, user, protocol, name, null, this::fill));
        }
        String[] parts = principal.split("[/@]", -1);
        if (!principal.contains("/")) {
            throw new IOException("the servers' principal " + principal + " lacks a host: it has to be SERVICE/HOST");
        }
        Subject subject = logIn();
        String own = subject.getPrincipals().iterator().next().getName();
        String[] mechanism = {"GSSAPI"};
        return new Attempt(subject, () -> Sasl.createSaslClient(mechanism, own, parts[0], parts[1], null, null));
    }

    private void fill(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(name.getDefaultName());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(
                        entry.options().getOrDefault("password", "").toCharArray());
            } else if (callback instanceof RealmCallback realm) {
                realm.setText(realm.getDefaultText());
            }
        }
    }

    AccessDenied rejectedBy(String server) {
        String what = isKerberos() ? "the principal" : "the username and the password";
        return new AccessDenied(server + " does not accept " + what + " in " + origin, null);
    }

    /** The client's side of one negotiation. */
    final class Attempt implements AutoCloseable {
        private final Subject subject;
        private final SaslClient client;

        private Attempt(Subject subject, Callable<SaslClient> create) throws AccessDenied {
            this.subject = subject;
            client = as(subject, create);
        }

        byte[] first() throws AccessDenied {
            return client.hasInitialResponse() ? respond(new byte[0]) : new byte[0];
        }

        byte[] respond(byte[] challenge) throws AccessDenied {
            byte[] token = as(subject, () -> client.evaluateChallenge(challenge));
            return token == null ? new byte[0] : token;
        }

        boolean isComplete() {
            return client.isComplete();
        }

        @Override
        public void close() throws SaslException {
            client.dispose();
        }
    }

    private <T> T as(Subject subject, Callable<T> action) throws AccessDenied {
        try {
            return Subject.callAs(subject, action);
        } catch (CompletionException e) {
            String reason = AccessDenied.reason(e);
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (String.valueOf(cause.getMessage()).contains("not found in Kerberos database")) {
                    reason = "the KDC does not know the servers' principal";
                }
            }
            throw new AccessDenied("SASL with " + origin + " has failed: " + reason, e);
        }
    }
}
