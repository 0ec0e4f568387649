package io.grove.migration.config;

import io.grove.migration.tree.ForeignTree;
import io.grove.migration.tree.ForeignZnode;
import io.grove.tree.SystemPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The servers of a ZooKeeper ensemble that have a vote, as its configuration lists them.
 *
 * @param servers by their numbers
 * @param isMajority whether a commit needs more than half of them; not so with groups, weights or an oracle
 * @param observers the servers that the same configuration lists without a vote
 */
public record Voters(SortedMap<Long, Server> servers, boolean isMajority, List<Server> observers) {
    /**
     * One server.
     *
     * @param quorumPort the port on which it listens while it leads
     * @param electionPort the port on which it listens while it runs
     * @param clientHost empty if its line names none
     * @param clientPort 0 if its line names none
     */
    public record Server(
            long number, String host, int quorumPort, int electionPort, String clientHost, int clientPort) {
        /** The server of a configuration that has no {@code server.N} line. */
        public static final Server STANDALONE = new Server(1, "localhost", 0, 0, "", 0);

        @Override
        public String toString() {
            return "server " + number + " (" + host + ")";
        }
    }

    /** Copies the map and the list. */
    public Voters {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
        observers = List.copyOf(observers);
    }

    /** The voters in a file, or in the dynamic configuration that it names. */
    public static Voters of(ZooCfg config) throws IOException {
        String dynamic = config.get("dynamicConfigFile");
        if (!dynamic.isEmpty() && !Files.isRegularFile(config.find(dynamic))) {
            throw new IOException(config.file() + " names the dynamicConfigFile " + dynamic
                    + ", which is missing: copy it to that path, or replace that line with its content");
        }
        ZooCfg lines = dynamic.isEmpty() ? config : ZooCfg.read(config.find(dynamic));
        SortedMap<Long, Server> servers = new TreeMap<>();
        List<Server> observers = new ArrayList<>();
        boolean isMajority = config.get("oraclePath").isEmpty();
        for (Map.Entry<String, String> line : lines.settings().entrySet()) {
            String key = line.getKey();
            isMajority &= !key.startsWith("group.") && !key.startsWith("weight.");
            if (key.startsWith("server.")) {
                ServerLine parsed = ServerLine.parse(key, line.getValue())
                        .orElseThrow(() -> new IOException(
                                lines.file() + ": " + key + " is not of the form server.NUMBER=HOST:PORT:PORT"));
                if (parsed.isObserver()) {
                    observers.add(parsed.server());
                } else {
                    servers.put(parsed.server().number(), parsed.server());
                }
            }
        }
        return new Voters(servers, isMajority, observers);
    }

    /** The voters, or the server of a configuration that lists none. */
    public List<Server> orStandalone() {
        return servers.isEmpty() ? List.of(Server.STANDALONE) : List.copyOf(servers.values());
    }

    /** All servers of the configuration. */
    public List<Server> withObservers() {
        return Stream.concat(servers.values().stream(), observers.stream()).toList();
    }

    /** Whether both have the same voters, whatever their observers are. */
    public boolean votesLike(Voters other) {
        return servers.equals(other.servers) && isMajority == other.isMajority;
    }

    /** Whether the host stands for all addresses of the machine that uses it. */
    public static boolean isWildcard(String host) {
        return host.matches("0\\.0\\.0\\.0|\\[[0:]+]");
    }

    /**
     * Rejects a wildcard address for a server that is not on this machine: it would reach the local server, which would
     * then count twice.
     *
     * @param here the server whose directory is on this machine; -1 for none
     */
    public void requireAddresses(long here) throws IOException {
        for (Server server : servers.values()) {
            if (server.number() != here && isWildcard(server.host())) {
                throw new IOException("server." + server.number() + " has the address " + server.host()
                        + ", which works only on its own machine: put its host name into a copy of the configuration");
            }
        }
    }

    /** Whether the remaining voters may form a quorum without the given servers. */
    public boolean mayCommitWithout(Collection<Long> numbers) {
        long others = servers.keySet().stream()
                .filter(number -> !numbers.contains(number))
                .count();
        return others > (isMajority ? servers.size() / 2 : 0);
    }

    /** The voters in a tree's {@code /zookeeper/config}. They may be outdated, and servers before 3.5 name none. */
    public static Voters in(ForeignTree tree) throws IOException {
        ForeignZnode znode = tree.find(SystemPaths.CONFIG.value());
        return in(znode == null || znode.data == null ? new byte[0] : znode.data);
    }

    /** The voters in a configuration as ZooKeeper stores and sends it. */
    public static Voters in(byte[] config) throws IOException {
        return of(ZooCfg.parse(Path.of(SystemPaths.CONFIG.value()), new String(config, StandardCharsets.UTF_8)));
    }

    /** Whether this is a standalone server, or a single voter. */
    public boolean isSingle() {
        return servers.size() < 2;
    }

    /**
     * Rejects a running server that reports a different voter set, because the move could then not prove that it has
     * copied every acknowledged write. Servers before 3.5 report no voters.
     */
    public void requireNamedBy(long server, Voters named) throws IOException {
        if (!named.servers.isEmpty()
                && !(named.servers.keySet().equals(servers.keySet()) && (named.isMajority || !isMajority))) {
            throw new IOException("server " + server + " runs with the voters " + named.servers.keySet()
                    + (named.isMajority ? "" : " and weights") + " instead of " + servers.keySet()
                    + ": repeat the command when all servers run with the same configuration");
        }
    }

    /**
     * Fails if the voters in the tree's config znode could commit without the {@code proven} servers, which are known
     * to have stopped. Uses the tree because stopped servers cannot be queried, and zoo.cfg may be outdated.
     */
    public static void requireProofFor(ForeignTree tree, Collection<Long> proven) throws IOException {
        Voters stored = in(tree);
        if (!stored.servers.isEmpty() && stored.mayCommitWithout(proven)) {
            throw new IOException("according to its data, the ensemble has the voters " + stored.servers.keySet()
                    + ", and the stopped servers " + proven
                    + " may lack writes of the others. Pass the current configuration, or start ZooKeeper so"
                    + " that the command can query its servers");
        }
    }
}
