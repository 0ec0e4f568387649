package io.grove.cli.document;

/** A document is malformed, or has a value that its reader does not accept. The message begins with the line number. */
public final class DocumentException extends IllegalArgumentException {
    /** Reports an error on a line, counted from 1. */
    public DocumentException(int line, String what) {
        super("line " + line + ": " + what);
    }
}
