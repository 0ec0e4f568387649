package io.grove.codec;

/** The bytes are of a version that this program does not know: they are intact, but the program is too old. */
public final class NewerVersionException extends FormatException {
    /** With the unknown version and the known one. */
    public NewerVersionException(String message) {
        super(message);
    }
}
