package io.grove.server.request;

import io.grove.command.ErrorCode;
import java.util.Arrays;
import java.util.Locale;

/** Why a request was rejected. The names are those of {@code grove.v1.ErrorReason}, which explains each to clients. */
public enum RejectionReason {
    /** A field is missing, malformed or out of range. */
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
    /** An earlier operation of the same commit failed. */
    RUNTIME_INCONSISTENCY,
    /** The session does not exist or has expired. */
    SESSION_EXPIRED,
    /** The client has since reattached to the session on another stream. */
    SESSION_MOVED,
    /** The secret is not the session's. */
    WRONG_SECRET,
    /** Larger than a limit. */
    TOO_LARGE,
    /** Too much is in flight. */
    OVERLOADED,
    /** No leader is known. */
    NO_LEADER,
    /** The member is not fresh enough for the read. */
    STALE_READ_REFUSED,
    /** The member stopped waiting; the write may or may not be applied. */
    OUTCOME_UNKNOWN,
    /** The result of this write was discarded. */
    DUPLICATE_WRITE,
    /** The write number does not follow the last one. */
    WRITE_OUT_OF_ORDER,
    /** No watch with this id. */
    NO_WATCH,
    /** The operation is not known. */
    UNIMPLEMENTED,
    /** A bug in the member. */
    INTERNAL,
    /** The ACL or the policy does not grant the permission. */
    NO_AUTH,
    /** The ACL is malformed. */
    INVALID_ACL,
    /** The credential was not accepted. */
    AUTH_FAILED,
    /** A quota would be exceeded. */
    QUOTA_EXCEEDED,
    /** The state of that zxid is no longer kept. */
    COMPACTED,
    /** No member, or no voter, has this id. */
    NO_MEMBER,
    /** A member already has this id or one of these addresses, or already has a vote. */
    MEMBER_EXISTS,
    /** The member does not respond, was not started to join, or has not caught up in time. */
    MEMBER_NOT_READY,
    /** After the change, the running voters would not be a majority. */
    QUORUM_AT_RISK,
    /** Another change of the membership is in progress. */
    CHANGE_IN_PROGRESS,
    /** The request needs a higher feature level. */
    UPGRADE_NOT_FINISHED,
    /** The token has expired. */
    TOKEN_EXPIRED,
    /** The key of the token cannot be fetched now. */
    ISSUER_UNAVAILABLE;

    /** The reason of the same name. */
    public static RejectionReason of(ErrorCode code) {
        return switch (code) {
            case BAD_ARGUMENTS -> BAD_ARGUMENTS;
            case NO_NODE -> NO_NODE;
            case NODE_EXISTS -> NODE_EXISTS;
            case NOT_EMPTY -> NOT_EMPTY;
            case BAD_VERSION -> BAD_VERSION;
            case NO_CHILDREN_FOR_EPHEMERALS -> NO_CHILDREN_FOR_EPHEMERALS;
            case RUNTIME_INCONSISTENCY -> RUNTIME_INCONSISTENCY;
            case SESSION_EXPIRED -> SESSION_EXPIRED;
            case SESSION_MOVED -> SESSION_MOVED;
            case WRONG_SECRET -> WRONG_SECRET;
            case DUPLICATE_WRITE -> DUPLICATE_WRITE;
            case WRITE_OUT_OF_ORDER -> WRITE_OUT_OF_ORDER;
            case NO_AUTH -> NO_AUTH;
            case INVALID_ACL -> INVALID_ACL;
            case QUOTA_EXCEEDED -> QUOTA_EXCEEDED;
            case TOO_LARGE -> TOO_LARGE;
            case OVERLOADED -> OVERLOADED;
            case UNIMPLEMENTED -> UNIMPLEMENTED;
        };
    }

    /** The reason as the result label of a metric. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The code of the same name, for the log; BAD_ARGUMENTS for a reason for which no write is rejected. */
    public ErrorCode code() {
        return Arrays.stream(ErrorCode.values())
                .filter(code -> of(code) == this)
                .findAny()
                .orElse(ErrorCode.BAD_ARGUMENTS);
    }
}
