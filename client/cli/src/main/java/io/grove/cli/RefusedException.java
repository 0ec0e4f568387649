package io.grove.cli;

/** A directory cannot be used. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;

    /** Creates the exception with a machine-readable reason and a human-readable message. */
    public RefusedException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** The machine-readable reason. */
    public String reason() {
        return reason;
    }
}
