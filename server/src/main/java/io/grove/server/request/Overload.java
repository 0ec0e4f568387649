package io.grove.server.request;

import java.util.Locale;

/** The limits that can cause OVERLOADED, as values of the label {@code limit}. */
public enum Overload {
    /** Connections from one address. */
    CONNECTIONS,
    /** Calls on one connection. */
    CALLS,
    /** Streams from one address. */
    STREAMS,
    /** Requests in flight at the member, or of one client when little capacity is left. */
    REQUESTS,
    /** Total size of the requests in flight. */
    BYTES,
    /** Writes in flight of one session. */
    WRITES,
    /** Write responses that the client has not acknowledged. */
    UNACKNOWLEDGED,
    /** Number of znodes that the waiting reads may read. */
    READ_COST,
    /** Sessions of the ensemble. */
    SESSIONS,
    /** Watches of one stream. */
    WATCHES,
    /** Size of all watches of the member. */
    WATCHES_BYTES,
    /** Watch streams of the member. */
    WATCH_STREAMS,
    /** Scans of the member. */
    SCANS,
    /** Backups of the member. */
    BACKUPS,
    /** Audit log searches. */
    AUDIT_SEARCHES,
    /** Login attempts that are delayed because of wrong passwords. */
    PASSWORDS,
    /** Tokens that await signature verification. */
    TOKENS,
    /** Data that waits to be sent to one client. */
    OUTBOX,
    /** A tenant's requests per second. */
    TENANT_REQUESTS,
    /** Sessions of a tenant. */
    TENANT_SESSIONS,
    /** Watches of a tenant at the member. */
    TENANT_WATCHES;

    /** The value of the metric label. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
