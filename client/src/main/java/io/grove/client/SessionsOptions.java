package io.grove.client;

/**
 * Selects a page of sessions.
 *
 * @param pageSize largest number of sessions in the page; 0 means as many as the ensemble allows, which is 1,000
 * @param pageToken {@link Page#nextPageToken()} of the previous page; empty for the first page
 * @param read how to serve the read
 * @param tenant only the sessions of this tenant; empty for all that the caller may see
 */
public record SessionsOptions(int pageSize, String pageToken, ReadOptions read, String tenant) {

    /** Returns a copy that selects only this tenant's sessions. */
    public SessionsOptions ofTenant(String name) {
        return new SessionsOptions(pageSize, pageToken, read, name);
    }

    /** The first page, with LINEARIZABLE consistency. */
    public static SessionsOptions first() {
        return new SessionsOptions(0, "", ReadOptions.linearizable(), "");
    }

    /** Returns a copy that selects the next page, given {@link Page#nextPageToken()}. */
    public SessionsOptions after(String token) {
        return new SessionsOptions(pageSize, token, read, tenant);
    }
}
