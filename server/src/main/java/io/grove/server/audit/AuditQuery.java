package io.grove.server.audit;

import io.grove.server.read.Visibility;

/**
 * Requests a page of records.
 *
 * @param filter selects them
 * @param count largest number of records
 * @param pageToken {@link AuditPage#nextPageToken} of the page before; empty for the first one
 * @param afterToken {@link AuditPage#newestToken} of an earlier answer: only what was recorded after it; empty for all
 * @param visibility what the reader may see; the filter applies to that alone
 */
public record AuditQuery(AuditFilter filter, int count, String pageToken, String afterToken, Visibility visibility) {
    /** For a reader who may see everything. */
    public AuditQuery(AuditFilter filter, int count, String pageToken, String afterToken) {
        this(filter, count, pageToken, afterToken, Visibility.WHOLE);
    }

    /** The same for another reader. */
    public AuditQuery in(Visibility other) {
        return new AuditQuery(filter, count, pageToken, afterToken, other);
    }

    /** Whether both tokens are such as a member gives. */
    public boolean hasGoodTokens() {
        return isGood(pageToken) && isGood(afterToken);
    }

    private static boolean isGood(String token) {
        return token.isEmpty() || AuditPosition.parse(token) != null;
    }

    /** Where to begin, towards older records. */
    AuditPosition from() {
        AuditPosition given = AuditPosition.parse(pageToken);
        return given == null ? AuditPosition.NEWEST : given;
    }

    /** Where to end. */
    AuditPosition after() {
        AuditPosition given = AuditPosition.parse(afterToken);
        return given == null ? AuditPosition.OLDEST : given;
    }
}
