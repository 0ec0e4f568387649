package io.grove.comparison;

import io.grove.deploy.chaos.environment.Network;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.MemberEnvironment;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Where the members of a system run.
 *
 * @param members the names of the members
 * @param addresses gives the IP address of a member
 * @param environment starts a member on its host
 */
record Hosts(List<String> members, UnaryOperator<String> addresses, MemberEnvironment environment) {
    static final Hosts LOOPBACK =
            new Hosts(ComparedSystem.members(), member -> EnsembleLayout.HOST, MemberEnvironment.NONE);

    /** Runs one member in each of these network namespaces. */
    static Hosts in(Network network, List<String> namespaces) {
        List<String> members = IntStream.rangeClosed(1, namespaces.size())
                .mapToObj(i -> "m" + i)
                .toList();
        UnaryOperator<String> namespace = member -> namespaces.get(members.indexOf(member));
        return new Hosts(
                members,
                member -> network.address(namespace.apply(member)),
                (member, process) -> network.around(namespace.apply(member), process));
    }

    /** The same hosts, on which each member also runs in this environment. */
    Hosts with(MemberEnvironment inner) {
        return new Hosts(
                members, addresses, (member, process) -> environment.around(member, inner.around(member, process)));
    }

    boolean isLoopback() {
        return address(0).equals(EnsembleLayout.HOST);
    }

    String address(String member) {
        return addresses.apply(member);
    }

    /** The address of the member with this index. */
    String address(int index) {
        return address(members.get(index));
    }
}
