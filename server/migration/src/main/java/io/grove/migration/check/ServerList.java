package io.grove.migration.check;

import io.grove.migration.config.ServerLine;
import io.grove.migration.config.Voters.Server;
import io.grove.migration.config.ZooSettings;
import io.grove.replication.HostPort;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates ZooKeeper's servers and their ports to members on the same hosts. */
public final class ServerList {
    private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::", "[::]", "[0:0:0:0:0:0:0:0]");
    private static final int FIRST_PORT = 4101;
    private static final int PORTS_OF_MEMBER = 100;
    private static final int INITIAL_MEMBERS_MAX = 5;

    private final ZooSettings zoo;
    private final MoveAdvice advice;

    private ServerList(ZooSettings zoo, MoveAdvice advice) {
        this.zoo = zoo;
        this.advice = advice;
    }

    /**
     * Adds the settings for the member that replaces the server of this id, which may be empty. Returns the number of
     * members.
     */
    public static int translate(ZooSettings zoo, String myId, MoveAdvice advice) {
        return new ServerList(zoo, advice).translate(myId);
    }

    private int translate(String myId) {
        List<ServerLine> lines = new ArrayList<>();
        zoo.takeAll(ServerLine.KEY).forEach((name, value) -> parse(name, value).ifPresent(lines::add));
        lines.sort(Comparator.comparingLong(line -> line.server().number()));
        List<Server> initialMembers = initialMembers(lines);
        Server self = self(myId, lines, initialMembers);
        Optional<String> clientPort = zoo.take("clientPort")
                .or(() ->
                        Optional.of(self.clientPort()).filter(port -> port != 0).map(String::valueOf));
        String bound = bound(self, clientPort.isPresent(), initialMembers.size());
        List<String> members = new ArrayList<>();
        for (int i = 0; i < initialMembers.size(); i++) {
            Server server = initialMembers.get(i);
            long before = initialMembers.stream()
                    .limit(i)
                    .filter(other -> other.host().equals(server.host()))
                    .count();
            long port = FIRST_PORT + PORTS_OF_MEMBER * before;
            String host = initialMembers.size() == 1 && !bound.isEmpty() ? inBrackets(bound) : server.host();
            members.add("m" + server.number() + "=" + host + ":" + port + ":" + (port + 1) + ":" + (port + 2));
        }
        advice.set(
                Settings.MEMBERS,
                String.join(",", members),
                "server.N: members on the same hosts, with different ports");
        advice.set(Settings.MEMBER, "m" + self.number(), "myid: differs for each member");
        advice.set(Settings.DATA, "/var/lib/grove/data", "an empty directory, not ZooKeeper's");
        clientPort.ifPresentOrElse(
                port -> advice.set(ZooKeeperSettings.PORT, port, "clientPort"),
                () -> advice.step("there is no clientPort: if clients connect without TLS, set "
                        + ZooKeeperSettings.PORT.key() + " to their port"));
        if (!bound.isEmpty()) {
            advice.set(Settings.LISTEN_HOST, bound, "clientPortAddress: for all ports; differs per member");
        } else if (HostPort.isLoopback(self.host()) && !advice.asksAbout(Settings.LISTEN_HOST)) {
            advice.set(Settings.LISTEN_HOST, "0.0.0.0", "no clientPortAddress: clients may connect from other hosts");
        }
        advice.step("for 'grove move' on ZooKeeper's own hosts, add " + ZooKeeperSettings.AFTER_MOVE.key()
                + "=true until the move has finished");
        warnAboutCurator(lines);
        return initialMembers.size();
    }

    /**
     * The ZooKeeper server for whose replacement the settings are written: the server with this id or, if it does not
     * become an initial member, the first server that does.
     */
    private Server self(String myId, List<ServerLine> lines, List<Server> initialMembers) {
        Server first = initialMembers.getFirst();
        Server self = lines.stream()
                .map(ServerLine::server)
                .filter(server -> myId.equals(Long.toString(server.number())))
                .findFirst()
                .orElse(null);
        if (self == null) {
            if (initialMembers.size() > 1) {
                advice.step("no myid file names one of the servers, so check that member is set to this host's id");
            }
            return first;
        }
        if (!initialMembers.contains(self)) {
            advice.decide("myid names a server that is not in members, so this file is for m" + first.number()
                    + ": start no second member of that name on this host");
            return first;
        }
        return self;
    }

