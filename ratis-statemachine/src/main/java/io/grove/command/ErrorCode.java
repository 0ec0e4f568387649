package io.grove.command;

/**
 * Why the state machine rejected a command. Deterministic: every member gets the same code. The names are those of
 * {@code grove.v1.ErrorReason}, which explains each to clients.
 */
public enum ErrorCode {
    /** A field is malformed or out of range. */
    BAD_ARGUMENTS,
    /** The znode, or the parent of the one to be created, does not exist. */
    NO_NODE,
    /** The znode to be created exists. */
    NODE_EXISTS,
    /** The znode to be deleted has children. */
    NOT_EMPTY,
    /** The version is not the expected one. */
    BAD_VERSION,
    /** The parent is ephemeral. */
    NO_CHILDREN_FOR_EPHEMERALS,
    /** An earlier operation of the same multi failed. */
    RUNTIME_INCONSISTENCY,
    /** The session does not exist or has expired. */
    SESSION_EXPIRED,
    /** The client has since reattached to the session; the command has an old epoch. */
    SESSION_MOVED,
    /** The secret is not the session's. */
    WRONG_SECRET,
    /** The client has acknowledged this write number, and its result is forgotten. */
    DUPLICATE_WRITE,
    /** The write number skips an earlier write of the session; the member then resends the writes in order. */
    WRITE_OUT_OF_ORDER,
    /** The ACL does not give the caller this permission. */
    NO_AUTH,
    /** The caller may not set this ACL. */
    INVALID_ACL,
    /** A hard quota, or the session's limit of ephemerals, would be exceeded. */
    QUOTA_EXCEEDED,
    /** The reads of a multi return too much, or there are too many parents to create or znodes to delete. */
    TOO_LARGE,
    /** A tenant's rate limit did not pass the write in time. Only a {@link Command.Rejected} has this code. */
    OVERLOADED,
    /** The member does not know the operation. Only a {@link Command.Rejected} has this code. */
    UNIMPLEMENTED
}
