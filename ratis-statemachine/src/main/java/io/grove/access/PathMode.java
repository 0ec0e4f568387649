package io.grove.access;

/** Whether a path needs grants. */
public enum PathMode {
    /** It needs none, unless an ancestor is closed. */
    OPEN,
    /** It needs none, but the members record who has none. */
    REPORT,
    /** Requests at and below it need a grant. */
    CLOSED
}
