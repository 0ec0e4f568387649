package io.grove.ratis.directory;

import org.jspecify.annotations.Nullable;

/** A member did not start, and a restart without a change would not help. The message is one human-readable line. */
public final class StartRejectedException extends Exception {
    private final Reason reason;

    public StartRejectedException(Reason reason, String message) {
        this(reason, message, null);
    }

    public StartRejectedException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Why a member did not start. */
    public enum Reason {
        /** The directory belongs to a member that has not been added yet, and so can only join. */
        NOT_INITIALISED,
        /** The directory contains data, but not the marker that names its owner. */
        MARKER_MISSING,
        /** The directory belongs to another ensemble. */
        OTHER_CLUSTER,
        /** The directory belongs to another member; or a new member would join with an id that is in use. */
        OTHER_MEMBER,
        /** The member was removed from the ensemble. */
        REMOVED,
        /** The member should join, but no member of the ensemble responds. */
        NO_ENSEMBLE,
        /** The directory cannot be created, read or written. */
        NOT_WRITABLE,
        /** Another process uses the directory. */
        FOLDER_IN_USE,
        /** There is too little free space. */
        DISK_FULL,
        /** The state in the directory does not fit into the heap. */
        HEAP_TOO_SMALL,
        /** The Raft port is in use, or its address does not belong to this machine. */
        PORT_IN_USE,
        /** The class path has another version of Ratis than the tested one. */
        OTHER_RATIS,
        /** The member's state diverged from the other members'. */
        DIVERGED,
        /** The backup to restore cannot be used. */
        BAD_BACKUP,
        /** A backup is to be restored into a directory that contains other data. */
        NOT_EMPTY,
        /** The log begins after the end of the newest usable snapshot: the entries between are missing. */
        LOG_GAP,
        /** The log ends before entries that this member had and knew as committed. */
        LOG_SHORT,
        /** A file of the log has a record that is damaged, not torn by a crash. */
        LOG_DAMAGED,
        /** The term, the vote or the member list is damaged, missing or older than before. */
        META_DAMAGED,
        /** The log or the snapshot cannot be read, or Ratis rejected it for another reason. */
        UNUSABLE_DATA
    }
}
