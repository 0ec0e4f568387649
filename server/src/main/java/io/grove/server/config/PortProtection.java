package io.grove.server.config;

import io.grove.server.security.ClientAuth;
import java.util.Optional;

/**
 * Rejects settings with which another port would bypass the protection of the client port, unless the operator has
 * chosen that explicitly, or only this machine reaches the ports.
 *
 * <p>The console and the secure ZooKeeper port need no check, because they use the client port's TLS and access checks.
 * Neither does the admin port, which is read-only and has no znode data.
 */
final class PortProtection {
    private PortProtection() {}

    /** Checks a configuration that is otherwise valid. */
    static void check(GroveConfig config, Values values) {
        if (!config.listensOnLoopback()) {
            checkMemberPorts(config, values);
            checkZooKeeperPort(config, values);
        }
    }

    private static void checkMemberPorts(GroveConfig config, Values values) {
        if (values.isGiven(TlsSettings.PEER_TLS_MODE)) {
            return;
        }
        protectingSetting(config)
                .ifPresent(setting -> values.problem("peer.tls.mode is missing: " + setting.key()
                        + " protects the client port, but anyone who reaches the peer and Raft ports on "
                        + config.listenHost() + " could read and change all data; set peer.tls.mode=required, in a"
                        + " running ensemble first accept (docs/operate/tls.md, \"TLS between members\"), or"
                        + " peer.tls.mode=off if a firewall admits only members to these ports"));
    }

    /**
     * A setting that restricts or encrypts the client port. Settings that only add a way to log in, such as
     * {@code super.digest}, keep nobody out.
     */
    private static Optional<Setting<?>> protectingSetting(GroveConfig config) {
        if (config.get(Settings.AUTHENTICATION_REQUIRED)) {
            return Optional.of(Settings.AUTHENTICATION_REQUIRED);
        }
        if (config.clientTls() != null) {
            return Optional.of(TlsSettings.CLIENT_TLS_CERTIFICATE_FILE);
        }
        if (!config.get(Settings.BOOTSTRAP_CLOSED_PATH).isEmpty()) {
            return Optional.of(Settings.BOOTSTRAP_CLOSED_PATH);
        }
        return Optional.empty();
    }

    /** The plaintext ZooKeeper port enforces {@code authentication.required}, but cannot ask for a certificate. */
    private static void checkZooKeeperPort(GroveConfig config, Values values) {
        if (config.get(ZooKeeperSettings.PORT) != 0
                && config.get(TlsSettings.CLIENT_TLS_CLIENT_AUTH) == ClientAuth.REQUIRED
                && !values.isGiven(Settings.AUTHENTICATION_REQUIRED)) {
            values.problem("authentication.required is missing: client.tls.client.auth=required protects the client"
                    + " port, but zookeeper.port would admit clients without a certificate; use zookeeper.secure.port"
                    + " instead, or set authentication.required to true, or to false to admit anonymous clients there");
        }
    }
}
