package io.grove.server.request;

import io.grove.command.CommandKind;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of client operations. Metrics, the audit log, the console and the gRPC mapping take each operation's kind
 * from here.
 */
public enum Operation {
    /** Creates a znode. */
    CREATE(Kind.WRITE),
    /** Deletes a znode. */
    DELETE(Kind.WRITE),
    /** Sets data. */
    SET(Kind.WRITE),
    /** Applies several writes atomically. */
    COMMIT(Kind.WRITE),
    /** Returns whether a znode exists. */
    EXISTS(Kind.READ),
    /** Reads the data of a znode. */
    GET(Kind.READ),
    /** Lists the children of a znode. */
    LIST_CHILDREN(Kind.READ),
    /** Deletes a znode and its descendants. */
    DELETE_TREE(Kind.WRITE),
    /** Adds to the number in a znode. */
    ADD(Kind.WRITE),
    /** Sets an ACL. */
    SET_ACL(Kind.WRITE),
    /** Reads an ACL. */
    GET_ACL(Kind.READ),
    /** Sets a quota. */
    SET_QUOTA(Kind.WRITE),
    /** Reads a quota and its current use. */
    GET_QUOTA(Kind.READ),
    /** Lists quotas. */
    LIST_QUOTAS(Kind.READ),
    /** Reads a znode and its descendants. */
    SCAN(Kind.READ),
    /** Counts the descendants of a znode. */
    COUNT_DESCENDANTS(Kind.READ),
    /** Lists the ephemerals of a session. */
    LIST_EPHEMERALS(Kind.READ),
    /** Performs several reads in one request. */
    BATCH_READ(Kind.READ),
    /** Waits until the member has caught up. */
    SYNC(Kind.INQUIRY),
    /** Registers a watch. */
    ADD_WATCH(Kind.OTHER),
    /** Removes watches. */
    REMOVE_WATCH(Kind.OTHER),
    /** Opens a session. */
    OPEN_SESSION(Kind.OTHER),
    /** Attaches to a session. */
    ATTACH_SESSION(Kind.OTHER),
    /** A heartbeat. */
    KEEP_ALIVE(Kind.OTHER),
    /** Closes a session. */
    CLOSE_SESSION(Kind.OTHER),
    /** Lists sessions. */
    LIST_SESSIONS(Kind.INQUIRY),
    /** Closes the session of another client. */
    KILL_SESSION(Kind.OTHER),
    /** Proves an identity. */
    AUTHENTICATE(Kind.OTHER),
    /** Returns the identities of the caller. */
    WHO_AM_I(Kind.INQUIRY),
    /** Streams a backup. */
    BACKUP(Kind.OTHER),
    /** Streams the history. */
    READ_HISTORY(Kind.OTHER),
    /** Deletes the history. */
    PURGE_HISTORY(Kind.OTHER),
    /** Raises the feature level. */
    FINISH_UPGRADE(Kind.OTHER),
    /** Reports the causes of load. */
    GET_LOAD(Kind.INQUIRY),
    /** Lists audit records. */
    LIST_AUDIT_RECORDS(Kind.INQUIRY),
    /** Lists the members. */
    LIST_MEMBERS(Kind.INQUIRY),
    /** Adds a member. */
    ADD_MEMBER(Kind.OTHER),
    /** Gives a member a vote. */
    PROMOTE_MEMBER(Kind.OTHER),
    /** Removes a member. */
    REMOVE_MEMBER(Kind.OTHER),
    /** Replaces a member. */
    REPLACE_MEMBER(Kind.OTHER),
    /** Transfers leadership. */
    TRANSFER_LEADERSHIP(Kind.OTHER),
    /** Reads the access policy. */
    GET_ACCESS(Kind.INQUIRY),
    /** Changes the access policy. */
    CHANGE_ACCESS(Kind.OTHER),
    /** Replaces an ACL as an administrator. */
    RESET_ACL(Kind.OTHER),
    /** Asks whether an operation would be allowed. */
    CHECK_ACCESS(Kind.INQUIRY),
    /** Lists the tenants with their use. */
    LIST_TENANTS(Kind.INQUIRY),
    /** Applies a step of a migration from ZooKeeper. */
    MOVE(Kind.OTHER),
    /** Applies a step of moving a tenant between ensembles. */
    MOVE_TENANT(Kind.OTHER),
    /** Enters the queue of a lock, and waits for the lock. */
    LOCK(Kind.LOCKING),
    /** Leaves the queue of a lock. */
    UNLOCK(Kind.LOCKING),
    /** Reads the holders of a lock. */
    GET_HOLDERS(Kind.READ),
    /** Waits for changes. */
    POLL(Kind.OTHER),
    /** A request without a known operation. */
    UNKNOWN(Kind.OTHER);

