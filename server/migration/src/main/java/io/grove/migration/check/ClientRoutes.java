package io.grove.migration.check;

import io.grove.client.MemberAddress;
import io.grove.client.MemberStatus;
import io.grove.client.internal.EnsembleSurvey;
import io.grove.migration.config.Voters;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks, before ZooKeeper is stopped, that its clients will be able to reach the members. */
public final class ClientRoutes {
    private final List<Member> members;

    /**
     * Where a member will serve ZooKeeper's clients.
     *
     * @param ports empty if they are not known
     * @param obstacle why it cannot serve them; empty if it can
     */
    record Member(String name, Set<String> hosts, Set<Integer> ports, String obstacle) {}

    ClientRoutes(List<Member> members) {
        this.members = members;
    }

    public static ClientRoutes to(EnsembleSurvey survey) {
        return new ClientRoutes(
                survey.members().stream().map(ClientRoutes::member).toList());
    }

    private static Member member(EnsembleSurvey.Entry entry) {
        Set<String> hosts = new HashSet<>();
        hosts.add(MemberAddress.parse(entry.address()).host());
        if (entry.status().isEmpty()) {
            // A member that follows the leader is healthy, although this machine cannot reach it.
            return new Member(entry.name(), hosts, Set.of(), entry.lag().isPresent() ? "" : "does not respond");
        }
        MemberStatus status = entry.status().get();
        Optional.ofNullable(status.raft().members().get(status.id()))
                .ifPresent(address -> hosts.add(MemberAddress.parse(address).host()));
        Set<Integer> ports = status.openPorts().stream()
                .filter(port -> port.name().startsWith("zookeeper"))
                .map(MemberStatus.OpenPort::port)
                .collect(Collectors.toSet());
        // A member lists neither of its TLS ports if they require a client certificate.
        boolean listsAll =
                status.openPorts().stream().anyMatch(port -> port.name().equals("client"));
        return new Member(entry.name(), hosts, ports, ports.isEmpty() && listsAll ? "has no zookeeper.port" : "");
    }

    /**
     * After the move, the members' plaintext ZooKeeper ports on which no member answers. Another program may hold such
     * a port, but a firewall may also hide it from this machine.
     */
    public static List<String> unconfirmedPorts(EnsembleSurvey survey) {
        List<String> unconfirmed = new ArrayList<>();
        for (EnsembleSurvey.Entry entry : survey.members()) {
            String host = MemberAddress.parse(entry.address()).host();
            entry.status().stream()
                    .flatMap(status -> status.openPorts().stream())
                    .filter(open -> open.name().equals("zookeeper"))
                    .filter(open -> !new ClientPort(new InetSocketAddress(host, open.port())).isServedByGrove())
                    .forEach(open -> unconfirmed.add("port " + open.port() + " of " + entry.name()));
        }
        return unconfirmed;
    }

    /** The members that could not serve ZooKeeper's clients, as sentences. */
    public List<String> unfitMembers() {
        return members.stream()
                .filter(member -> !member.obstacle().isEmpty())
                .map(member -> member.name() + " " + member.obstacle())
                .toList();
    }

    /**
     * Explains why Curator clients would not find Grove; empty if they would. Curator replaces the application's
     * addresses with the client addresses in the configuration of the server that it is connected to, if that has any.
     *
     * @param configurations the configuration of each server
     */
    public Optional<String> curatorProblem(List<Voters> configurations) {
        for (Voters configuration : configurations) {
            List<Voters.Server> advertised = configuration.withObservers().stream()
                    .filter(server -> server.clientPort() != 0)
                    .toList();
            if (!advertised.isEmpty() && advertised.stream().noneMatch(this::leadsToGrove)) {
                List<String> addresses = new ArrayList<>();
                advertised.forEach(server -> addresses.add(clientHost(server) + ":" + server.clientPort()));
                return Optional.of("Curator clients will not find Grove: they use only the client addresses in"
                        + " ZooKeeper's server.N lines, " + String.join(",", addresses)
                        + ", and no member serves there. List the members as observers in the configuration of every"
                        + " server, as the page \"Move from ZooKeeper to other hosts\" describes");
            }
        }
        return Optional.empty();
    }

    private boolean leadsToGrove(Voters.Server server) {
        Set<InetAddress> addresses = resolve(clientHost(server));
        return members.stream()
                .filter(member -> member.ports().isEmpty() || member.ports().contains(server.clientPort()))
                .flatMap(member -> member.hosts().stream())
                .anyMatch(host -> !Collections.disjoint(resolve(host), addresses));
    }

    private static String clientHost(Voters.Server server) {
        return server.clientHost().isEmpty() || Voters.isWildcard(server.clientHost())
                ? server.host()
                : server.clientHost();
    }

    private static Set<InetAddress> resolve(String host) {
        try {
            return Set.copyOf(List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException unknown) {
            return Set.of();
        }
    }
}
