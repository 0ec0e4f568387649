package io.grove.deploy.cli;

import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.command.FeatureLevel;
import io.grove.deploy.system.Relay;
import io.grove.server.GroveServer;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.testing.TestAuthority;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * In-process members that read their settings and certificates from files. Each link to another member's port has a
 * separate relay, so that a test can break any file and any link.
 */
final class BreakableEnsemble implements AutoCloseable {
    enum Port {
        PEER,
        RAFT
    }

    /**
     * The link from one member to one port of another. If both are the same member, it denotes the port on which that
     * member listens, without a relay.
     */
    record MemberLink(String from, String to, Port port) {}

    private final Path directory;
    private final List<String> ids;
    private final Map<String, Integer> clientPorts = new HashMap<>();
    private final Map<MemberLink, Integer> ports = new HashMap<>();
    private final Map<MemberLink, Relay> relays = new HashMap<>();
    private final Map<String, GroveServer> running = new TreeMap<>();

    BreakableEnsemble(Path directory, int size) {
        this.directory = directory;
        this.ids = IntStream.rangeClosed(1, size).mapToObj(n -> "m" + n).toList();
    }

    /** Writes all files, starts all members, and waits until each accepts writes. */
    void startAll() throws Exception {
        for (String from : ids) {
            clientPorts.put(from, FreePorts.next());
            for (String to : ids) {
                for (Port port : Port.values()) {
                    ports.put(new MemberLink(from, to, port), FreePorts.next());
                }
            }
        }
        for (MemberLink link : ports.keySet()) {
            if (!link.from().equals(link.to())) {
                connect(link);
            }
        }
        TestAuthority authority = TestAuthority.of("ca");
        for (String id : ids) {
            authority.write(Files.createDirectories(home(id)), "peer", authority.issue("CN=" + id));
            Files.writeString(file(id, "jaas.conf"), "Server { a.DigestLoginModule required user_ann=\"pw\"; };");
            Files.writeString(settingsFile(id), settings(id));
            start(id);
        }
        awaitHealth();
        grove().ok("create", "/more-than-the-lowest-state-limit", "x".repeat(100_000));
    }

    private String settings(String id) {
        return String.join(
                "\n",
                "cluster=test",
                "member=" + id,
                "members=" + ids.stream().map(to -> entry(id, to)).collect(Collectors.joining(",")),
                "data=" + file(id, "data"),
                "listen.host=127.0.0.1",
                "bootstrap=true",
                "admin.port=0",
                "zookeeper.port=" + FreePorts.next(),
                "sasl.jaas.file=" + file(id, "jaas.conf"),
                // Prevents certificate reloads: a reload would activate a broken certificate, which would stay in use
                // after its file is repaired.
                "client.tls.reload.interval=1h",
                "peer.tls.mode=required",
                "peer.tls.certificate.file=" + file(id, "peer.crt"),
                "peer.tls.key.file=" + file(id, "peer.key"),
                "peer.tls.trust.file=" + file(id, "peer-ca.crt"),
                "");
    }

    /** The entry for member {@code to} in the {@code members} setting of member {@code from}. */
    String entry(String from, String to) {
        return to + "=127.0.0.1:" + clientPorts.get(to) + ":" + ports.get(new MemberLink(from, to, Port.PEER)) + ":"
                + ports.get(new MemberLink(from, to, Port.RAFT));
    }

    List<String> ids() {
        return ids;
    }

    Path home(String id) {
        return directory.resolve(id);
    }

    Path file(String id, String name) {
        return home(id).resolve(name);
    }

    Path settingsFile(String id) {
        return file(id, "grove.properties");
    }

    /** Starts a member from its files, as a restart of its process would. */
    void start(String id) throws Exception {
        List<String> arguments = List.of("--config=" + settingsFile(id));
        GroveConfig config = ConfigLoader.load(arguments).config();
        GroveServer server =
                new GroveServer(config, ConfigLoader.source(arguments, config), end -> {}, FeatureLevel.KNOWN);
        server.start();
        running.put(id, server);
    }

    void stop(String id) {
        running.remove(id).close();
    }

    InetSocketAddress address(MemberLink link) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(link));
    }

    /** Closes a link's connections, and rejects new ones. */
    void cut(MemberLink link) throws IOException {
        relays.remove(link).close();
    }

    void connect(MemberLink link) throws IOException {
        relays.put(link, new Relay(address(link), address(new MemberLink(link.to(), link.to(), link.port()))));
    }

    /** Commands for the whole ensemble. */
    Commands grove() {
        return Commands.at(ids.stream().map(this::clientAddress).collect(Collectors.joining(",")));
    }

    private String clientAddress(String id) {
        return "127.0.0.1:" + clientPorts.get(id);
    }

    private boolean acceptsWrite(String id) {
        Commands member = new Commands(List.of("--timeout=3s", "--servers=" + clientAddress(id)));
        return running.get(id).isReady() && member.run("set", "/", id).exitCode() == 0;
    }

    /** Waits until one of these members accepts a write. */
    void awaitWrite(Collection<String> members) {
        await("a write at one of " + members)
                .atMost(TestEnsemble.LONG)
                .until(() -> members.stream().anyMatch(this::acceptsWrite));
    }

    /** Waits until every member accepts writes. */
    void awaitHealth() {
        await("writes at all members")
                .atMost(TestEnsemble.LONG)
                .until(() -> ids.stream().allMatch(this::acceptsWrite));
    }

    String leader() {
        return grove().ok("members", "list")
                .lines()
                .filter(line -> line.contains(" leader"))
                .map(line -> line.split(" ", 2)[0])
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() throws IOException {
        running.values().forEach(GroveServer::close);
        for (Relay relay : relays.values()) {
            relay.close();
        }
    }
}
