package io.grove.client;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Filters audit records. A record must meet all conditions.
 *
 * @param path only records about this znode, its descendants, or the deletion of a tree that contained it; empty for
 *     all
 * @param since only records from this time on
 * @param until only records before this time
 * @param user only records of this user, identity, address, client or session, or of the {@code service} itself; empty
 *     for all
 * @param operations only these operations; empty for all
 * @param isRefused whether to select only rejected requests
 * @param pageSize largest number of records in a page, at most 1,000; 0 means 100
 * @param pageToken {@link AuditPage#nextPageToken()} of the previous page; empty for the first page
 * @param afterToken {@link AuditPage#newestToken()} of an earlier response from the same member, to select only newer
 *     records; empty for all
 * @param tenant only the records of this tenant; empty for all that the caller may see
 */
public record AuditOptions(
        String path,
        Optional<Instant> since,
        Optional<Instant> until,
        String user,
        Set<String> operations,
        boolean isRefused,
        int pageSize,
        String pageToken,
        String afterToken,
        String tenant) {
    /** Copies the set. */
    public AuditOptions {
        operations = Set.copyOf(operations);
    }

    /** A copy that selects only this tenant's records. */
    public AuditOptions ofTenant(String name) {
        return new AuditOptions(path, since, until, user, operations, isRefused, pageSize, pageToken, afterToken, name);
    }

    /** Selects all records, newest first. */
    public static AuditOptions all() {
        return new AuditOptions("", Optional.empty(), Optional.empty(), "", Set.of(), false, 0, "", "", "");
    }

    /** A copy that selects the next page, given {@link AuditPage#nextPageToken()}. */
    public AuditOptions next(String token) {
        return new AuditOptions(path, since, until, user, operations, isRefused, pageSize, token, afterToken, tenant);
    }

    /** A copy that selects only records from this time on. */
    public AuditOptions since(Instant time) {
        return new AuditOptions(
                path, Optional.of(time), until, user, operations, isRefused, pageSize, pageToken, afterToken, tenant);
    }

    /** A copy that selects only the records added after the response with this {@link AuditPage#newestToken()}. */
    public AuditOptions after(String token) {
        return new AuditOptions(path, since, until, user, operations, isRefused, pageSize, "", token, tenant);
    }
}
