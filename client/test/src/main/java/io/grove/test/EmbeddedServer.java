package io.grove.test;

import io.grove.Grove;
import io.grove.api.internal.net.FreePorts;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.MemberAddress;
import io.grove.client.MemberClient;
import io.grove.server.GroveServer;
import io.grove.server.ServerStartException;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The server of one member, which keeps its ports and data when it is stopped. Not thread-safe. */
final class EmbeddedServer {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final String id;
    private final Path data;
    private final int[] ports = {FreePorts.next(), FreePorts.next(), FreePorts.next()};
    private @Nullable GroveServer server;

    EmbeddedServer(String id, Path directory) {
        this.id = id;
        this.data = directory.resolve(id);
    }

    String id() {
        return id;
    }

    String address() {
        return "127.0.0.1:" + ports[0];
    }

    boolean isRunning() {
        return server != null;
    }

    /** Starts the server as one of these members, without waiting for a leader. */
    void start(List<EmbeddedServer> members) {
        try {
            GroveServer starting =
                    new GroveServer(ConfigLoader.load(flags(members), Map.of()).config(), end -> {});
            starting.start();
            server = starting;
        } catch (ConfigException | ServerStartException e) {
            throw new IllegalStateException("member " + id + " did not start: " + e.getMessage(), e);
        }
    }

    private List<String> flags(List<EmbeddedServer> members) {
        // A single member elects itself immediately. Several members must not mistake a busy JVM for a dead leader.
        boolean isAlone = members.size() == 1;
        return List.of(
                "--cluster=test",
                "--member=" + id,
                "--members=" + members.stream().map(EmbeddedServer::entry).collect(Collectors.joining(",")),
                "--data=" + data,
                "--bootstrap=true",
                "--listen.host=127.0.0.1",
                "--admin.port=0",
                "--development=true",
                "--super.digest=" + Clients.SUPERUSER_DIGEST,
                "--session.timeout.min=500ms",
                "--tick=50ms",
                "--election.timeout.min=" + (isAlone ? "50ms" : "1s"),
                "--election.timeout.max=" + (isAlone ? "400ms" : "2s"),
                "--container.empty.max=100ms");
    }

    private String entry() {
        return id + "=" + address() + ":" + ports[1] + ":" + ports[2];
    }

    /** Waits until the server opens a session, which requires a leader and all earlier writes. */
    void awaitService() {
        try (GroveClient client = Grove.connect(ClientConfig.of(address()).withRequestTimeout(TIMEOUT))) {
            client.connectedInTime().join();
        }
    }

    /** The id of the leader that this member knows; empty during an election. */
    String leader() {
        try (MemberClient member = Grove.member(MemberAddress.parse(address()), TIMEOUT)) {
            return member.status().join().raft().leader();
        }
    }

    /** Stops the server, if it is running. */
    void stop() {
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
