package io.grove.server.audit;

import io.grove.api.internal.audit.AuditDuplicates;
import io.grove.server.request.Operation;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.stream.Stream;

/**
 * One audit record: who did what, and the outcome. It contains no znode data or passwords.
 * @param timeMs when it happened, milliseconds since 1970; for a change, the log entry's time, which is the same on all
 *     members
 * @param zxid the change's zxid; for other records, the state's zxid at that time
 * @param member id of the member that writes the record
 * @param client who made the request
 * @param operation a label of {@link Operation}, or one of the constants here
 * @param paths the znodes that were changed or, for a rejection, named
 * @param outcome {@link #OK}, or the name of the reason for the rejection
 * @param detail additional human-readable information; may be empty
 * @param tenants the tenants whose subtrees, sessions or roles it is about
 * @param isProtected whether not every client could read one of the paths, or list its ancestors, at that time
 */
public record AuditRecord(
        long timeMs,
        long zxid,
        String member,
        Client client,
        String operation,
        List<String> paths,
        String outcome,
        String detail,
        List<String> tenants,
        boolean isProtected) {
    /** The outcome of an accepted request. */
    public static final String OK = "OK";

    /**
     * The outcome of a request that lacks a role grant, but was allowed because the path is in the mode REPORT (a dry
     * run of a closed path).
     */
    public static final String WOULD_REJECT = "WOULD_REFUSE";

    /** The ensemble closed a session whose client was silent. */
    public static final String EXPIRE_SESSION = "expire_session";

    /** The ensemble deleted an empty container, or a znode whose TTL had expired. */
    public static final String EXPIRE_ZNODE = "expire_znode";

    /** A page of the HTTP port was requested. */
    public static final String ADMIN_PAGE = "admin_page";

    /** Records that could not be written. */
    public static final String RECORDS_LOST = AuditDuplicates.RECORDS_LOST;

    /** The records before this one are incomplete, because of the size limit. */
    static final String RECORDS_THINNED = "records_thinned";

    /** All values of {@link #operation}. */
    static final List<String> OPERATIONS = Stream.concat(
                    Stream.of(Operation.values()).map(Operation::label),
                    Stream.of(EXPIRE_SESSION, EXPIRE_ZNODE, ADMIN_PAGE, RECORDS_LOST, RECORDS_THINNED))
            .sorted()
            .toList();

    /** Copies the lists. */
    public AuditRecord {
        paths = List.copyOf(paths);
        tenants = List.copyOf(tenants);
    }

    /** Creates a record that belongs to no tenant. */
    public AuditRecord(
            long timeMs,
            long zxid,
            String member,
            Client client,
            String operation,
            List<String> paths,
            String outcome,
            String detail) {
        this(timeMs, zxid, member, client, operation, paths, outcome, detail, List.of(), false);
    }

    /** Creates a notice about missing records, to be written after this record. */
    AuditRecord notice(String kind, String text) {
        return new AuditRecord(timeMs, zxid, member, Client.SERVICE, kind, List.of(), OK, text);
    }

    /** Whether this is a notice about missing records, which concerns every tenant. */
    boolean isNotice() {
        return operation.equals(RECORDS_LOST) || operation.equals(RECORDS_THINNED);
    }

    /** Returns a copy of this record with the given tenants. */
    AuditRecord of(List<String> names) {
        return new AuditRecord(timeMs, zxid, member, client, operation, paths, outcome, detail, names, isProtected);
    }

    /** Returns a copy that is marked as being about a protected znode. */
    AuditRecord markedProtected() {
        return new AuditRecord(timeMs, zxid, member, client, operation, paths, outcome, detail, tenants, true);
    }

    /**
     * The client that made the request.
     *
     * @param caller the identities, including the address
     * @param session the session, {@link SessionId#NONE} if the request belongs to none
     * @param name the name that the client has given itself, empty if there is none
     * @param isService whether the ensemble itself acted, without a client
     */
    public record Client(Caller caller, SessionId session, String name, boolean isService) {
        /** The ensemble itself. */
        static final Client SERVICE = new Client(Caller.ANONYMOUS, SessionId.NONE, "", true);

        /** A client without a session. */
        public static Client of(Caller caller) {
            return new Client(caller, SessionId.NONE, "", false);
        }

        /** The network address, empty if unknown. */
        public String address() {
            return caller.address();
        }

        /** The proven identities, without groups, and without the hashes from which passwords could be guessed. */
        public List<Identity> users() {
            return caller.identities().stream()
                    .filter(identity ->
                            identity.isProven() && !identity.scheme().equals(Identity.GROUP))
                    .filter(identity -> !identity.equals(Caller.ACL_RESET))
                    .map(Client::withoutHash)
                    .toList();
        }

        private static Identity withoutHash(Identity identity) {
            int colon = identity.id().indexOf(':');
            return identity.scheme().equals(Identity.DIGEST) && colon >= 0
                    ? new Identity(Identity.DIGEST, identity.id().substring(0, colon))
                    : identity;
        }
    }
}
