package io.grove.client;

import java.time.Duration;
import java.util.List;

/**
 * The clients, paths and operations that cause a member's load, estimated with bounded memory. Each list is sorted by
 * request count, highest first.
 *
 * @param member the member's ID
 * @param period the time over which requests are counted: one to two minutes, or less just after the member started
 * @param all the total of all client requests in this period
 * @param clients the load by client, named by session ID, or by address for requests without a session
 * @param paths the load by request path
 * @param operations the load by operation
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
     * The load of one client, path or operation.
     *
     * @param name the client, path or operation
     * @param requests the estimated number of requests
     * @param bytes the estimated memory of these requests
     * @param excess the maximum overcount: how many of the requests may belong to other sources
     * @param clientName for a session, its client's name; otherwise empty
     * @param writes how many of the requests are writes; -1 if the member's version does not count them
     * @param address for a session that is connected to this member, the client's address; otherwise empty
     * @param user for such a session, the client's identities, as in {@link SessionDescription}; otherwise empty
     */
    public record Share(
            String name,
            long requests,
            long bytes,
            long excess,
            String clientName,
            long writes,
            String address,
            String user) {}
}
