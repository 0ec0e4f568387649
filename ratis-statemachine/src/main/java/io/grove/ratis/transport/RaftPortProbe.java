package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.Dialer;
import io.grove.ratis.transport.connection.Entrance;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Handshake;
import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.PeerConnection;
import io.grove.replication.HostPort;
import io.grove.replication.Member;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.Recognition;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.util.Timestamp;

/**
 * Tests the Raft port of another member with a new connection, as an election would need one. Open connections prove
 * nothing: they outlive a firewall rule, a DNS change and a certificate. Thread-safe.
 */
public final class RaftPortProbe {
    /** The request code. */
    static final int CODE = 14;

    /**
     * The size of the probe. It is larger than a jumbo frame, so that the probe fails on a path that drops large
     * packets.
     */
    private static final int PAYLOAD_BYTES = 16 << 10;

    private final PeerTls security;
    private final PeerRoute route;
    private final Handshake handshake;

    /** Connects with this TLS configuration and route, which need not be those in use. */
    public RaftPortProbe(PeerTls security, PeerRoute route, Recognition recognition) {
        this.security = security;
        this.route = route;
        this.handshake = new Handshake(recognition);
    }

    /**
     * Returns when the member has responded under any of its names. An interrupt ends the wait.
     *
     * @param timeoutMs the timeout of each step, divided among the names
     * @return an upper bound on the round-trip time in milliseconds
     * @throws IOException with the reason why the last name has failed
     */
    public long probe(Member member, int timeoutMs) throws IOException {
        HostPort own = HostPort.parse(member.raftAddress());
        List<HostPort> names = route.names(own);
        for (int i = 0; ; i++) {
            try {
                return probe(member, own.host(), names.get(i), timeoutMs / names.size());
            } catch (IOException e) {
                if (i == names.size() - 1) {
                    throw e;
                }
            }
        }
    }

    /** Returns the time of the quickest step, because a pause or a lost packet delays only one. */
    private long probe(Member member, String host, HostPort name, int timeoutMs) throws IOException {
        Timestamp begun = Timestamp.currentTime();
        Link link = new Dialer(security, timeoutMs).open(host, name.firstAddress());
        long connectedMs = begun.elapsedTimeMs();
        try (PeerConnection connection = new PeerConnection(link, Entrance.WELCOME_BYTES_MAX)) {
            handshake.initiate(link, member.id(), timeoutMs);
            long identifiedMs = begun.elapsedTimeMs();
            byte[] _ = connection
                    .ask(Frame.encode(CODE, new byte[PAYLOAD_BYTES]), timeoutMs)
                    .response();
            return Math.min(connectedMs, Math.min(identifiedMs - connectedMs, begun.elapsedTimeMs() - identifiedMs));
        }
    }
}
