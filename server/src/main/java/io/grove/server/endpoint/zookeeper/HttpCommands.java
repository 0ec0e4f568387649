package io.grove.server.endpoint.zookeeper;

import static java.util.Map.entry;

import com.google.protobuf.ByteString;
import io.grove.api.internal.text.JsonText;
import io.grove.replication.Leadership;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.http.HttpReply;
import io.grove.tree.SessionId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper's HTTP commands, {@code /commands/...}, with the same names and the same JSON. Thread-safe; some commands
 * scan all connections.
 */
final class HttpCommands {
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** Maps short command names to long names. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            entry("srvr", "server_stats"),
            entry("stat", "stats"),
            entry("mntr", "monitor"),
            entry("lead", "leader"),
            entry("conf", "configuration"),
            entry("config", "configuration"),
            entry("cons", "connections"),
            entry("isro", "is_read_only"));

    private final EndpointServices services;
    private final Connections connections;
    private final ServerFigures figures;
    /** The commands that are available only while the member is serving. */
    private final Map<String, Supplier<Map<String, Object>>> commands;

    HttpCommands(EndpointServices services, Connections connections) {
        this.services = services;
        this.connections = connections;
        this.figures = new ServerFigures(services, connections);
        this.commands = Map.of(
                "server_stats", this::serverStats,
                "stats", this::stats,
                "monitor", figures::all,
                "leader", this::leader,
                "configuration", this::configuration,
                "connections", () -> connections(false));
    }

    /**
     * Returns a command's JSON response. An unknown command gets status 404, although ZooKeeper sends 200: ZooKeeper
     * has more commands, and a script that uses one of them must not appear to succeed.
     */
    HttpReply response(String command) {
        String name = NAMES.getOrDefault(command, command);
        Map<String, @Nullable Object> response = new LinkedHashMap<>();
        int status = 200;
        String error = null;
        Supplier<Map<String, Object>> known = commands.get(name);
        if (name.equals("is_read_only")) {
            response.put("read_only", !isServing());
        } else if (known != null && isServing()) {
            response.putAll(known.get());
        } else if (known != null) {
            error = NOT_SERVING;
        } else if (!name.equals("ruok")) {
            status = 404;
            error = "Unknown command: " + command;
        }
        response.put("command", name);
        response.putIfAbsent("error", error);
        ByteString json = ByteString.copyFromUtf8(JsonText.ZOOKEEPER.of(response));
        return new HttpReply(status, Map.of("content-type", "application/json"), json);
    }

    private boolean isServing() {
        return services.core().isInContact();
    }

    private Map<String, Object> serverStats() {
        Traffic traffic = connections.traffic();
        Map<String, Object> stats = new LinkedHashMap<>();
        stats.put("packets_sent", traffic.sent());
        stats.put("packets_received", traffic.received());
        stats.put("last_processed_zxid", services.core().state().zxid());
        stats.put("outstanding_requests", services.core().counts().requestsInFlight());
        stats.put("server_state", figures.mode());
        stats.put("avg_latency", traffic.latencyMeanMs());
        stats.put("max_latency", traffic.latencyMaxMs());
        stats.put("min_latency", traffic.latencyMinMs());
        stats.put("num_alive_client_connections", connections.rows().size());
        stats.put("uptime", ServerFigures.uptimeMs());
        stats.put("provider_null", false);
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("version", ServerFigures.VERSION);
        response.put("read_only", false);
        response.put("server_stats", stats);
        response.put("node_count", services.core().state().tree().znodeCount());
        return response;
    }

    private Map<String, Object> stats() {
        Map<String, Object> response = serverStats();
        response.putAll(connections(true));
        return response;
    }

    /** A standalone server has no election, and ZooKeeper reports that with this error text. */
    private Map<String, Object> leader() {
        Membership members = services.members().describe().membership();
        if (members.all().count() <= 1) {
            return Map.of("error", "server is not initialized");
        }
        Leadership leadership = services.log().leadership();
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("is_leader", leadership.isReadyHere());
        Member leader = leadership.leader().flatMap(members::find).orElse(null);
        response.put(
                "leader_id",
                leader == null ? -1 : ServerNumbers.of(members, leader.id().value()));
        response.put("leader_ip", leader == null ? "" : host(leader.raftAddress()));
        return Collections.unmodifiableMap(response);
    }

    private static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    private Map<String, Object> configuration() {
        GroveConfig config = services.config();
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("client_port", config.get(ZooKeeperSettings.PORT));
        response.put("secure_client_port", config.get(ZooKeeperSettings.SECURE_PORT));
        response.put("data_dir", config.get(Settings.DATA));
        response.put("data_log_dir", config.get(Settings.DATA));
        response.put("tick_time", config.get(Settings.TICK));
        response.put("max_client_cnxns", config.get(Settings.CONNECTIONS_PER_ADDRESS_MAX));
        response.put("min_session_timeout", config.zooKeeperSessionTimeoutMinMs());
        response.put("max_session_timeout", config.get(Settings.SESSION_TIMEOUT_MAX));
        response.put(
                "server_id",
                ServerNumbers.of(
                        services.members().describe().membership(),
                        config.ensemble().self().value()));
        return response;
    }

    private Map<String, Object> connections(boolean isBrief) {
        List<ConnectionRow> rows = connections.rows();
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("connections", lines(rows.stream().filter(row -> !row.isSecure()), isBrief));
        response.put("secure_connections", lines(rows.stream().filter(ConnectionRow::isSecure), isBrief));
        return response;
    }

    private static List<Map<String, Object>> lines(Stream<ConnectionRow> rows, boolean isBrief) {
        return rows.map(row -> line(row, isBrief)).toList();
    }

    private static Map<String, Object> line(ConnectionRow row, boolean isBrief) {
        Traffic traffic = row.traffic();
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("remote_socket_address", row.client().toString().substring(1));
        line.put("outstanding_requests", row.pending());
        line.put("packets_received", traffic.received());
        line.put("packets_sent", traffic.sent());
        if (!isBrief && !row.session().equals(SessionId.NONE)) {
            line.put("session_id", row.session().value());
            line.put("last_operation", row.last().operation());
            line.put("established", row.sinceMs());
            line.put("session_timeout", row.timeoutMs());
            line.put("last_cxid", row.last().xid());
            line.put("last_zxid", row.lastZxid());
            line.put("last_response_time", row.last().wallMs());
            line.put("last_latency", traffic.latencyLastMs());
            line.put("min_latency", traffic.latencyMinMs());
            line.put("avg_latency", Math.round(traffic.latencyMeanMs()));
            line.put("max_latency", traffic.latencyMaxMs());
        }
        return line;
    }
}
