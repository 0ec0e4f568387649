package io.grove.migration.check;

import io.grove.migration.config.JvmFlags;
import io.grove.migration.config.ZooSettings;
import io.grove.migration.tree.Remarks;
import io.grove.server.config.SaslSettings;
import io.grove.server.config.Setting;
import io.grove.server.config.Settings;
import io.grove.server.config.TlsSettings;
import io.grove.server.config.ZooKeeperSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Translates ZooKeeper's settings for TLS and authentication. No password or digest gets into the advice. */
public final class SecurityTranslation {
    private static final Pattern BUILT_IN =
            Pattern.compile("org\\.apache\\.zookeeper\\.server\\.auth\\.(SASL|X509|IP|Digest)AuthenticationProvider");
    private static final Pattern JVM_SECURITY =
            Pattern.compile("-D(javax?\\.security|javax\\.net\\.ssl|jdk\\.tls|sun\\.security)\\.[\\w.]+");
    private static final String PASSWORD_DIRECTORY = "/etc/grove/";

    private final ZooSettings zoo;
    private final MoveAdvice advice;

    public SecurityTranslation(ZooSettings zoo, MoveAdvice advice) {
        this.zoo = zoo;
        this.advice = advice;
    }

    public void translate(JvmFlags flags) throws IOException {
        jvmSecurity(flags);
        clientTls();
        peerTls();
        digests();
        boolean hasJaasFile = zoo.has("java.security.auth.login.config");
        sasl();
        Map<String, String> providers = zoo.takeAll("authProvider\\..+");
        providers.forEach((name, provider) -> {
            if (!BUILT_IN.matcher(provider).matches()) {
                advice.decide(name
                        + " has no equivalent: members do not load ZooKeeper's providers, so clients cannot"
                        + " authenticate with its scheme");
            }
        });
        if (zoo.take("ssl.authProvider")
                .filter(scheme -> !scheme.equals("x509"))
                .isPresent()) {
            advice.decide("ssl.authProvider has no equivalent: a certificate always authenticates an x509 identity");
        }
        boolean needsSasl = zoo.takeSwitch("sessionRequireClientSASLAuth");
        boolean hasSasl = providers.values().stream().anyMatch(name -> name.endsWith(".SASLAuthenticationProvider"));
        if ((hasSasl || needsSasl) && !hasJaasFile) {
            advice.decide(
                    "the server is set up for SASL, but no flag names its JAAS file, without which no client can log"
                            + " in: pass -Djava.security.auth.login.config with --jvm-flags");
        }
        boolean needsAny = zoo.takeSwitch("enforce.auth.enabled");
        String schemes = zoo.take("enforce.auth.schemes").orElse("");
        if (needsAny && !needsSasl && schemes.matches(".*\\b(digest|ip)\\b.*")) {
            advice.decide(
                    "enforce.auth.schemes has no equivalent: authentication.required rejects clients that have only an"
                            + " IP address, or a digest identity without a role");
        }
        if (needsSasl || needsAny) {
            advice.remark("authentication.required accepts any of SASL, a certificate, a token or a user's secret");
            advice.step("authentication.required applies to administrators, too. " + Remarks.SUPERUSER);
            advice.set(
                    Settings.AUTHENTICATION_REQUIRED,
                    true,
                    needsSasl ? "sessionRequireClientSASLAuth" : "enforce.auth.enabled");
        } else if (advice.value(TlsSettings.CLIENT_TLS_CLIENT_AUTH).equals("required")
                && !advice.value(ZooKeeperSettings.PORT).isEmpty()) {
            advice.set(Settings.AUTHENTICATION_REQUIRED, false, "clientPort admits clients without a certificate");
        }
    }

    /** Reports the flags that change TLS or Kerberos in the JVM itself, and so are not settings of ZooKeeper. */
    private void jvmSecurity(JvmFlags flags) {
        List<String> names = flags.names().stream()
                .filter(JVM_SECURITY.asMatchPredicate())
                .filter(flag -> !ZooSettings.isRelevant(flag.substring("-D".length())))
                .toList();
        if (!names.isEmpty()) {
            advice.step("these flags change the JVM's security, so add those that members need to GROVE_JAVA_OPTS: "
                    + String.join(", ", names));
        }
        if (zoo.takeSwitch("fips-mode")) {
            advice.step("fips-mode: members have no FIPS mode, so check their TLS and SASL against your requirements");
        }
    }

    private void clientTls() throws IOException {
        Optional<String> port = zoo.take("secureClientPort");
        boolean isHttps = zoo.takeSwitch("admin.forceHttps");
        if (port.isEmpty()
                || !store(
                        "ssl.keyStore",
                        TlsSettings.CLIENT_TLS_KEY_PASSWORD_FILE,
                        List.of(TlsSettings.CLIENT_TLS_CERTIFICATE_FILE, TlsSettings.CLIENT_TLS_KEY_FILE))) {
            if (isHttps) {
                advice.decide(
                        "admin.forceHttps: admin.tls needs a client.tls certificate, which also secures the gRPC port");
            }
            return;
        }
        advice.set(ZooKeeperSettings.SECURE_PORT, port.get(), "secureClientPort");
        if (isHttps) {
            advice.set(Settings.ADMIN_TLS, true, "admin.forceHttps");
        }
        String asked = zoo.take("ssl.clientAuth").orElse("need").toLowerCase(Locale.ROOT);
        advice.step("with client.tls the gRPC port accepts only TLS, so commands such as 'grove move' need --tls-ca"
                + (asked.equals("none") || asked.equals("want")
                        ? ""
                        : ", and a client certificate (--tls-cert, --tls-key) because ssl.clientAuth is need"));
        if (!asked.equals("none")
                && store(
                        "ssl.trustStore",
                        TlsSettings.CLIENT_TLS_TRUST_PASSWORD_FILE,
                        List.of(TlsSettings.CLIENT_TLS_TRUST_FILE))) {
            advice.set(
                    TlsSettings.CLIENT_TLS_CLIENT_AUTH,
                    asked.equals("want") ? "optional" : "required",
                    "ssl.clientAuth");
        }
    }

