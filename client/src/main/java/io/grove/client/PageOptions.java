package io.grove.client;

/**
 * Selects a page of children. All pages are read from the same state as the first page.
 *
 * @param pageSize largest number of children in the page; 0 means as many as the ensemble allows, which is 10,000
 * @param pageToken {@link Children#nextPageToken()} of the previous page; empty for the first page
 * @param list selects the children; the same for all pages
 * @param read how to serve the read; the same for all pages. The first page registers the watch, if any
 */
public record PageOptions(int pageSize, String pageToken, ListOptions list, ReadOptions read) {
    /** Throws {@link IllegalArgumentException} for a negative size. */
    public PageOptions {
        if (pageSize < 0) {
            throw new IllegalArgumentException("pageSize " + pageSize + " is negative");
        }
    }

    /** The first page, with SESSION consistency. */
    public static PageOptions first(int pageSize) {
        return new PageOptions(pageSize, "", ListOptions.names(), ReadOptions.session());
    }

    /** Returns a copy that selects the next page, given {@link Children#nextPageToken()}. */
    public PageOptions after(String token) {
        return new PageOptions(pageSize, token, list, read);
    }

    /** Returns a copy with these list options. */
    public PageOptions withList(ListOptions other) {
        return new PageOptions(pageSize, pageToken, other, read);
    }
}
