package io.grove.server.config;

import io.grove.replication.HostPort;
import io.grove.replication.MemberId;
import io.grove.replication.PeerTls;
import io.grove.server.security.ClientAuth;
import io.grove.server.security.TlsFiles;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values of all settings of a member. Loaded once by {@link ConfigLoader} and never changed; nothing else reads
 * flags, the environment or system properties. Classes read what they need when they are created, not for each request.
 */
public final class GroveConfig {
    /**
     * ZooKeeper's default minimum session timeout. Applications such as Vault request less, and rely on the server to
     * raise it.
     */
    private static final long ZOOKEEPER_SESSION_TIMEOUT_MIN_MS = 4_000;

    private static final String ALL_ADDRESSES = "0.0.0.0";

    private final Map<String, Object> values;

    /**
     * Creates a configuration from values by key, each of its setting's type. All other settings have their defaults.
     */
    GroveConfig(Map<String, Object> values) {
        this.values = Map.copyOf(values);
    }

    /** The value of a setting. */
    @SuppressWarnings("unchecked") // The value came from this setting's parser.
    public <T> T get(Setting<T> setting) {
        Object value = values.get(setting.key());
        return value == null ? setting.defaultValue() : (T) value;
    }

    /** This member's identity and its configured members. */
    public Ensemble ensemble() {
        return new Ensemble(get(Settings.CLUSTER), new MemberId(get(Settings.MEMBER)), get(Settings.MEMBERS));
    }

    /** The address to which all ports are bound. */
    public String listenHost() {
        String given = get(Settings.LISTEN_HOST);
        if (!given.isEmpty()) {
            return given;
        }
        String own = ensemble().selfAddress().host();
        return HostPort.isLoopback(own) ? own : ALL_ADDRESSES;
    }

    /** Whether only processes on this machine can reach the ports. */
    boolean listensOnLoopback() {
        return HostPort.isLoopback(listenHost());
    }

    /** The TLS settings of the client ports; null if TLS is disabled. */
    public @Nullable Tls clientTls() {
        return TlsSettings.clients(this);
    }

    /** How the ports for other members are secured. */
    public PeerPorts peerPorts() {
        return TlsSettings.peers(this);
    }

    /** Whether there is a port for clients of ZooKeeper. */
    public boolean servesZooKeeper() {
        return get(ZooKeeperSettings.PORT) > 0 || get(ZooKeeperSettings.SECURE_PORT) > 0;
    }

    /** The minimum session timeout on the ZooKeeper ports. */
    public long zooKeeperSessionTimeoutMinMs() {
        return values.containsKey(Settings.SESSION_TIMEOUT_MIN.key())
                ? get(Settings.SESSION_TIMEOUT_MIN)
                : Math.min(ZOOKEEPER_SESSION_TIMEOUT_MIN_MS, get(Settings.SESSION_TIMEOUT_MAX));
    }

    /**
     * This member and its ensemble.
     *
     * @param cluster name of the ensemble
     * @param self id of this member
     * @param members the initial members, including this one; for a joining member, itself and some existing members.
     *     Later membership is in the log, not here
     */
    public record Ensemble(String cluster, MemberId self, List<MemberAddress> members) {
        /** Copies the list. */
        public Ensemble {
            members = List.copyOf(members);
        }

        /** This member. */
        public MemberAddress selfAddress() {
            return address(self);
        }

        /** Returns the member with this id. An unknown id is a bug in the caller. */
        public MemberAddress address(MemberId id) {
            return members.stream()
                    .filter(member -> member.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no member " + id));
        }
    }

    /**
     * The TLS settings of a port.
     * @param files the certificate and key files; the trust file is set if and only if clients may present certificates
     * @param clientAuth whether clients present a certificate
     * @param reloadMs the interval between checks for renewed files
     */
    public record Tls(TlsFiles files, ClientAuth clientAuth, long reloadMs) {}

    /**
     * The TLS settings for traffic between members.
     * @param mode whether TLS is used
     * @param files the certificate, key and CA files; null only if TLS is off
     * @param reloadMs the interval between checks for renewed files
     */
    public record PeerPorts(PeerTls.Mode mode, @Nullable TlsFiles files, long reloadMs) {}
}
