package io.grove.server.request;

import io.grove.command.Command;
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
    /** Creates the ensemble. */
    INIT_ENSEMBLE(Kind.OTHER),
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

    static {
        for (Operation operation : values()) {
            BY_LABEL.put(operation.label(), operation);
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
    public static Operation of(Command command) {
        return switch (command) {
            case Command.Create _ -> CREATE;
            case Command.Delete _ -> DELETE;
            case Command.SetData _ -> SET;
            case Command.Multi _ -> COMMIT;
            case Command.DeleteTree _ -> DELETE_TREE;
            case Command.Add _ -> ADD;
            case Command.SetAcl _ -> SET_ACL;
            case Command.SetQuota _ -> SET_QUOTA;
            case Command.OpenSession _ -> OPEN_SESSION;
            case Command.AttachSession _ -> ATTACH_SESSION;
            case Command.Linger _ -> CLOSE_SESSION;
            case Command.RaiseFeatureLevel _ -> FINISH_UPGRADE;
            case Command.ChangeAccess _ -> CHANGE_ACCESS;
            case Command.Move _ -> MOVE;
            case Command.MoveTenant _ -> MOVE_TENANT;
            case Command.Check _, Command.CheckNotExists _, Command.ReadStat _, Command.ReadData _ -> UNKNOWN;
            case Command.ReadChildren _, Command.CloseSession _, Command.JoinTenant _, Command.Reap _ -> UNKNOWN;
            case Command.PublishConfig _, Command.ReplaceSessionSecret _, Command.Barrier _ -> UNKNOWN;
            case Command.Rejected rejected -> ofCommand(rejected.kind());
        };
    }

    /** Like {@link #of}, for a rejected write of which the log has only the {@link Command#recordName}. */
    private static Operation ofCommand(String name) {
        return switch (name) {
            case "Create" -> CREATE;
            case "Delete" -> DELETE;
            case "SetData" -> SET;
            case "Multi" -> COMMIT;
            case "DeleteTree" -> DELETE_TREE;
            case "Add" -> ADD;
            case "SetAcl" -> SET_ACL;
            case "SetQuota" -> SET_QUOTA;
            case "OpenSession" -> OPEN_SESSION;
            case "AttachSession" -> ATTACH_SESSION;
            case "Linger" -> CLOSE_SESSION;
            case "RaiseFeatureLevel" -> FINISH_UPGRADE;
            case "ChangeAccess" -> CHANGE_ACCESS;
            case "Move" -> MOVE;
            case "MoveTenant" -> MOVE_TENANT;
            default -> UNKNOWN;
        };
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
