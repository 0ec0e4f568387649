package io.grove.command;

import io.grove.access.AccessEdit;
import io.grove.tree.Acl;
import io.grove.tree.ChildFilter;
import io.grove.tree.CreateMode;
import io.grove.tree.FirstNumbers;
import io.grove.tree.Quota;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One write, of a client or of the ensemble itself, as it is stored in the log. Immutable; byte arrays are never
 * changed after they were passed in. The outcome depends only on the command, the envelope, the batch's time and the
 * state: not on a clock or on random numbers (APPLY_IS_DETERMINISTIC).
 */
public sealed interface Command {

    /** The simple name of the record. A {@link Rejected} stores it in the log, so records must not be renamed. */
    default String recordName() {
        return getClass().getSimpleName();
    }

    /** The command's target path, as it was sent; empty for a command without a path. */
    default String target() {
        return "";
    }

    /** An upper bound for the size in the log, in bytes, so that entries stay within the log's limit. */
    long encodedBytesMax();

    /** A command whose fields, except for its target, have a fixed size. */
    sealed interface FixedSize extends Command {
        @Override
        default long encodedBytesMax() {
            return EncodedBytes.ofText(target());
        }
    }

    /** A command that names an existing znode, or one that could exist. */
    sealed interface OfPath extends Command {
        /** The path of the znode. */
        ZnodePath path();

        @Override
        default String target() {
            return path().value();
        }
    }

    /** A command that clients may send. */
    sealed interface OfClient extends Command {}

    /** A command that is allowed in a {@link Multi}. */
    sealed interface Operation extends OfClient {}

    /**
     * Creates a znode.
     *
     * @param path the new znode; for a sequential mode the prefix to which the number is appended, which may end in "/"
     * @param data its data, null and empty differ
     * @param mode its kind and naming
     * @param owner for an ephemeral the session that owns it, {@link SessionId#NONE} otherwise
     * @param ttlMs time to live in milliseconds if the mode has one, 0 otherwise
     * @param acl its ACL, which may contain {@code auth}
     * @param ifExists what to do when the znode exists
     * @param parents what to do when its parent does not exist
     * @param first the znode's initial version and sequence number, if it is new
     * @param seenZxid if given, the command does nothing if the owner has gained or lost a contender in the parent's
     *     lock queue after this zxid. So a repeated, concurrent or late {@code Lock} call adds no second contender
     */
    record Create(
            String path,
            byte @Nullable [] data,
            CreateMode mode,
            SessionId owner,
            long ttlMs,
            Acl acl,
            IfExists ifExists,
            CreateParents parents,
            FirstNumbers first,
            OptionalLong seenZxid)
            implements Operation {
        @Override
        public String target() {
            return path;
        }

        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(path) + EncodedBytes.ofData(data) + EncodedBytes.of(acl);
        }

        /** Without a condition. */
        public Create(
                String path,
                byte @Nullable [] data,
                CreateMode mode,
                SessionId owner,
                long ttlMs,
                Acl acl,
                IfExists ifExists,
                CreateParents parents,
                FirstNumbers first) {
            this(path, data, mode, owner, ttlMs, acl, ifExists, parents, first, OptionalLong.empty());
        }

        /** With version and sequence number 0. */
        public Create(
                String path,
                byte @Nullable [] data,
                CreateMode mode,
                SessionId owner,
                long ttlMs,
                Acl acl,
                IfExists ifExists,
                CreateParents parents) {
            this(path, data, mode, owner, ttlMs, acl, ifExists, parents, FirstNumbers.NONE);
        }

        /** Open to everyone, without a time to live; rejected if the znode exists or its parent does not. */
        public Create(String path, byte @Nullable [] data, CreateMode mode, SessionId owner) {
            this(path, data, mode, owner, 0, Acl.OPEN, IfExists.FAIL, CreateParents.NO);
        }

        /** The same command with another TTL. */
        public Create withTtlMs(long otherMs) {
            return new Create(path, data, mode, owner, otherMs, acl, ifExists, parents, first, seenZxid);
        }

