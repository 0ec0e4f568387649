package io.grove.client;

import java.time.Duration;
import java.util.List;

/**
 * Who causes the load of a member, by estimates from a bounded memory. Each list begins with the most requests.
 *
 * @param member id of the member
 * @param period the time over which requests are counted: one to two minutes, less after a start
 * @param all all requests of clients in this time
 * @param clients the clients: the number of their session, or their address for requests without a session
 * @param paths the paths that requests name
 * @param operations the operations
 */
public record MemberLoad(
        String member, Duration period, Share all, List<Share> clients, List<Share> paths, List<Share> operations) {
    /** Copies the lists. */
    public MemberLoad {
        clients = List.copyOf(clients);
        paths = List.copyOf(paths);
        operations = List.copyOf(operations);
    }

    /**
     * The load of one cause.
     *
     * @param name what causes it
     * @param requests number of requests, an estimate
     * @param bytes estimated memory of these requests
     * @param excess how many of the requests may belong to others
     * @param clientName for a session the name of its client, else empty
     * @param writes how many of the requests are writes; -1 if the member's version does not count them
     * @param address for a session that is connected to this member the client's address, else empty
     * @param user for such a session the client's identities, as in {@link SessionDescription}, else empty
     */
    public record Share(
            String name,
            long requests,
            long bytes,
            long excess,
            String clientName,
            long writes,
            String address,
            String user) {
        /** A load without writes, address and user. */
        public Share(String name, long requests, long bytes, long excess, String clientName) {
            this(name, requests, bytes, excess, clientName, -1, "", "");
        }
    }
}
