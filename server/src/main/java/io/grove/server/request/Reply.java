package io.grove.server.request;

import io.grove.access.AccessTable;
import io.grove.access.Decision;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.server.watch.WatchEvent;
import io.grove.session.Session;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.Stat;
import io.grove.tree.ZnodePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of a request, independent of the wire protocol; the endpoints translate it. */
public sealed interface Reply {

    /**
     * A write was applied.
     *
     * @param result its result; never a {@link Result.Failure}
     * @param isAtHead whether the created znode is at the head of its lock queue; null if no lock queue watch was
     *     registered
     */
    record Written(Result result, @Nullable Boolean isAtHead) implements Reply {
        /** A result for a write that registered no lock queue watch. */
        public Written(Result result) {
            this(result, null);
        }
    }

    /**
     * Whether a znode exists.
     *
     * @param stat its metadata, null when it does not exist
     */
    record Existence(@Nullable Stat stat) implements Reply {}

    /**
     * A znode.
     *
     * @param data its data, null and empty differ; not to be changed
     * @param stat its metadata
     */
    record Node(byte @Nullable [] data, Stat stat) implements Reply {}

    /** One page of a paged result. */
    sealed interface Page extends Reply {
        /** Token of the next page, empty on the last one. */
        String nextPageToken();
    }

    /**
     * Children of a znode.
     *
     * @param names in the requested order
     * @param children the same children with metadata, if requested; empty otherwise
     * @param nextPageToken see {@link Page}
     * @param stat metadata of the listed znode
     */
    record Children(List<String> names, List<Child> children, String nextPageToken, Stat stat) implements Page {}

    /**
     * One child.
     *
     * @param name its name
     * @param stat its metadata
     * @param data its data if requested, null and empty differ; not to be changed
     */
    record Child(String name, Stat stat, byte @Nullable [] data) {}

    /**
     * Znodes of a part of the tree.
     *
     * @param nodes a parent before its children, children sorted by name
     * @param nextPageToken see {@link Page}
     */
    record Scanned(List<ScannedNode> nodes, String nextPageToken) implements Page {}

    /**
     * One znode of a scan.
     *
     * @param path its path
     * @param stat its metadata
     * @param data its data if requested, null and empty differ; not to be changed
     */
    record ScannedNode(ZnodePath path, Stat stat, byte @Nullable [] data) {}

    /**
     * The number and size of the descendants of a znode.
     *
     * @param descendants their number, without the znode itself
     * @param dataBytes bytes of their data and of the znode's own
     * @param stat metadata of the znode
     */
    record Descendants(long descendants, long dataBytes, Stat stat) implements Reply {}

    /**
     * A znode's ACL.
     *
     * @param acl the ACL, masked for callers that may not set it
     * @param stat metadata of the znode
     */
    record AccessList(Acl acl, Stat stat) implements Reply {}

    /**
     * A quota and its current use.
     *
     * @param path the path with the quota
     * @param quota the limits
     * @param count znodes at and below the path
     * @param bytes bytes of their data
     */
    record QuotaUsage(ZnodePath path, Quota quota, long count, long bytes) implements Reply {}

    /**
     * Quotas.
     *
     * @param usages by path
     * @param nextPageToken see {@link Page}
     */
    record Quotas(List<QuotaUsage> usages, String nextPageToken) implements Page {}

    /**
     * Ephemerals of a session.
     *
     * @param paths sorted
     * @param nextPageToken see {@link Page}
     */
    record Ephemerals(List<ZnodePath> paths, String nextPageToken) implements Page {}

    /**
     * Sessions of clients.
     *
     * @param sessions by id
     * @param nextPageToken see {@link Page}
     */
    record Sessions(List<ListedSession> sessions, String nextPageToken) implements Page {}

    /**
     * One session.
     *
     * @param session the session
     * @param ephemerals the number of its ephemerals
     */
    record ListedSession(Session session, long ephemerals) {}

    /**
     * The results of a batch of queries.
     *
     * @param replies one for each query; some may be rejections
     */
    record Batch(List<Reply> replies) implements Reply {}

    /**
     * The identities of the caller.
     *
     * @param identities the address, and all proven identities
     */
    record CallerKnown(List<Identity> identities) implements Reply {
        /** Copies the list. */
        public CallerKnown {
            identities = List.copyOf(identities);
        }
    }

    /**
     * An identity was proven.
     *
     * @param identities all identities of the caller from now on
     */
    record Authenticated(List<Identity> identities) implements Reply {
        /** Copies the list. */
        public Authenticated {
            identities = List.copyOf(identities);
        }
    }

    /**
     * The access policy.
     *
     * @param isComplete whether the caller may see the hashes of passwords in it
     */
    record Policy(AccessTable table, boolean isComplete) implements Reply {}

