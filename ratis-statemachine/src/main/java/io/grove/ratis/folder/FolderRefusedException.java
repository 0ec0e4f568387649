package io.grove.ratis.folder;

/** A data folder cannot be read, or contains no data. The message is one human-readable line. */
public final class FolderRefusedException extends Exception {
    private final Reason reason;

    public FolderRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** The reason. */
    public Reason reason() {
        return reason;
    }

    /** Why a data folder cannot be used. */
    public enum Reason {
        /** A process uses the folder: its member runs. */
        FOLDER_IN_USE,
        /** There is no log of a member in the folder. */
        NO_MEMBER,
        /** There is a log, but no usable data. */
        NO_DATA,
        /** A newer version of Grove has written it. */
        NEWER_VERSION,
        /** The disk or missing permissions prevent reading it. */
        UNREADABLE
    }
}
