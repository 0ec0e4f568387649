package io.grove.server.members;

import io.grove.replication.Member;
import io.grove.replication.Membership;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The member list in ZooKeeper's format: host, ports between members, role, port for clients. */
public final class ConfigText {
    private static final Pattern VOTER = Pattern.compile("server\\.([^=]+)=.*:participant;");

    private ConfigText() {}

    /** One line for each member; empty while a membership change is in progress. */
    public static String of(Membership membership) {
        if (!membership.isSettled()) {
            return "";
        }
        return Stream.concat(
                        membership.voters().stream().map(member -> line(member, "participant")),
                        membership.listeners().stream().map(member -> line(member, "observer")))
                .collect(Collectors.joining());
    }

    /** The ids of the voters in such a list. */
    public static List<String> voters(String text) {
        return VOTER.matcher(text).results().map(voter -> voter.group(1)).toList();
    }

    private static String line(Member member, String part) {
        int colon = member.raftAddress().lastIndexOf(':');
        return "server." + member.id() + "=" + member.raftAddress().substring(0, colon) + ":" + member.raftPort() + ":"
                + port(member.peerAddress()) + ":" + part + ";" + port(member.clientAddress()) + "\n";
    }

    private static String port(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }
}
