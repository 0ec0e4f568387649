package io.grove.server.config;

import static io.grove.server.config.ValueForms.choice;
import static io.grove.server.config.ValueForms.duration;
import static io.grove.server.config.ValueForms.file;

import io.grove.replication.PeerTls;
import io.grove.server.config.GroveConfig.PeerPorts;
import io.grove.server.config.GroveConfig.Tls;
import io.grove.server.security.ClientAuth;
import io.grove.server.security.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The TLS settings, and the constraints between them. */
public final class TlsSettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Optional<Path>> CLIENT_TLS_CERTIFICATE_FILE = ROWS.add(file(
            "client.tls.certificate.file",
            "The certificate chain presented to clients, in [any supported"
                    + " format](../operate/tls.md#file-formats). If set, the client port accepts only TLS."));
    public static final Setting<Optional<Path>> CLIENT_TLS_KEY_FILE =
            ROWS.add(file("client.tls.key.file", "The certificate's private key. It may be the same file."));
    public static final Setting<Optional<Path>> CLIENT_TLS_KEY_PASSWORD_FILE = ROWS.add(file(
            "client.tls.key.password.file",
            "File with the key's password, if the key is encrypted or in a key store."));
    public static final Setting<Optional<Path>> CLIENT_TLS_TRUST_FILE =
            ROWS.add(file("client.tls.trust.file", "The CA certificates for verifying client certificates."));
    public static final Setting<Optional<Path>> CLIENT_TLS_TRUST_PASSWORD_FILE =
            ROWS.add(file("client.tls.trust.password.file", "File with the trust store's password, if it needs one."));
    public static final Setting<ClientAuth> CLIENT_TLS_CLIENT_AUTH = ROWS.add(choice(
            "client.tls.client.auth",
            ClientAuth.NONE,
            "Whether clients present a certificate (mTLS), which becomes one of their identities. `required`"
                    + " rejects clients without one."));
    public static final Setting<Long> CLIENT_TLS_RELOAD_INTERVAL = ROWS.add(duration(
            "client.tls.reload.interval",
            "10s",
            100,
            3_600_000,
            "How often all TLS files are checked for changes; SIGHUP checks immediately. New connections use"
                    + " the new files."));

    public static final Setting<PeerTls.Mode> PEER_TLS_MODE = ROWS.add(choice(
            "peer.tls.mode",
            PeerTls.Mode.OFF,
            "mTLS on the peer and Raft ports. `accept`: TLS with members that support it, plaintext with"
                    + " others. `required`: TLS only. A running ensemble [switches through"
                    + " `accept`](../operate/tls.md#tls-between-members). A member that [protects its client"
                    + " port](../operate/security.md#the-peer-and-raft-ports) must set it."));
    public static final Setting<Optional<Path>> PEER_TLS_CERTIFICATE_FILE = ROWS.add(file(
            "peer.tls.certificate.file",
            "The certificate chain presented to other members. It must name the member's host as in `members`."
                    + " Empty: `client.tls.certificate.file`."));
    public static final Setting<Optional<Path>> PEER_TLS_KEY_FILE =
            ROWS.add(file("peer.tls.key.file", "The certificate's private key. Empty: `client.tls.key.file`."));
    public static final Setting<Optional<Path>> PEER_TLS_KEY_PASSWORD_FILE = ROWS.add(
            file("peer.tls.key.password.file", "File with the key's password. Empty: `client.tls.key.password.file`."));
    public static final Setting<Optional<Path>> PEER_TLS_TRUST_FILE = ROWS.add(
            file("peer.tls.trust.file", "The CA certificates for verifying members. Empty: `client.tls.trust.file`."));
    public static final Setting<Optional<Path>> PEER_TLS_TRUST_PASSWORD_FILE = ROWS.add(file(
            "peer.tls.trust.password.file",
            "File with the trust store's password. Empty: `client.tls.trust.password.file`."));

    private TlsSettings() {}

    /** Checks the TLS settings that depend on each other. Whether the files are readable is checked at startup. */
    static void check(GroveConfig config, Values values) {
        boolean hasCertificate = config.get(CLIENT_TLS_CERTIFICATE_FILE).isPresent();
        boolean hasKey = clientKey(config) != null;
        boolean hasTrust = config.get(CLIENT_TLS_TRUST_FILE).isPresent();
        boolean asksClients = config.get(CLIENT_TLS_CLIENT_AUTH) != ClientAuth.NONE;
        if (config.get(ZooKeeperSettings.SECURE_PORT) != 0 && !hasCertificate) {
            values.reject(ZooKeeperSettings.SECURE_PORT, "0, unless client.tls.certificate.file is given");
        }
        if (config.get(Settings.ADMIN_TLS) && !hasCertificate) {
            values.reject(Settings.ADMIN_TLS, "false, unless client.tls.certificate.file is given");
        }
        if (hasCertificate && !hasKey) {
            values.reject(CLIENT_TLS_CERTIFICATE_FILE, "empty, unless client.tls.key.file is given");
        }
        if (hasKey && !hasCertificate) {
            values.reject(CLIENT_TLS_KEY_FILE, "empty, unless client.tls.certificate.file is given");
        }
        if (hasTrust && !asksClients) {
            values.reject(CLIENT_TLS_TRUST_FILE, "empty, because client.tls.client.auth is none");
        }
        if (asksClients && !hasCertificate) {
            values.reject(CLIENT_TLS_CLIENT_AUTH, "none, unless client.tls.certificate.file is given");
        } else if (asksClients && !hasTrust) {
            values.reject(CLIENT_TLS_CLIENT_AUTH, "none, unless client.tls.trust.file is given");
        }
        if (config.get(PEER_TLS_CERTIFICATE_FILE).isPresent() != (peerKey(config) != null)) {
            values.reject(PEER_TLS_CERTIFICATE_FILE, "a file if and only if peer.tls.key.file is given");
        }
        if (!hasKey && config.get(CLIENT_TLS_KEY_PASSWORD_FILE).isPresent()) {
            values.reject(CLIENT_TLS_KEY_PASSWORD_FILE, "empty, unless client.tls.certificate.file is given");
        }
        if (config.get(PEER_TLS_MODE) != PeerTls.Mode.OFF && peerFiles(config) == null) {
            values.reject(
                    PEER_TLS_MODE, "off, unless certificate, key and trust file of peer.tls or client.tls are given");
        }
    }

    /** How the client port is encrypted; null when it is not. */
    static @Nullable Tls clients(GroveConfig config) {
        Path certificate = config.get(CLIENT_TLS_CERTIFICATE_FILE).orElse(null);
        Path key = clientKey(config);
        if (certificate == null || key == null) {
            return null;
        }
        Path trust = config.get(CLIENT_TLS_TRUST_FILE).orElse(null);
        return new Tls(
                new TlsFiles(
                        certificate,
                        key,
                        trust,
                        config.get(CLIENT_TLS_KEY_PASSWORD_FILE).orElse(null),
                        config.get(CLIENT_TLS_TRUST_PASSWORD_FILE).orElse(null)),
                config.get(CLIENT_TLS_CLIENT_AUTH),
                config.get(CLIENT_TLS_RELOAD_INTERVAL));
    }

    /** The TLS settings for traffic between members. */
    static PeerPorts peers(GroveConfig config) {
        return new PeerPorts(config.get(PEER_TLS_MODE), peerFiles(config), config.get(CLIENT_TLS_RELOAD_INTERVAL));
    }

    private static @Nullable TlsFiles peerFiles(GroveConfig config) {
        Path certificate = either(config, PEER_TLS_CERTIFICATE_FILE, CLIENT_TLS_CERTIFICATE_FILE);
        Path key = peerKey(config) == null ? clientKey(config) : peerKey(config);
        Path trust = either(config, PEER_TLS_TRUST_FILE, CLIENT_TLS_TRUST_FILE);
        return certificate == null || key == null || trust == null
                ? null
                : new TlsFiles(
                        certificate,
                        key,
                        trust,
                        either(config, PEER_TLS_KEY_PASSWORD_FILE, CLIENT_TLS_KEY_PASSWORD_FILE),
                        either(config, PEER_TLS_TRUST_PASSWORD_FILE, CLIENT_TLS_TRUST_PASSWORD_FILE));
    }

    /** A certificate file with a password but no key file is a key store. */
    private static @Nullable Path clientKey(GroveConfig config) {
        return config.get(CLIENT_TLS_KEY_PASSWORD_FILE).isPresent()
                ? either(config, CLIENT_TLS_KEY_FILE, CLIENT_TLS_CERTIFICATE_FILE)
                : config.get(CLIENT_TLS_KEY_FILE).orElse(null);
    }

    private static @Nullable Path peerKey(GroveConfig config) {
        return config.get(PEER_TLS_KEY_PASSWORD_FILE).isPresent()
                ? either(config, PEER_TLS_KEY_FILE, PEER_TLS_CERTIFICATE_FILE)
                : config.get(PEER_TLS_KEY_FILE).orElse(null);
    }

    private static @Nullable Path either(
            GroveConfig config, Setting<Optional<Path>> first, Setting<Optional<Path>> otherwise) {
        return config.get(first).or(() -> config.get(otherwise)).orElse(null);
    }
}
