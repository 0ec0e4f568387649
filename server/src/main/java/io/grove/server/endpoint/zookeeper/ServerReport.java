package io.grove.server.endpoint.zookeeper;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports this member's status in ZooKeeper's formats. Thread-safe. */
final class ServerReport {
    private final EndpointServices services;
    private final Connections connections;
    private final ServerFigures figures;

    ServerReport(EndpointServices services, Connections connections) {
        this.services = services;
        this.figures = new ServerFigures(services, connections);
        this.connections = connections;
    }

    String summary() {
        return summaryWith("");
    }

    /** The summary, including the given list of client connections. */
    String summaryWith(String clients) {
        Traffic traffic = connections.traffic();
        MachineState state = services.core().state();
        return "Zookeeper version: " + ServerFigures.VERSION + "\n"
                + (clients.isEmpty() ? "" : "Clients:\n" + clients)
                + "Latency min/avg/max: " + traffic.latencyMinMs() + "/"
                + traffic.latencyMeanMs() + "/" + traffic.latencyMaxMs() + "\n"
                + "Received: " + traffic.received() + "\n"
                + "Sent: " + traffic.sent() + "\n"
                + "Connections: " + connections.rows().size() + "\n"
                + "Outstanding: " + services.core().counts().requestsInFlight() + "\n"
                + "Zxid: 0x" + Long.toHexString(state.zxid()) + "\n"
                + "Mode: " + figures.mode() + "\n"
                + "Node count: " + state.tree().znodeCount() + "\n";
    }

    /** All metrics, one per line. */
    String metrics() {
        return figures.all().entrySet().stream()
                .map(figure -> "zk_" + figure.getKey() + "\t" + figure.getValue() + "\n")
                .collect(Collectors.joining());
    }

    String configuration() {
        GroveConfig config = services.config();
        return "clientPort=" + config.get(ZooKeeperSettings.PORT) + "\n"
                + "dataDir=" + config.get(Settings.DATA) + "\n"
                + "tickTime=" + config.get(Settings.TICK) + "\n"
                + "maxClientCnxns=" + config.get(Settings.CONNECTIONS_PER_ADDRESS_MAX) + "\n"
                + "minSessionTimeout=" + config.zooKeeperSessionTimeoutMinMs() + "\n"
                + "maxSessionTimeout=" + config.get(Settings.SESSION_TIMEOUT_MAX) + "\n"
                + "serverId="
                + ServerNumbers.of(
                        services.members().describe().membership(),
                        config.ensemble().self().value())
                + "\n";
    }

    String directorySizes() {
        long bytes = bytes(services.config().get(Settings.DATA).toFile());
        return "datadir_size: " + bytes + "\nlogdir_size: " + bytes + "\n";
    }

    /** A file that is renamed or deleted meanwhile counts as empty. */
    private static long bytes(File file) {
        File[] content = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        return file.length()
                + (content == null
                        ? 0
                        : Stream.of(content).mapToLong(ServerReport::bytes).sum());
    }

    String environment() {
        RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return "Environment:\n"
                + "zookeeper.version=" + ServerFigures.VERSION + "\n"
                + "java.version=" + Runtime.version() + "\n"
                + "java.vendor=" + runtime.getVmVendor() + "\n"
                + "os.name=" + system.getName() + "\n"
                + "os.arch=" + system.getArch() + "\n"
                + "os.version=" + system.getVersion() + "\n";
    }

    String reset() {
        connections.traffic().reset();
        return "Server stats reset.\n";
    }
}
