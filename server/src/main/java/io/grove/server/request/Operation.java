package io.grove.server.request;

import io.grove.command.Command;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The catalogue of the operations of clients. Metrics, the audit trail, the console and the mapping of gRPC messages
 * take from here what kind of operation each is.
 */
public enum Operation {
    /** Creates a znode. */
    CREATE(Kind.WRITE, Command.Create.class),
    /** Deletes a znode. */
    DELETE(Kind.WRITE, Command.Delete.class),
    /** Sets data. */
    SET(Kind.WRITE, Command.SetData.class),
    /** Applies several writes at once. */
    COMMIT(Kind.WRITE, Command.Multi.class),
    /** Returns whether a znode exists. */
    EXISTS(Kind.READ),
    /** Reads the data of a znode. */
    GET(Kind.READ),
    /** Lists the children of a znode. */
    LIST_CHILDREN(Kind.READ),
    /** Deletes a znode and its descendants. */
    DELETE_TREE(Kind.WRITE, Command.DeleteTree.class),
    /** Adds to the number in a znode. */
    ADD(Kind.WRITE, Command.Add.class),
    /** Sets an access control list. */
    SET_ACL(Kind.WRITE, Command.SetAcl.class),
    /** Reads an access control list. */
    GET_ACL(Kind.READ),
    /** Sets a quota. */
    SET_QUOTA(Kind.WRITE, Command.SetQuota.class),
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
    /** Performs several reads at once. */
    BATCH_READ(Kind.READ),
    /** Waits until the member has caught up. */
    SYNC(Kind.INQUIRY),
    /** Registers a watch. */
    ADD_WATCH(Kind.OTHER),
    /** Removes watches. */
    REMOVE_WATCH(Kind.OTHER),
    /** Opens a session. */
    OPEN_SESSION(Kind.OTHER, Command.OpenSession.class),
    /** Attaches to a session. */
    ATTACH_SESSION(Kind.OTHER, Command.AttachSession.class),
    /** A heartbeat. */
    KEEP_ALIVE(Kind.OTHER),
    /** Closes a session. */
    CLOSE_SESSION(Kind.OTHER, Command.Linger.class),
    /** Lists sessions. */
    LIST_SESSIONS(Kind.INQUIRY),
    /** Closes the session of another client. */
    KILL_SESSION(Kind.ADMIN_COMMAND),
    /** Proves an identity. */
    AUTHENTICATE(Kind.OTHER),
    /** Returns the identities of the caller. */
    WHO_AM_I(Kind.INQUIRY),
    /** Streams a backup. */
    BACKUP(Kind.OTHER),
    /** Streams the past. */
    READ_HISTORY(Kind.OTHER),
    /** Deletes the past. */
    PURGE_HISTORY(Kind.OTHER),
    /** Raises the feature level. */
    FINISH_UPGRADE(Kind.ADMIN_COMMAND, Command.RaiseFeatureLevel.class),
    /** Names the causes of load. */
    GET_LOAD(Kind.INQUIRY),
    /** Lists records of who did what. */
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
    CHANGE_ACCESS(Kind.ADMIN_COMMAND, Command.ChangeAccess.class),
    /** Asks whether an operation would be allowed. */
    CHECK_ACCESS(Kind.INQUIRY),
    /** Lists the tenants with their use. */
    LIST_TENANTS(Kind.INQUIRY),
    /** Applies a step of a move from ZooKeeper. */
    MOVE(Kind.OTHER, Command.Move.class),
    /** Applies a step of the move of a tenant. */
    MOVE_TENANT(Kind.OTHER, Command.MoveTenant.class),
    /** A request without a known operation. */
    UNKNOWN(Kind.OTHER);

    private enum Kind {
        /** Changes the tree. */
        WRITE,
        /** Reads the tree. */
        READ,
        /** Changes nothing, and reads no znode. */
        INQUIRY,
        /** A command of an administrator in the log. */
        ADMIN_COMMAND,
        OTHER
    }

    private static final Map<String, Operation> BY_LABEL = new HashMap<>();
    private static final Map<String, Operation> BY_COMMAND = new HashMap<>();

    static {
        for (Operation operation : values()) {
            BY_LABEL.put(operation.label(), operation);
            if (operation.command != null) {
                BY_COMMAND.put(operation.command.getSimpleName(), operation);
            }
        }
    }

    private final String label = name().toLowerCase(Locale.ROOT);
    private final Kind kind;
    /** The command that no other operation proposes, if there is one. */
    private final @Nullable Class<? extends Command> command;

    Operation(Kind kind) {
        this(kind, null);
    }

    Operation(Kind kind, @Nullable Class<? extends Command> command) {
        this.kind = kind;
        this.command = command;
    }

    /** The operation with this label, or {@link #UNKNOWN}. */
    public static Operation ofLabel(@Nullable String label) {
        return BY_LABEL.getOrDefault(label, UNKNOWN);
    }

    /** The operation that proposes the command with this simple class name, or {@link #UNKNOWN}. */
    public static Operation ofCommand(String name) {
        return BY_COMMAND.getOrDefault(name, UNKNOWN);
    }

    /** Whether it changes the tree. On a session stream it then has a write number. */
    public boolean isWrite() {
        return kind == Kind.WRITE;
    }

    /** Whether it reads the tree. */
    public boolean isRead() {
        return kind == Kind.READ;
    }

    /** Whether it only asks a question, about the tree or about something else. */
    public boolean isReadOnly() {
        return kind == Kind.READ || kind == Kind.INQUIRY;
    }

    /** Whether the state machine checks the caller's rights, when it applies the command. */
    public boolean isCheckedByTheLog() {
        return kind == Kind.WRITE || kind == Kind.ADMIN_COMMAND;
    }

    /** Its name in metrics, logs and audit records. */
    public String label() {
        return label;
    }
}