    /** The result of a permission or duty check. */
    record Decided(Decision decision) implements Reply {}

    /** The member has caught up. */
    record Synced() implements Reply {}

    /** The watch is registered. */
    record WatchAdded() implements Reply {}

    /** The watch exists. */
    record WatchFound() implements Reply {}

    /**
     * Watches were removed.
     *
     * @param watchIds their ids, in order
     */
    record WatchesRemoved(List<Long> watchIds) implements Reply {}

    /**
     * A session was opened by a unary call.
     *
     * @param sessionId the session
     * @param secret its secret
     * @param timeoutMs the timeout that applies
     */
    record SessionOpened(SessionId sessionId, byte[] secret, long timeoutMs) implements Reply {}

    /**
     * A leader has confirmed a heartbeat.
     *
     * @param timeoutMs the session does not expire for this time after the heartbeat was sent
     */
    record KeptAlive(long timeoutMs) implements Reply {}

    /**
     * The state of a session's contender for a lock.
     *
     * @param znode its znode
     * @param token the zxid at which that znode was created
     * @param isHolder whether it holds the lock
     */
    record Contender(ZnodePath znode, long token, boolean isHolder) implements Reply {}

    /** The contender no longer exists. */
    record Unlocked() implements Reply {}

    /** The holders of a lock, in queue order. */
    record Holders(List<Holder> holders) implements Reply {}

    /**
     * One holder of a lock.
     *
     * @param znode its znode
     * @param stat the metadata of that znode
     * @param value the text that it has stored for others
     */
    record Holder(ZnodePath znode, Stat stat, String value) {}

    /** The events that a poll has found, in order. They are complete up to the zxid of the response. */
    record Polled(List<WatchEvent> events) implements Reply {}

    /** A session was closed or revoked by a unary call. */
    record SessionClosed() implements Reply {}

