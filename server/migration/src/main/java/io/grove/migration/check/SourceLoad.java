package io.grove.migration.check;

import io.grove.migration.config.JvmFlags;
import io.grove.migration.config.ServerLine;
import io.grove.migration.config.Voters.Server;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.config.ZooSettings;
import io.grove.migration.source.StandaloneServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The watches and connections of a running ZooKeeper, summed over the four-letter commands of all its servers. */
public final class SourceLoad {
    private static final Pattern CONNECTIONS = Pattern.compile("(?m)^Connections: (\\d{1,9})$");
    /** With the Prometheus metrics provider, the count is a floating-point number such as 12.0 or 1.2E7. */
    private static final Pattern WATCHES = Pattern.compile("(?m)^zk_watch_count\t(\\d{1,12}|\\d{1,7}\\.\\d+(E\\d)?)$");

    /** The srvr response of a server without a transaction in its epoch, and with only the system znodes. */
    private static final Pattern UNUSED = Pattern.compile("(?ms)^Zxid: 0x(0|\\p{XDigit}+0{8})$.*^Node count: [45]$");

    private static final Pattern DATA_WATCHES = Pattern.compile("Total watches:(\\d{1,12})");
    private static final Pattern DATA_PATHS = Pattern.compile("watching (\\d{1,12}) paths");

    private final List<Server> unreachable = new ArrayList<>();
    private final List<Server> withoutMntr = new ArrayList<>();
    /** Observers whose lines may only announce the addresses of members to Curator. */
    private final List<Server> absentObservers = new ArrayList<>();

    private int serversWithWatches;
    private int serversWithConnections;
    private int unusedServers;
    private long watches;
    private long serverWatchesMax;
    private long connections;
    /**
     * The number of watched paths, summed over the servers: a path counts once for each server on which it is watched.
     */
    private long pathsSum;

    private long dataPathsMax;

    /** Creates an instance without measurements. */
    public SourceLoad() {}

    /**
     * Queries the servers in a configuration, including observers.
     *
     * @param voters the current voters, if they are known; the file may be outdated
     */
    public static SourceLoad measure(ZooCfg config, Collection<Server> voters) throws IOException {
        SortedMap<Long, Server> servers = new TreeMap<>();
        Set<Server> observers = new HashSet<>();
        for (ServerLine line : lines(config)) {
            servers.put(line.server().number(), line.server());
            if (line.isObserver()) {
                observers.add(line.server());
            }
        }
        voters.forEach(voter -> servers.put(voter.number(), voter));
        observers.removeIf(voters::contains);
        if (servers.isEmpty()) {
            servers.put(Server.STANDALONE.number(), Server.STANDALONE);
        }
        SourceLoad load = new SourceLoad();
        Set<ClientPort> asked = new HashSet<>();
        for (Server server : servers.values()) {
            Optional<ClientPort> port = ClientPort.of(server, config, servers.size() == 1);
            // Each address is queried once. zoo.cfg has only one clientPort, so servers on the same host seem to have
            // the same address.
            if (port.isEmpty() || !asked.add(port.get())) {
                load.unreachable.add(server);
            } else if (!load.add(server, port.get())) {
                (observers.contains(server) ? load.absentObservers : load.unreachable).add(server);
            }
        }
        return load;
    }

    private static List<ServerLine> lines(ZooCfg config) throws IOException {
        List<ServerLine> lines = new ArrayList<>();
        new ZooSettings(config, JvmFlags.of("", ""))
                .takeAll(ServerLine.KEY)
                .forEach((key, value) -> ServerLine.parse(key, value).ifPresent(lines::add));
        return lines;
    }

    /** Returns whether a ZooKeeper server serves clients on the port. */
    private boolean add(Server server, ClientPort port) {
        String summary = port.ask("srvr");
        OptionalLong open = find(CONNECTIONS, summary);
        if (open.isEmpty() || summary.contains(StandaloneServer.GROVE_VERSION)) {
            return false;
        }
        serversWithConnections++;
        unusedServers += UNUSED.matcher(summary).find() ? 1 : 0;
        connections += Math.max(0, open.getAsLong() - 1); // One connection is this command's own.
        find(WATCHES, port.ask("mntr"))
                .ifPresentOrElse(count -> addWatches(count, port.ask("wchs")), () -> withoutMntr.add(server));
        return true;
    }

    /** {@code wchs} covers only data watches, so each other watch is assumed to have its own path. */
    private void addWatches(long count, String wchs) {
        long dataPaths = find(DATA_PATHS, wchs).orElse(0);
        serversWithWatches++;
        watches += count;
        serverWatchesMax = Math.max(serverWatchesMax, count);
        pathsSum += dataPaths + Math.max(0, count - find(DATA_WATCHES, wchs).orElse(0));
        dataPathsMax = Math.max(dataPathsMax, dataPaths);
    }

    /** Returns an empty text if the server does not respond. */
    private static OptionalLong find(Pattern number, String response) {
        Matcher match = number.matcher(response);
        return match.find() ? OptionalLong.of(Math.round(Double.parseDouble(match.group(1)))) : OptionalLong.empty();
    }

    /** Whether any server has responded. */
    public boolean isMeasured() {
        return serversWithConnections > 0;
    }

    /** Whether servers have responded, and all report that they hold nothing that a client has written. */
    public boolean isUnused() {
        return isMeasured() && unusedServers == serversWithConnections;
    }

    long watches() {
        return watches;
    }

    /** The watches of the server that has the most. They may all belong to one client. */
    long serverWatchesMax() {
        return serverWatchesMax;
    }

    long connections() {
        return connections;
    }

    /** Estimates the distinct watched paths. Only {@code wchs} reveals watches on znodes that do not exist. */
    long paths(long znodes) {
        return Math.min(pathsSum, Math.max(znodes, dataPathsMax));
    }

    /**
     * One sentence for each reason why the watch and connection totals are incomplete, with what the operator can do.
     */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (!unreachable.isEmpty()) {
            gaps.add("the watches and connections of " + names(unreachable) + " are unknown, so the members may be too"
                    + " small for them: no response on a plaintext client port. To count them, run this command while"
                    + " ZooKeeper serves, with each client port in the file and mntr in 4lw.commands.whitelist");
        }
        if (!withoutMntr.isEmpty()) {
            gaps.add("the watches of " + names(withoutMntr) + " are unknown, so the members may be too small for them."
                    + " To count them, add mntr and wchs to 4lw.commands.whitelist, restart ZooKeeper's servers one at"
                    + " a time, and repeat this command");
        }
        return gaps;
    }

    private static String names(List<Server> servers) {
        return String.join(", ", servers.stream().map(Server::toString).toList());
    }

    /** Such as "1,000 watches and at least 20 connections". */
    String summary() {
        String atLeast = unreachable.isEmpty() ? "" : "at least ";
        String ofWatches = serversWithWatches == 0
                ? "an unknown number of"
                : String.format(Locale.ROOT, "%s%,d", withoutMntr.isEmpty() ? atLeast : "at least ", watches);
        String absent = absentObservers.isEmpty()
                ? ""
                : " (not counting observers where no ZooKeeper answers: " + names(absentObservers) + ")";
        return String.format(Locale.ROOT, "%s watches and %s%,d connections", ofWatches, atLeast, connections) + absent;
    }
}
