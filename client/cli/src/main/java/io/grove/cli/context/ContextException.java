package io.grove.cli.context;

/** A context, or the file with all of them, cannot be used; the message says why. */
public final class ContextException extends Exception {
    /** With a message for people. */
    public ContextException(String message) {
        super(message);
    }
}
