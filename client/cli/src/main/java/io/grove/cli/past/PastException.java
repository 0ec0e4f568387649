package io.grove.cli.past;

/** The past can't be read: a part of it is missing or damaged. */
public final class PastException extends RuntimeException {
    private final String reason;

    /** With a machine-readable reason and a human-readable line. */
    public PastException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** The reason. */
    public String reason() {
        return reason;
    }
}
