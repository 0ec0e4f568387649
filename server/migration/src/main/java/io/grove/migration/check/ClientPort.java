package io.grove.migration.check;

import io.grove.migration.config.ServerLine;
import io.grove.migration.config.Voters.Server;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.remote.ServerMonitor;
import io.grove.migration.source.StandaloneServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A plaintext client port, on which a ZooKeeper server or a member answers four-letter commands. */
public record ClientPort(InetSocketAddress address) {
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

    /** A server's port; empty if it has none. {@code isOnly} tells whether the configuration is this server's own. */
    public static Optional<ClientPort> of(Server server, ZooCfg config, boolean isOnly) {
        int port = number(server, config);
        String bound = server.clientHost().isEmpty() && isOnly ? config.get("clientPortAddress") : server.clientHost();
        String host = ServerList.address(bound).isEmpty() ? server.host() : bound;
        return port == 0 ? Optional.empty() : Optional.of(new ClientPort(new InetSocketAddress(host, port)));
    }

    private static int number(Server server, ZooCfg config) {
        String shared = config.get("clientPort");
        return server.clientPort() == 0 && shared.matches("\\d{1,5}") && Integer.parseInt(shared) <= ServerLine.PORT_MAX
                ? Integer.parseInt(shared)
                : server.clientPort();
    }

    /** The response to a four-letter command; empty if there is none. */
    String ask(String command) {
        try (Socket socket = QuorumAccess.PLAIN.connect(address, ServerMonitor.RESPONSE_MS)) {
            socket.getOutputStream().write(command.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(RESPONSE_BYTES_MAX), StandardCharsets.US_ASCII);
        } catch (IOException silent) {
            return "";
        }
    }

    /** Whether the server says that it is part of a quorum; empty if it does not answer. */
    public Optional<Boolean> isInQuorum() {
        String summary = ask("srvr");
        if (summary.contains("not currently serving") || summary.contains("Mode: read-only")) {
            return Optional.of(false);
        }
        return summary.contains("Mode: ") ? Optional.of(true) : Optional.empty();
    }

    /** Whether a member serves clients on the port. */
    boolean isServedByGrove() {
        return ask("srvr").contains(StandaloneServer.GROVE_VERSION);
    }
}
