package io.grove.cli.past;

/** The past can't be read: a part of it is missing or damaged. */
public final class PastException extends RuntimeException {
    /** The reason for a time that has not come yet, which is wrong usage. */
    public static final String FUTURE = "FUTURE";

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
