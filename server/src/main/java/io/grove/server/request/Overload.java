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
    /** Answers without an acknowledgement of the client. */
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
    /** Never reported, because pins give way instead. The label stays for existing dashboards. */
    PAGED_READS,
    /** Scans of the member. */
    SCANS,
    /** Backups of the member. */
    BACKUPS,
    /** Searches in the records of who did what. */
    AUDIT_SEARCHES,
    /** Attempts that wait behind wrong passwords. */
    PASSWORDS,
    /** Tokens that wait for the check of their signature. */
    TOKENS,
    /** Data that waits to be sent to one client. */
    OUTBOX,
    /** Requests a second of a tenant. */
    TENANT_REQUESTS,
    /** Sessions of a tenant. */
    TENANT_SESSIONS,
    /** Watches of a tenant at the member. */
    TENANT_WATCHES;

    /** The label. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