        /** The same command with another rule for an existing znode. */
        public Create withIfExists(IfExists other) {
            return new Create(path, data, mode, owner, ttlMs, acl, other, parents, first, seenZxid);
        }

        /** The same command with another owner. */
        public Create withOwner(SessionId other) {
            return new Create(path, data, mode, other, ttlMs, acl, ifExists, parents, first, seenZxid);
        }

        /** The same command with another condition. */
        public Create withSeenZxid(OptionalLong other) {
            return new Create(path, data, mode, owner, ttlMs, acl, ifExists, parents, first, other);
        }
    }

    /** What a create command does when the znode exists. */
    enum IfExists {
        /** The command is rejected. */
        FAIL,
        /** The command changes nothing and succeeds. */
        KEEP,
        /** The command sets the data. */
        SET_DATA
    }

    /** How missing ancestors of a new znode are created. */
    enum CreateParents {
        /** They are not created: the command is rejected. */
        NO,
        /** As persistent znodes. */
        PERSISTENT,
        /** As containers. */
        CONTAINER
    }

    /**
     * Deletes a znode without children.
     *
     * @param path the znode
     * @param expected the condition on the znode
     */
    record Delete(ZnodePath path, Expected expected) implements Operation, OfPath, FixedSize {}

    /**
     * Deletes a znode and all its descendants.
     *
     * @param path the znode at the top
     * @param expected the condition on that znode
     * @param limit the command is rejected if it would delete more znodes than this
     */
    record DeleteTree(ZnodePath path, Expected expected, int limit) implements Operation, OfPath, FixedSize {}

    /**
     * Sets the data of a znode.
     *
     * @param path the znode
     * @param data its new data, null and empty differ
     * @param expected the condition on the znode
     */
    record SetData(ZnodePath path, byte @Nullable [] data, Expected expected) implements Operation, OfPath {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(path.value()) + EncodedBytes.ofData(data);
        }
    }

    /**
     * Adds to the number in a znode. From feature level 2 on.
     *
     * @param path the znode
     * @param delta the number to add
     */
    record Add(ZnodePath path, long delta) implements Operation, OfPath, FixedSize {
        /** The length of the longest sum as text. */
        public static final int SUM_BYTES_MAX = 20;
    }

    /**
     * A condition: the znode exists and is as expected. Only within a {@link Multi}.
     *
     * @param path the znode
     * @param expected the condition on the znode
     */
    record Check(ZnodePath path, Expected expected) implements Operation, OfPath, FixedSize {}

    /**
     * A condition: the znode does not exist. Only within a {@link Multi}.
     *
     * @param path the znode
     */
    record CheckNotExists(ZnodePath path) implements Operation, OfPath, FixedSize {}

    /**
     * Reads whether a znode exists. Only within a {@link Multi}.
     *
     * @param path the znode
     */
    record ReadStat(ZnodePath path) implements Operation, OfPath, FixedSize {}

    /**
     * Reads a znode. Only within a {@link Multi}.
     *
     * @param path the znode
     */
    record ReadData(ZnodePath path) implements Operation, OfPath, FixedSize {}

    /**
     * Reads the names of children. Only within a {@link Multi}.
     *
     * @param path the parent
     * @param filter selects the children
     * @param isDescending whether to list them in reverse order
     */
    record ReadChildren(ZnodePath path, ChildFilter filter, boolean isDescending)
            implements Operation, OfPath, FixedSize {}

    /**
     * Sets an ACL.
     *
     * @param path the znode
     * @param acl the ACL, which may contain {@code auth}
     * @param expectedAversion the aversion that the znode must have, if given
     */
    record SetAcl(ZnodePath path, Acl acl, OptionalLong expectedAversion) implements OfClient, OfPath {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(path.value()) + EncodedBytes.of(acl);
        }
    }

    /**
     * Sets or removes a quota.
     *
     * @param path the root of the subtree that it limits
     * @param quota the limits; {@link Quota#NONE} removes the quota
     */
    record SetQuota(ZnodePath path, Quota quota) implements OfClient, OfPath, FixedSize {}

    /**
     * Several operations, all or none, at one zxid; each sees the effects of those before it.
     *
     * @param operations in the order in which they are applied
     */
    record Multi(List<Operation> operations) implements OfClient {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.FIELDS
                    + operations.stream().mapToLong(Operation::encodedBytesMax).sum();
        }

        /** Copies the list. */
        public Multi {
            operations = List.copyOf(operations);
        }
    }

    /**
     * Opens a session, whose id is the zxid of this command and whose epoch is 1.
     *
     * @param timeoutMs its timeout, already within the configured limits
     * @param secretHash SHA-256 of its secret
     * @param clientName a human-readable name
     * @param labels human-readable labels, sorted by name
     * @param ephemeralsMax how many ephemerals it may own, 0 for any number
     * @param internal whether it is a member's own session, which carries writes of clients without a session
     */
    record OpenSession(
            long timeoutMs,
            byte[] secretHash,
            String clientName,
            SortedMap<String, String> labels,
            long ephemeralsMax,
            boolean internal)
            implements Command {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(clientName)
                    + EncodedBytes.ofData(secretHash)
                    + labels.entrySet().stream()
                            .mapToLong(label ->
                                    EncodedBytes.ofText(label.getKey()) + EncodedBytes.ofText(label.getValue()))
                            .sum();
        }

        /** Copies the labels. */
        public OpenSession {
            labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        }

        /** Without labels, and with any number of ephemerals. */
        public OpenSession(long timeoutMs, byte[] secretHash, String clientName, boolean internal) {
            this(timeoutMs, secretHash, clientName, Collections.emptySortedMap(), 0, internal);
        }
    }

    /**
     * Attaches to a session: its epoch grows by one, which fences all older connections.
     *
     * @param sessionId the session
     * @param secretHash SHA-256 of the secret that the client has presented
     */
    record AttachSession(SessionId sessionId, byte[] secretHash) implements Command {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.FIELDS + EncodedBytes.ofData(secretHash);
        }
    }

    /**
     * Replaces the secret of a session, whose connection stays attached; has no effect if the session already has the
     * new secret. From feature level 3 on.
     *
     * @param sessionId the session
     * @param oldHash SHA-256 of the secret that the session must still have
     * @param newHash SHA-256 of the new secret
     */
    record ReplaceSessionSecret(SessionId sessionId, byte[] oldHash, byte[] newHash) implements Command {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.FIELDS + EncodedBytes.ofData(oldHash) + EncodedBytes.ofData(newHash);
        }
    }

    /**
     * Closes a session and deletes its ephemerals, at one zxid. With {@link CloseReason#REVOKED}, it may remain.
     *
     * @param sessionId the session
     * @param reason why it is closed
     * @param expectedEpoch with {@link CloseReason#EXPIRED} the session is closed only if it still has this epoch;
     *     ignored otherwise
     */
    record CloseSession(SessionId sessionId, CloseReason reason, long expectedEpoch) implements FixedSize {
        /** Whether the command needs the duty SESSIONS, because neither the client nor its silence ends the session. */
        public boolean isKill() {
            return reason != CloseReason.CLIENT && reason != CloseReason.EXPIRED;
        }
    }

    /**
     * Keeps a session for a while without heartbeats, because its client will return: until the client reattaches, the
     * session has this timeout. Rejected if the session has another epoch.
     *
     * @param sessionId the session
     * @param lingerMs the timeout in milliseconds, already within the configured limit
     * @param expectedEpoch the epoch under which the sender is attached
     */
    record Linger(SessionId sessionId, long lingerMs, long expectedEpoch) implements FixedSize {}

    /**
     * Assigns a session to a tenant, unless the session already has a tenant. Rejected if the tenant is at its session
     * limit.
     *
     * @param sessionId the session
     * @param tenant the name of the tenant; the command has no effect if there is no such tenant
     */
    record JoinTenant(SessionId sessionId, String tenant) implements Command {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(tenant);
        }
    }

    /**
     * Deletes a container that is still empty, or a znode without children whose time to live is over, if it is
     * unchanged since the leader found it (compare and delete).
     *
     * @param path the znode
     * @param expectedPzxid its pzxid when the leader found it
     */
    record Reap(ZnodePath path, long expectedPzxid) implements OfPath, FixedSize {}

    /**
     * Writes the member list to its znode, if the stored list differs.
     *
     * @param data the znode's new data
     */
    record PublishConfig(byte[] data) implements Command {
        @Override
        public long encodedBytesMax() {
            return EncodedBytes.FIELDS + EncodedBytes.ofData(data);
        }
    }

    /**
     * Raises the feature level of the ensemble; has no effect if the level is already reached.
     *
     * @param level the level, from 1
     */
    record RaiseFeatureLevel(int level) implements FixedSize {}

    /**
     * Changes the access policy: all edits or none.
     *
     * @param edits in the order in which they are applied
     * @param expectedVersion the version that the policy must have, if given
     */
    record ChangeAccess(List<AccessEdit> edits, OptionalLong expectedVersion) implements Command {
        /** Copies the list. */
        public ChangeAccess {
            edits = List.copyOf(edits);
        }

        @Override
        public long encodedBytesMax() {
            return EncodedBytes.FIELDS
                    + edits.stream().mapToLong(EncodedBytes::of).sum();
        }
    }

    /**
     * One step of a move from ZooKeeper: all edits or none. The first step of each run of {@code grove move} removes
     * what earlier runs have copied. From then until the last step, the ensemble rejects the commands of clients.
     *
     * @param to the progress after this step
     * @param edits in the order in which they are applied
     * @param digest the digest that the moved content must have afterwards, if given; the last step needs it
     */
    record Move(MoveProgress to, List<MoveEdit> edits, OptionalLong digest) implements Command {
        /** Copies the list. */
        public Move {
            edits = List.copyOf(edits);
        }

        @Override
        public long encodedBytesMax() {
            return EncodedBytes.FIELDS
                    + edits.stream().mapToLong(MoveEdit::encodedBytesMax).sum();
        }
    }

    /**
     * One step of the move of a tenant between two ensembles, which serve their other clients meanwhile.
     *
     * @param step what it does
     * @param tenant the name of the tenant
     * @param mark identifies the move; a step for a tenant that is in another move is rejected
     * @param number for CHECK and BEGIN the last zxid of the source, for FINISH the number of the tenant's znodes
     * @param destination for LEAVE the id of the other ensemble; empty if that is unknown
     * @param policy for CHECK and BEGIN the edits that build the tenant's part of the policy
     * @param edits for PUT the znodes, parents first, and the quotas
     */
    record MoveTenant(
            TenantStep step,
            String tenant,
            long mark,
            long number,
            String destination,
            List<AccessEdit> policy,
            List<MoveEdit> edits)
            implements Command {
        /** Copies the lists. */
        public MoveTenant {
            policy = List.copyOf(policy);
            edits = List.copyOf(edits);
        }

        /** A step without further parameters. */
        public MoveTenant(TenantStep step, String tenant, long mark) {
            this(step, tenant, mark, 0, "", List.of(), List.of());
        }

        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(tenant)
                    + EncodedBytes.ofText(destination)
                    + policy.stream().mapToLong(EncodedBytes::of).sum()
                    + edits.stream().mapToLong(MoveEdit::encodedBytesMax).sum();
        }
    }

    /**
     * Takes the place of a write that was rejected before the log. The write's number is used up, and the session keeps
     * the error like any result, so a resent write gets it from every member. The write's data is not logged.
     *
     * @param cause the check that has rejected the write
     * @param kind the {@link #recordName} of the write, for the audit log
     * @param path the path at fault, cut to {@link #PATH_CHARS_MAX}; empty if there is none
     * @param owner the owner of the ephemeral that the write would have created, for the audit log
     * @param code the error
     * @param failedOperation for a multi the index of the operation that failed, -1 otherwise
     * @param explanation the details of the error, shortened
     */
    record Rejected(
            Cause cause,
            String kind,
            String path,
            SessionId owner,
            ErrorCode code,
            int failedOperation,
            Explanation explanation)
            implements Command {
        /** The longest path that is logged. */
        public static final int PATH_CHARS_MAX = 512;

        private static final Explanation.Fact STATE_LIMIT = new Explanation.Fact("setting", "state.bytes.max");

        /** The checks before the log. */
        public enum Cause {
            /** The receiving member's limits and rules for requests, or a tenant's rate or session limit. */
            REQUEST,
            /** The receiving member's check of a write that seems to lack a permission. */
            DENIAL,
            /** The leader's check of the state size limit. */
            STATE_SIZE
        }

        /** The rejection of a write, whose path and explanation are shortened. */
        public static Rejected of(Cause cause, Command write, Result.Failure failure, Explanation explanation) {
            String path = failure.path();
            return new Rejected(
                    cause,
                    write instanceof Rejected earlier ? earlier.kind : write.recordName(),
                    path.substring(0, Math.min(path.length(), PATH_CHARS_MAX)),
                    write instanceof Create create ? create.owner() : SessionId.NONE,
                    failure.code(),
                    failure.failedOperation(),
                    explanation.shortened());
        }

        /** The rejection of a write that would grow the state beyond its limit. */
        public static Rejected stateFull(Command write, long bytesMax) {
            Result.Failure failure = Result.Failure.of(ErrorCode.QUOTA_EXCEEDED, write.target());
            return of(Cause.STATE_SIZE, write, failure, explanationOfFullState(bytesMax));
        }

        /** The explanation for the cause {@link Cause#STATE_SIZE}. */
        public static Explanation explanationOfFullState(long bytesMax) {
            String text = "the ensemble is full: this request would grow the state beyond " + STATE_LIMIT.value()
                    + ", which is " + bytesMax + " bytes, or its tenant beyond its share of that limit. Delete znodes,"
                    + " close sessions whose commits have read much data, or give every member more memory";
            return new Explanation(text, List.of(STATE_LIMIT)).with("limit", bytesMax);
        }

        /** Whether an error's metadata names the state size limit, rather than a quota. */
        public static boolean namesStateLimit(Map<String, String> metadata) {
            return STATE_LIMIT.value().equals(metadata.get(STATE_LIMIT.name()));
        }

        /** The command's result. It has no path, so that it is small even if the state is full. */
        public Result.Failure failure() {
            return new Result.Failure(code, "", failedOperation);
        }

        /** The explanation, with the path as a fact unless it was cut. */
        public Explanation explanationWithPath() {
            return path.isEmpty() || path.length() >= PATH_CHARS_MAX ? explanation : explanation.with("path", path);
        }

        @Override
        public long encodedBytesMax() {
            return EncodedBytes.ofText(kind + path) + EncodedBytes.of(explanation);
        }
    }

    /** A no-op that only takes a zxid. Linearizable reads wait until it is applied locally. */
    record Barrier() implements FixedSize {}

    /** Why a session is closed. */
    enum CloseReason {
        /** The client asked for it. */
        CLIENT,
        /** The leader received no heartbeat within the timeout. */
        EXPIRED,
        /** An administrator asked for it, whether or not the client still has a lease. */
        KILLED,
        /**
         * An administrator asked for it, and the client's lease is respected. A session that may hold a lock is only
         * revoked: it keeps its ephemerals until it expires, or its client closes it. From feature level 3 on.
         */
        REVOKED,
        /**
         * A member needs the session's slot. The command is rejected if the session has joined a tenant or created an
         * ephemeral since the member chose it.
         */
        EVICTED
    }
}
