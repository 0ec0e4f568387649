package io.grove.deploy.chaos.locks;

import io.grove.deploy.chaos.environment.Network;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.MemberPorts;

/** The ways in which a host with a member and lock holders loses its network, as firewall rules on that host. */
enum Cut {
    SILENT("host is silent", "iif eth0 drop", "oif eth0 drop"),
    DEAF("host receives nothing", "iif eth0 drop", ""),
    MUTE("host sends nothing", "", "oif eth0 drop"),
    /**
     * The connections that the host has opened break, and it can open no new ones. Connections that other hosts open to
     * it work.
     */
    NO_DIAL(
            "host cannot connect",
            "",
            "oif eth0 tcp flags & (syn | ack) == syn drop\n"
                    + "oif eth0 tcp dport { CLIENTS, MEMBERS } reject with tcp reset"),
    MEMBER_ALONE("member loses the others", "tcp dport { MEMBERS } drop\ntcp sport { MEMBERS } drop", ""),
    MEMBER_SILENT("member is silent", "tcp dport { CLIENTS, MEMBERS } drop\ntcp sport { MEMBERS } drop", ""),
    /** The network works, so the holders learn at once that their sessions are killed. */
    NONE("no cut", "", "");

    private final String title;
    private final String in;
    private final String out;

    Cut(String title, String in, String out) {
        this.title = title;
        this.in = in;
        this.out = out;
    }

    /**
     * An outbound rule that rejects this host's client connections to other members, so that its clients use the local
     * member.
     */
    static String steering(MemberPorts member) {
        return withPorts("oif eth0 tcp dport { CLIENTS } reject with tcp reset", member);
    }

    /** Fills in the port placeholders; all members have the same ports. */
    private static String withPorts(String rules, MemberPorts member) {
        return rules.replace("CLIENTS", member.client() + ", " + member.zookeeper())
                .replace("MEMBERS", member.peer() + ", " + member.raft());
    }

    String title() {
        return title;
    }

    /** Whether the lock holders still reach the majority, and so have to keep their locks. */
    boolean sparesHolders() {
        return this == MEMBER_ALONE || this == MEMBER_SILENT;
    }

    /** Applies this network failure to the host of this member. */
    void apply(Network network, MemberPorts member) throws EnsembleException {
        network.filter(member.id(), withPorts(in, member), withPorts(out, member));
    }
}
