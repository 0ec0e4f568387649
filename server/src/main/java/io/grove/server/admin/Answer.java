package io.grove.server.admin;

import io.grove.server.text.Escapes;

/**
 * An HTTP response.
 *
 * @param status the status code
 * @param type type of the content
 * @param text the content
 */
record Answer(int status, String type, String text) {
    static final int OK = 200;
    static final int BAD_REQUEST = 400;
    static final int UNAUTHORIZED = 401;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int TOO_MANY_REQUESTS = 429;
    static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    /** A human-readable line, which may repeat parts of the request. */
    static Answer line(int status, String line) {
        return new Answer(status, "text/plain; charset=utf-8", Escapes.line(line) + "\n");
    }

    /** The result of a probe. */
    static Answer of(Probe.Finding finding) {
        return line(finding.isGood() ? OK : UNAVAILABLE, finding.reason());
    }
}
