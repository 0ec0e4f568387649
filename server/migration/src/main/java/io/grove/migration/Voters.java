package io.grove.migration;

import io.grove.tree.SystemPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers of a ZooKeeper ensemble that have a vote, as its configuration lists them.
 *
 * @param servers by their numbers
 * @param isMajority whether a commit needs more than half of them; not so with groups, weights or an oracle
 */
record Voters(SortedMap<Long, Server> servers, boolean isMajority) {
    /** Of several addresses, the first one counts. */
    private static final Pattern OPTIONS = Pattern.compile("(?is)(\\|.*)?(:participant|:observer)?");

    private static final int PORT_MAX = 65_535;

    /**
     * One server.
     *
     * @param quorumPort where it listens while it leads
     * @param electionPort where it listens while it runs
     * @param clientHost empty if its line names none
     * @param clientPort 0 if its line names none
     */
    record Server(long number, String host, int quorumPort, int electionPort, String clientHost, int clientPort) {
        @Override
        public String toString() {
            return "server " + number + " (" + host + ")";
        }
    }

    /** Copies the map. */
    Voters {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
    }

    /** The voters in a file, or in the dynamic configuration that it names. */
    static Voters of(ZooCfg config) throws IOException {
        String dynamic = config.get("dynamicConfigFile");
        if (!dynamic.isEmpty() && !Files.isRegularFile(config.find(dynamic))) {
            throw new IOException(config.file() + " names the dynamicConfigFile " + dynamic
                    + ", which is not here: copy it, too, or its lines into that file");
        }
        ZooCfg lines = dynamic.isEmpty() ? config : ZooCfg.read(config.find(dynamic));
        SortedMap<Long, Server> servers = new TreeMap<>();
        boolean isMajority = config.get("oraclePath").isEmpty();
        for (Map.Entry<String, String> line : lines.settings().entrySet()) {
            String key = line.getKey();
            isMajority &= !key.startsWith("group.") && !key.startsWith("weight.");
            Server server = key.startsWith("server.") ? voter(lines.file(), key, line.getValue()) : null;
            if (server != null) {
                servers.put(server.number(), server);
            }
        }
        return new Voters(servers, isMajority);
    }

    private static @Nullable Server voter(Path file, String key, String value) throws IOException {
        ServerLine line = ServerLine.parse(value.replaceAll("\\s", "")).orElse(null);
        if (!key.matches(ServerLine.KEY)
                || line == null
                || !OPTIONS.matcher(line.options()).matches()
                || !line.clientHost().matches(ServerLine.HOST + "?")
                || Stream.of(line.quorumPort(), line.electionPort(), line.clientPort())
                        .anyMatch(port -> port.length() > 5 || port(port) > PORT_MAX)) {
            throw new IOException(file + ": " + key + " is not of the form server.NUMBER=HOST:PORT:PORT");
        }
        return line.isObserver()
                ? null
                : new Server(
                        ServerLine.number(key),
                        line.host(),
                        port(line.quorumPort()),
                        port(line.electionPort()),
                        line.clientHost(),
                        port(line.clientPort()));
    }

    private static int port(String digits) {
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    /**
     * Refuses an address that means "this machine" where that may be another server's, which would then count twice.
     *
     * @param here the server whose folder is on this machine; -1 for none
     */
    void requireAddresses(long here) throws IOException {
        for (Server server : servers.values()) {
            if (server.number() != here && server.host().matches("0\\.0\\.0\\.0|\\[[0:]+]")) {
                throw new IOException("server." + server.number() + " has the address " + server.host()
                        + ", which names it only on its own machine: put its host into a copy of the configuration");
            }
        }
    }

    /** Whether the servers other than these may be enough for a commit. */
    boolean mayCommitWithout(Collection<Long> numbers) {
        long others = servers.keySet().stream()
                .filter(number -> !numbers.contains(number))
                .count();
        return others > (isMajority ? servers.size() / 2 : 0);
    }

    /** The voters that a tree names. Servers before 3.5 name none. */
    static Voters in(ForeignTree tree) throws IOException {
        ForeignZnode znode = tree.find(SystemPaths.CONFIG.value());
        String text = znode == null || znode.data == null ? "" : new String(znode.data, StandardCharsets.UTF_8);
        return of(ZooCfg.parse(Path.of(SystemPaths.CONFIG.value()), text));
    }

    /** Whether this is a server that stands alone, or the only voter. */
    boolean isLone() {
        return servers.size() < 2;
    }

    /**
     * Refuses a tree whose ensemble has other voters: no proof would hold. A server that stands alone keeps the list of
     * an ensemble to which it once belonged.
     */
    void requireThoseOf(ForeignTree tree) throws IOException {
        Voters actual = in(tree);
        if (!isLone()
                && !actual.servers.isEmpty()
                && !(actual.servers.keySet().equals(servers.keySet()) && (actual.isMajority || !isMajority))) {
            throw new IOException(
                    "the ensemble has the voters " + actual.servers.keySet() + ", but the configuration names "
                            + servers.keySet() + ", or lacks their weights: give the current one");
        }
    }
}