    private void peerTls() throws IOException {
        boolean hasSasl = zoo.takeSwitch("quorum.auth.enableSasl");
        if (!zoo.takeSwitch("sslQuorum")) {
            if (hasSasl) {
                advice.decide("quorum.auth.enableSasl has no equivalent: members authenticate each other with mTLS, see"
                        + " peer.tls.mode");
            }
            return;
        }
        if (store(
                        "ssl.quorum.keyStore",
                        TlsSettings.PEER_TLS_KEY_PASSWORD_FILE,
                        List.of(TlsSettings.PEER_TLS_CERTIFICATE_FILE, TlsSettings.PEER_TLS_KEY_FILE))
                && store(
                        "ssl.quorum.trustStore",
                        TlsSettings.PEER_TLS_TRUST_PASSWORD_FILE,
                        List.of(TlsSettings.PEER_TLS_TRUST_FILE))) {
            advice.set(TlsSettings.PEER_TLS_MODE, "required", "sslQuorum");
            advice.step("sslQuorum: make sure that each certificate has its member's host as a subject alternative name"
                    + " ('grove certs show'), and allows both serverAuth and clientAuth; the common name is ignored");
        }
        if (zoo.take("ssl.quorum.hostnameVerification")
                .filter("false"::equalsIgnoreCase)
                .isPresent()) {
            advice.decide("ssl.quorum.hostnameVerification has no equivalent: members always compare the host with the"
                    + " certificate");
        }
    }

    /**
     * Translates a key or trust store, which members read unchanged in JKS, PKCS #12 or PEM. Returns whether one is
     * configured.
     */
    private boolean store(String name, Setting<?> password, List<Setting<?>> files) throws IOException {
        Optional<String> location = zoo.take(name + ".location");
        if (location.isEmpty()) {
            advice.decide(name + ".location is missing, and members have no default: set "
                    + files.getFirst().key());
            return false;
        }
        for (Setting<?> file : files) {
            advice.set(file, zoo.path(location.get()), name);
        }
        String type = zoo.take(name + ".type").orElse(location.get()).toUpperCase(Locale.ROOT);
        if (type.endsWith("BCFKS")) {
            advice.decide(name + " is in BCFKS, which members do not read: convert it to PKCS #12 with its provider");
        }
        Optional<String> passwordFile = zoo.take(name + ".passwordPath");
        boolean hasPassword = zoo.take(name + ".password").isPresent();
        if (passwordFile.isPresent()) {
            advice.set(password, zoo.path(passwordFile.get()), name);
        } else if (hasPassword) {
            String file = PASSWORD_DIRECTORY + name + ".password";
            advice.set(password, file, name);
            advice.step("write the value of " + name + ".password into " + file + ", which only the member may read");
        }
        return true;
    }

    private void digests() {
        zoo.take("DigestAuthenticationProvider.digestAlg")
                .ifPresent(
                        hash -> advice.set(Settings.DIGEST_ALGORITHM, hash, "DigestAuthenticationProvider.digestAlg"));
        if (zoo.take("DigestAuthenticationProvider.superDigest").isPresent()) {
            advice.step("add super.digest with the value of DigestAuthenticationProvider.superDigest,"
                    + " which is a secret and not shown");
        }
        if (zoo.take("DigestAuthenticationProvider.enabled")
                .filter("false"::equalsIgnoreCase)
                .isPresent()) {
            advice.decide("DigestAuthenticationProvider.enabled has no equivalent: digest is always enabled");
        }
    }

    private void sasl() throws IOException {
        Optional<String> file = zoo.take("java.security.auth.login.config");
        if (file.isPresent()) {
            // Strips the leading "=" of -Djava.security.auth.login.config==FILE, which only makes FILE the JVM's sole
            // JAAS file.
            advice.set(
                    SaslSettings.JAAS_FILE,
                    zoo.path(file.get().replaceFirst("^=?(file:)?", "")),
                    "java.security.auth.login.config");
        }
        zoo.take("sasl.serverconfig")
                .ifPresent(name -> advice.set(SaslSettings.JAAS_SECTION, name, "sasl.serverconfig"));
        List<String> superusers =
                new ArrayList<>(zoo.takeAll("superUser(\\..+)?").values());
        if (zoo.take("SASLAuthenticationProvider.superPassword").isPresent()) {
            superusers.add("super");
            advice.step("add user_super with the value of SASLAuthenticationProvider.superPassword to the JAAS file");
        }
        if (!superusers.isEmpty()) {
            advice.set(SaslSettings.SUPERUSERS, String.join(",", superusers), "superUser");
        }
        if (zoo.takeSwitch("kerberos.removeHostFromPrincipal")) {
            advice.set(SaslSettings.REMOVE_HOST, true, "kerberos.removeHostFromPrincipal");
        }
        if (zoo.takeSwitch("kerberos.removeRealmFromPrincipal")) {
            advice.set(SaslSettings.REMOVE_REALM, true, "kerberos.removeRealmFromPrincipal");
        }
        zoo.take("security.auth_to_local")
                .ifPresent(rules ->
                        advice.set(SaslSettings.RULES, rules.replaceAll("\\s+", " "), "security.auth_to_local"));
        zoo.take("java.security.krb5.conf")
                .ifPresent(path -> advice.step("give members GROVE_JAVA_OPTS=-Djava.security.krb5.conf=" + path));
    }
}
