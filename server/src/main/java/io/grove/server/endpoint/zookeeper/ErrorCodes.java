package io.grove.server.endpoint.zookeeper;

import io.grove.server.request.RejectionReason;

/** Rejections as ZooKeeper's error codes, {@code KeeperException.Code}. */
final class ErrorCodes {
    static final int OK = 0;
    static final int RUNTIME_INCONSISTENCY = -2;
    static final int MARSHALLING_ERROR = -5;
    static final int UNIMPLEMENTED = -6;
    static final int NO_NODE = -101;
    static final int AUTH_FAILED = -115;
    static final int NOT_READ_ONLY = -119;
    static final int AUTHENTICATION_REQUIRED = -124;

    private ErrorCodes() {}

    static int of(RejectionReason reason) {
        return switch (reason) {
            case NO_NODE -> NO_NODE;
            case NODE_EXISTS -> -110;
            case NOT_EMPTY -> -111;
            case BAD_VERSION -> -103;
            case NO_CHILDREN_FOR_EPHEMERALS -> -108;
            case RUNTIME_INCONSISTENCY -> RUNTIME_INCONSISTENCY;
            case SESSION_EXPIRED, WRONG_SECRET -> -112;
            case SESSION_MOVED -> -118;
            case NO_WATCH -> -121;
            case UNIMPLEMENTED -> UNIMPLEMENTED;
            case NO_AUTH -> -102;
            case INVALID_ACL -> -114;
            case AUTH_FAILED, TOKEN_EXPIRED, ISSUER_UNAVAILABLE -> AUTH_FAILED;
            case QUOTA_EXCEEDED -> -125;
            // "No quorum of new config is connected and up-to-date".
            case MEMBER_NOT_READY, QUORUM_AT_RISK -> -13;
            case CHANGE_IN_PROGRESS -> -14;
            // ZooKeeper has no code for "too large", or for a rejected watch; other requests wait during an overload.
            // All clients know this code, and fail only the request. Curator would take OPERATIONTIMEOUT for a lost
            // connection and give up its session, and kazoo's I/O thread dies on THROTTLEDOP.
            case BAD_ARGUMENTS, TOO_LARGE, OVERLOADED, NO_MEMBER, MEMBER_EXISTS, UPGRADE_NOT_FINISHED -> -8;
            case NO_LEADER,
                    STALE_READ_REFUSED,
                    OUTCOME_UNKNOWN,
                    DUPLICATE_WRITE,
                    WRITE_OUT_OF_ORDER,
                    INTERNAL,
                    COMPACTED -> -1;
        };
    }

    /**
     * Whether this member cannot serve the client, or does not know its request's outcome. ZooKeeper closes the
     * connection in that case, and its clients connect to another member and report CONNECTIONLOSS to the application.
     */
    static boolean isConnectionLoss(RejectionReason reason) {
        return switch (reason) {
            case NO_LEADER, STALE_READ_REFUSED, OUTCOME_UNKNOWN, DUPLICATE_WRITE, WRITE_OUT_OF_ORDER, INTERNAL -> true;
            default -> false;
        };
    }
}
