package io.grove.server.audit;

import io.grove.api.internal.text.Spelling;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the audit records that meet all of these conditions.
 *
 * @param path only records about this znode, its descendants, or the deletion of a tree that contained it; empty for
 *     all
 * @param sinceMs only records from this time on, milliseconds since 1970
 * @param untilMs only records before this time
 * @param user only records of this user, identity, address, client, session, or of the {@link #SERVICE}; empty for all
 * @param operations only these operations; empty for all
 * @param isRejected whether to select only what was rejected
 * @param tenants only records of these tenants; empty for all
 */
public record AuditFilter(
        String path,
        long sinceMs,
        long untilMs,
        String user,
        Set<String> operations,
        boolean isRejected,
        Set<String> tenants) {
    /** Selects all records. */
    public static final AuditFilter ALL = new AuditFilter("", 0, Long.MAX_VALUE, "", Set.of(), false);

    /** The user that stands for the ensemble itself. */
    public static final String SERVICE = "service";

    private static final String DELETE_TREE = "delete_tree";

    /** Matches paths that need no escaping in a JSON line. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9/_.-]+");

    /** Copies the sets. Throws {@link IllegalArgumentException} for an operation that no record can have. */
    public AuditFilter {
        for (String operation : operations) {
            if (!AuditRecord.OPERATIONS.contains(operation)) {
                throw new IllegalArgumentException(Spelling.unknown("operation", operation, AuditRecord.OPERATIONS));
            }
        }
        operations = Set.copyOf(operations);
        tenants = Set.copyOf(tenants);
    }

    /** Selects records of any tenant or none. */
    public AuditFilter(
            String path, long sinceMs, long untilMs, String user, Set<String> operations, boolean isRejected) {
        this(path, sinceMs, untilMs, user, operations, isRejected, Set.of());
    }

    /**
     * Whether a line may hold a matching record. This check avoids parsing most lines, which are about other znodes.
     */
    boolean mayMatch(String line) {
        return !PLAIN.matcher(path).matches()
                || line.contains(path)
                || line.contains(DELETE_TREE)
                || line.contains("\"operation\":\"records_");
    }

    boolean matches(AuditRecord record) {
        return record.timeMs() >= sinceMs
                && record.timeMs() < untilMs
                // The notice that old records were dropped always matches, because older results would otherwise look
                // complete.
                && (record.operation().equals(AuditRecord.RECORDS_THINNED) || selects(record));
    }

    private boolean selects(AuditRecord record) {
        return (operations.isEmpty() || operations.contains(record.operation()))
                && !(isRejected && record.outcome().equals(AuditRecord.OK))
                && (path.isEmpty()
                        // A requested notice about missing records passes the path filter, because those records may
                        // have been about any path.
                        || (record.isNotice() && operations.contains(record.operation()))
                        || record.paths().stream().anyMatch(about -> isAbout(record, about)))
                && (tenants.isEmpty()
                        || record.isNotice()
                        || record.tenants().stream().anyMatch(tenants::contains))
                && (user.isEmpty() || isBy(record.client()));
    }

    private boolean isAbout(AuditRecord record, String about) {
        return about.equals(path)
                || isBelow(about, path)
                || (record.operation().equals(DELETE_TREE) && isBelow(path, about));
    }

    private static boolean isBelow(String path, String top) {
        return path.startsWith(top) && (top.endsWith("/") || path.startsWith("/", top.length()));
    }

    private boolean isBy(AuditRecord.Client client) {
        return (client.isService() && user.equals(SERVICE))
                || client.name().equals(user)
                || client.address().equals(user)
                || isSession(client.session())
                || client.users().stream().anyMatch(this::isUser);
    }

    /** Matches a session id in decimal, as in command output, or in hexadecimal, as in the log. */
    private boolean isSession(SessionId session) {
        return !session.isNone() && (user.equals(Long.toString(session.value())) || user.equals(session.toString()));
    }

    private boolean isUser(Identity identity) {
        return identity.toString().equals(user)
                || identity.id().equals(user)
                || (identity.scheme().equals(Identity.X509) && isInName(identity.id()));
    }

    /** Whether the user is the CN of a distinguished name such as {@code CN=ann,O=Example}. */
    private boolean isInName(String distinguishedName) {
        String part = "cn=" + user.toLowerCase(Locale.ROOT);
        return Stream.of(distinguishedName.toLowerCase(Locale.ROOT).split(",", -1))
                .anyMatch(name -> name.strip().equals(part));
    }
}