    private enum Kind {
        /** Changes the tree. */
        WRITE,
        /** Reads the tree. */
        READ,
        /** Changes nothing, and reads no znode. */
        INQUIRY,
        /** Creates or deletes a lock's contender, without a write number. */
        LOCKING,
        OTHER
    }

    private static final Map<String, Operation> BY_LABEL = new HashMap<>();
    private static final Map<String, Operation> BY_COMMAND = new HashMap<>();

    static {
        for (Operation operation : values()) {
            BY_LABEL.put(operation.label(), operation);
        }
        for (CommandKind command : CommandKind.values()) {
            BY_COMMAND.put(command.recordName(), of(command));
        }
    }

    private final String label = name().toLowerCase(Locale.ROOT);
    private final Kind kind;

    Operation(Kind kind) {
        this.kind = kind;
    }

    /** The operation with this label, or {@link #UNKNOWN}. */
    public static Operation ofLabel(@Nullable String label) {
        return BY_LABEL.getOrDefault(label, UNKNOWN);
    }

    /** The operation that proposes a command, or {@link #UNKNOWN} if none or several do. */
    public static Operation of(CommandKind command) {
        return switch (command) {
            case CREATE -> CREATE;
            case DELETE -> DELETE;
            case SET_DATA -> SET;
            case MULTI -> COMMIT;
            case DELETE_TREE -> DELETE_TREE;
            case ADD -> ADD;
            case SET_ACL -> SET_ACL;
            case SET_QUOTA -> SET_QUOTA;
            case OPEN_SESSION -> OPEN_SESSION;
            case ATTACH_SESSION -> ATTACH_SESSION;
            case LINGER -> CLOSE_SESSION;
            case RAISE_FEATURE_LEVEL -> FINISH_UPGRADE;
            case CHANGE_ACCESS -> CHANGE_ACCESS;
            case MOVE -> MOVE;
            case MOVE_TENANT -> MOVE_TENANT;
            case CHECK, CHECK_NOT_EXISTS, READ_STAT, READ_DATA, READ_CHILDREN, CLOSE_SESSION, JOIN_TENANT -> UNKNOWN;
            case REAP, PUBLISH_CONFIG, BARRIER -> UNKNOWN;
        };
    }

    /** The operation for a {@link CommandKind#recordName}, or {@link #UNKNOWN}. */
    public static Operation ofCommand(String name) {
        return BY_COMMAND.getOrDefault(name, UNKNOWN);
    }

    /** Whether the operation changes the tree. On a session stream it then has a write number. */
    public boolean isWrite() {
        return kind == Kind.WRITE;
    }

    /** Whether the operation reads the tree. */
    public boolean isRead() {
        return kind == Kind.READ;
    }

    /** Whether the operation only reads, either the tree or something else. */
    public boolean isReadOnly() {
        return kind == Kind.READ || kind == Kind.INQUIRY;
    }

    /** Whether the operation changes the tree, as a write or through a lock. */
    public boolean changesTree() {
        return kind == Kind.WRITE || kind == Kind.LOCKING;
    }

    /** The operation's name in metrics, logs and audit records. */
    public String label() {
        return label;
    }
}