    /**
     * The request was rejected.
     *
     * @param reason why
     * @param message a human-readable sentence
     * @param metadata machine-readable details, with the keys of {@code grove.v1.Error.metadata}
     * @param failedOperation for a commit the index of the failed operation, -1 otherwise
     * @param operations the number of operations of the commit, 0 when none of them failed
     */
    record Rejection(
            RejectionReason reason, String message, Map<String, String> metadata, int failedOperation, int operations)
            implements Reply {
        /** Key of the limit that was reached, for OVERLOADED. */
        public static final String LIMITED_BY = "limited_by";

        /** Key of the time after which the client may retry, for OVERLOADED. */
        public static final String RETRY_AFTER_MS = "retry_after_ms";

        /** Copies the map. */
        public Rejection {
            metadata = Map.copyOf(metadata);
        }

        /** The rejection of a single request, or of a commit as a whole. */
        public Rejection(RejectionReason reason, String message, Map<String, String> metadata, int failedOperation) {
            this(reason, message, metadata, failedOperation, 0);
        }

        /** A rejection without details. */
        public static Rejection of(RejectionReason reason, String message) {
            return new Rejection(reason, message, Map.of(), -1);
        }

        /**
         * The rejection for a feature level that is not reached. A new ensemble raises its level with its first
         * command, so at zxid 0 the error is retryable instead.
         */
        public static Rejection belowLevel(long zxid, RejectionReason reason, String message) {
            return zxid == 0 ? of(RejectionReason.NO_LEADER, "the ensemble is still starting") : of(reason, message);
        }

        /** A malformed request. */
        public static Rejection badArguments(String message) {
            return of(RejectionReason.BAD_ARGUMENTS, message);
        }

        /** Something is larger than a limit. */
        public static Rejection tooLarge(String what, long actual, long limit) {
            return tooLarge(what, actual, limit, "bytes");
        }

        /** Something is larger than the limit that a setting defines. */
        public static Rejection beyondSetting(String what, long actual, long limit, String setting) {
            Rejection plain = tooLarge(what, actual, limit);
            return new Rejection(plain.reason(), plain.message() + " (" + setting + ")", plain.metadata(), -1);
        }

        /** Something is larger than a limit, in the given unit. */
        public static Rejection tooLarge(String what, long actual, long limit, String unit) {
            return new Rejection(
                    RejectionReason.TOO_LARGE,
                    what + " has " + actual + " " + unit + "; the limit is " + limit,
                    Map.of("actual", Long.toString(actual), "limit", Long.toString(limit)),
                    -1);
        }

        /** The znode does not exist. */
        public static Rejection noNode(ZnodePath path) {
            return new Rejection(
                    RejectionReason.NO_NODE, "there is no znode " + path, Map.of("path", path.value()), -1);
        }

        /** The ACL does not grant this permission. */
        public static Rejection noAuth(Permission permission, ZnodePath path) {
            return of(Denial.byAcl(permission, path), path);
        }

        /** The caller lacks a permission for a request about this path. */
        public static Rejection of(Denial denial, ZnodePath path) {
            Map<String, String> facts = new HashMap<>();
            facts.put("path", path.value());
            facts.put("permission", denial.permission().name());
            if (!denial.isByAcl()) {
                facts.put(denial.pathFact(), denial.path().value());
            }
            return new Rejection(RejectionReason.NO_AUTH, denial.text(), facts, -1);
        }

        /** Adds the likely cause to NO_AUTH if the issuer has left the groups out of the caller's token. */
        public Rejection explainedTo(Caller caller) {
            if (reason != RejectionReason.NO_AUTH
                    || caller.identities().stream().noneMatch(Identity::isOmittedGroups)) {
                return this;
            }
            String cause = "; the caller's token has no groups, because its issuer omitted them";
            return new Rejection(reason, message + cause, metadata, failedOperation, operations);
        }

        /** A limit is reached; the client may retry after this time. */
        public static Rejection overloaded(Overload limit, String message, long retryAfterMs) {
            return new Rejection(
                    RejectionReason.OVERLOADED,
                    message,
                    Map.of(LIMITED_BY, limit.label(), RETRY_AFTER_MS, Long.toString(retryAfterMs)),
                    -1);
        }

        /** OVERLOADED, because a tenant has reached its limit of {@code max} of the resource named {@code things}. */
        public static Rejection ofTenant(Overload limit, String tenant, long max, String things, long retryAfterMs) {
            return new Rejection(
                    RejectionReason.OVERLOADED,
                    "the tenant " + tenant + " is at its limit of " + max + " " + things + ": try again in "
                            + retryAfterMs + " ms",
                    Map.of(
                            LIMITED_BY,
                            limit.label(),
                            RETRY_AFTER_MS,
                            Long.toString(retryAfterMs),
                            "tenant",
                            tenant,
                            "limit",
                            Long.toString(max)),
                    -1);
        }

        /** A rejection by the state machine, of a command with this number of operations. */
        public static Rejection of(Result.Failure failure, Explanation explanation, int operations) {
            Map<String, String> metadata = new HashMap<>();
            explanation.facts().forEach(fact -> metadata.put(fact.name(), fact.value()));
            if (!failure.path().isEmpty()) {
                metadata.put("path", failure.path());
            }
            String path = metadata.getOrDefault("path", "");
            return new Rejection(
                    RejectionReason.of(failure.code()),
                    explanation.text().isEmpty()
                            ? sentence(failure.code()) + (path.isEmpty() ? "" : ": " + path)
                            : explanation.text(),
                    metadata,
                    failure.failedOperation(),
                    failure.failedOperation() < 0 ? 0 : operations);
        }

        private static String sentence(ErrorCode code) {
            return switch (code) {
                case BAD_ARGUMENTS -> "the request is malformed";
                case NO_NODE -> "the znode, or the parent of a new one, does not exist";
                case NODE_EXISTS -> "the znode already exists";
                case NOT_EMPTY -> "the znode has children";
                case BAD_VERSION -> "the version does not match";
                case NO_CHILDREN_FOR_EPHEMERALS -> "the parent is ephemeral and cannot have children";
                case RUNTIME_INCONSISTENCY -> "an earlier operation of the same commit failed";
                case SESSION_EXPIRED -> "the session does not exist, or has expired";
                case SESSION_MOVED -> "the session has since been attached elsewhere";
                case WRONG_SECRET -> "the secret does not belong to the session";
                case DUPLICATE_WRITE -> "the result of this write was acknowledged and has been discarded";
                case WRITE_OUT_OF_ORDER -> "the write number does not follow the last one";
                case NO_AUTH -> "the ACL does not allow it";
                case INVALID_ACL -> "the ACL is not valid for this caller";
                case QUOTA_EXCEEDED -> "a quota, or the session's ephemeral znode limit, would be exceeded";
                case TOO_LARGE ->
                    "the reads of the commit return too much data, or the parents or the tree are too deep";
                case OVERLOADED -> "a tenant's rate limit did not pass the write in time";
                case UNIMPLEMENTED -> "the member does not know the operation";
            };
        }
    }

    /** The reply to a write. */
    static Reply of(Applied applied) {
        int operations = applied.envelope().command() instanceof Command.Multi multi
                ? multi.operations().size()
                : 0;
        return applied.result() instanceof Result.Failure failure
                ? Rejection.of(failure, applied.explanation(), operations)
                : new Written(applied.result());
    }
}
