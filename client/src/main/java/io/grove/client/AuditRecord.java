package io.grove.client;

import java.time.Instant;
import java.util.List;

/**
 * An audit log record: who did what, and with what outcome. Most of the strings are supplied by clients.
 *
 * @param time when the operation happened
 * @param zxid the zxid of the change or, if nothing changed, the member's zxid at that time. It orders the records of
 *     all members
 * @param member the ID of the member that wrote the record
 * @param client the client that made the request
 * @param operation the requested operation, such as {@code delete}
 * @param paths the znodes that were changed or, for a rejection, requested
 * @param outcome {@code OK}, or the reason for the rejection
 * @param detail additional human-readable information; may be empty
 * @param tenants the tenants whose subtrees, sessions or roles the record concerns
 */
public record AuditRecord(
        Instant time,
        long zxid,
        String member,
        Client client,
        String operation,
        List<String> paths,
        String outcome,
        String detail,
        List<String> tenants) {
    /** Copies the lists. */
    public AuditRecord {
        paths = List.copyOf(paths);
        tenants = List.copyOf(tenants);
    }

    /**
     * The client that made a request.
     *
     * @param identities the authenticated identities, without the hashes of {@code digest} identities; empty for an
     *     anonymous client
     * @param address the network address; empty if unknown
     * @param sessionId the session ID; 0 if the request had no session
     * @param name the client's self-reported name; empty if it has none
     * @param isService whether the ensemble performed the operation automatically, without a request
     */
    public record Client(List<Identity> identities, String address, long sessionId, String name, boolean isService) {
        /** Copies the list. */
        public Client {
            identities = List.copyOf(identities);
        }
    }
}