    /** Curator reads the lines from {@code /zookeeper/config}, which is empty on a standalone server. */
    private void warnAboutCurator(List<ServerLine> lines) {
        boolean mayBeStandalone = zoo.takeSwitch("standaloneEnabled", true);
        boolean isEnsemble = lines.size() > 1 || !mayBeStandalone;
        if (isEnsemble && lines.stream().anyMatch(line -> line.server().clientPort() != 0)) {
            advice.step("the server.N lines have client ports, so Curator clients replace their address list with them."
                    + " For a move to other hosts or addresses, first list the members as observers in ZooKeeper's"
                    + " configuration (server.101=grove-1.example:2888:3888:observer;2181): see \"Move from ZooKeeper"
                    + " to other hosts\" (docs/tasks/move-to-other-hosts.md)");
        }
    }

    private Optional<ServerLine> parse(String name, String value) {
        ServerLine line = ServerLine.parse(name, value).orElse(null);
        if (line == null) {
            advice.decide(name + " is not HOST:PORT:PORT, and is left out of members");
            return Optional.empty();
        }
        if (line.hasSeveralAddresses()) {
            advice.decide(name + " has several addresses; a member has one, here the first");
        }
        if (line.hasSecurePort()) {
            advice.decide(name + " names a secure client port; set it as zookeeper.secure.port");
        }
        if (ANY_ADDRESS.contains(line.server().host())) {
            advice.decide(name + " names no host; in members, use the host name by which the others reach it");
        }
        return Optional.of(line);
    }

    /** Chooses the initial members: an ensemble begins with 1, 3 or 5 voters. */
    private List<Server> initialMembers(List<ServerLine> lines) {
        List<Server> voters = lines.stream()
                .filter(line -> !line.isObserver())
                .map(ServerLine::server)
                .toList();
        if (voters.isEmpty()) {
            return List.of(Server.STANDALONE);
        }
        List<Server> initialMembers =
                voters.subList(0, Math.min(INITIAL_MEMBERS_MAX, voters.size() - (voters.size() + 1) % 2));
        for (ServerLine line : lines) {
            String name = "server." + line.server().number();
            if (line.isObserver()) {
                advice.step(name + ", an observer, is not in members: if ZooKeeper runs there, add a member for it when"
                        + " the ensemble is running ('grove members add'). A line that only announces a member's"
                        + " address needs nothing");
            } else if (!initialMembers.contains(line.server())) {
                advice.step(name + " is not in members, because a new ensemble needs 1, 3 or 5 voters: add it when the"
                        + " ensemble is running ('grove members add')");
            }
        }
        return initialMembers;
    }

    /**
     * The address to bind; empty for all addresses. A member binds all its ports to one address, so the other members
     * must be able to reach that address.
     */
    private String bound(Server self, boolean hasPlainPort, int members) {
        String plain = address(zoo.take("clientPortAddress").orElse(self.clientHost()));
        String secure = address(zoo.take("secureClientPortAddress").orElse(""));
        boolean hasSecurePort = zoo.has("secureClientPort");
        String wanted = hasSecurePort && !hasPlainPort ? secure : plain;
        String problem;
        if (hasSecurePort && hasPlainPort && !plain.equals(secure)) {
            problem = "clientPortAddress differs from secureClientPortAddress";
        } else if (wanted.isEmpty() || members == 1 || wanted.equals(address(self.host()))) {
            return wanted;
        } else {
            problem = (hasPlainPort ? "clientPortAddress" : "secureClientPortAddress")
                    + " differs from the host of this server";
        }
        advice.decide(problem + ", but a member binds all its ports to one address, listen.host");
        return "";
    }

    /** Returns an address without brackets, or an empty text for the wildcard address. */
    static String address(String text) {
        return ANY_ADDRESS.contains(text) ? "" : text.replaceAll("[\\[\\]]", "");
    }

    private static String inBrackets(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
