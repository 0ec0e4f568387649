package io.grove.cli.certs;

/** Certificates can't be made, read or replaced as requested. The message is one line for people. */
public final class CertsException extends Exception {
    private final Reason reason;

    /** What kind of problem it is, for programs. */
    public enum Reason {
        /** A file is there already, and is not replaced without being asked. */
        EXISTS,
        /** A file is missing. */
        NOT_FOUND,
        /** A file can't be read or written, or has another content. */
        UNUSABLE,
        /** A host or a name can't be in a certificate. */
        WRONG_NAME,
        /** Another step has to come first. */
        TOO_EARLY
    }

    CertsException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** The kind of problem. */
    public Reason reason() {
        return reason;
    }
}
