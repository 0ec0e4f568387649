package io.grove.server.config;

import io.grove.replication.PeerTls;
import io.grove.server.security.ClientAuth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A port of this member that anyone who can reach it can use without authentication.
 * @param name the port's name in the configuration
 * @param port the port number
 * @param protection what still limits its use
 */
public record OpenPort(String name, int port, Protection protection) {
    /** What limits the use of an open port, the weakest first. */
    public enum Protection {
        /** Nothing. */
        NONE,
        /** The traffic is encrypted. */
        ENCRYPTION,
        /** The port shows data about the member, and changes nothing. */
        READ_ONLY,
        /** Only processes on this machine reach it. */
        LOOPBACK;

        /** The name shown to users. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * The open ports of a member.
     *
     * @param adminPort the port of metrics and probes, which the system may have chosen
     */
    public static List<OpenPort> of(GroveConfig config, int adminPort) {
        MemberAddress self = config.ensemble().selfAddress();
        GroveConfig.Tls tls = config.clientTls();
        boolean isLocal = config.listensOnLoopback();
        List<OpenPort> open = new ArrayList<>();
        if (tls == null) {
            open.add(new OpenPort("client", self.clientPort(), Protection.NONE));
        } else if (tls.clientAuth() != ClientAuth.REQUIRED) {
            open.add(new OpenPort("client", self.clientPort(), Protection.ENCRYPTION));
            open.add(
                    new OpenPort("zookeeper.secure", config.get(ZooKeeperSettings.SECURE_PORT), Protection.ENCRYPTION));
        }
        open.add(new OpenPort("zookeeper", config.get(ZooKeeperSettings.PORT), Protection.NONE));
        // The console is listed even with mutual TLS, because browsers without a certificate can log in.
        open.add(new OpenPort(
                "console", config.get(Settings.CONSOLE_PORT), tls == null ? Protection.NONE : Protection.ENCRYPTION));
        if (config.peerPorts().mode() != PeerTls.Mode.REQUIRED) {
            open.add(new OpenPort("peer", self.peerPort(), Protection.NONE));
            open.add(new OpenPort("raft", self.raftPort(), Protection.NONE));
        }
        if (config.get(Settings.ADMIN_PASSWORD).isEmpty()) {
            open.add(new OpenPort("admin", adminPort, Protection.READ_ONLY));
        }
        return open.stream()
                .filter(each -> each.port > 0)
                .map(each -> isLocal ? new OpenPort(each.name, each.port, Protection.LOOPBACK) : each)
                .toList();
    }

    /** Formats the port for the log. */
    @Override
    public String toString() {
        return "port=" + port + " for=" + name + " protection=" + protection.text();
    }
}
